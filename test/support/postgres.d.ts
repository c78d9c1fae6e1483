export function hasPostgres(): boolean;
export function startPostgres(port: number): Promise<{ port: number; stop(): Promise<void> }>;
