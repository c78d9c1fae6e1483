export function initHub(
  folder: string,
  port: number,
): { flags: string[]; tokenOf(role: string): string };
