export function catalog(bytes: number, seed?: number): string;
