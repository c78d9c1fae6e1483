export function documentOf(bytes: number, seed?: number): string;
export function documents<T = string>(bytes: number, prepare?: (text: string) => T): () => T;
