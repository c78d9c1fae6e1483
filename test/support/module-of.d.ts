export function moduleOf(name: string, command?: string): string;
