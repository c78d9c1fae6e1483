/** The znodes of a rollout (SPEC.md, part Y). */

export function canaryName(path: string): string {
  return path.replaceAll("%", "%25").replaceAll("/", "%2F");
}
