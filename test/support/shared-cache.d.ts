export function startCache(
  kind: "nginx" | "varnish",
  port: number,
  hubPort: number,
): Promise<() => Promise<void>>;
export function blockWith(word: string): string;
