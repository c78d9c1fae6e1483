/**
 * The variables `COPSE_HUB_…` as the process got them. An empty variable counts as unset.
 *
 * Invariant: no program that a command starts inherits the secret, because `main` hides it first.
 */
export const variablePrefix = "COPSE_HUB_";
export const secretVariable = "COPSE_HUB_SECRET";
export const secretFileVariable = "COPSE_HUB_SECRET_FILE";
export const privateVariable = "COPSE_HUB_PRIVATE";

export const hubVariables: ReadonlyMap<string, string> = new Map(
  Object.entries(process.env)
    .map(([name, value = ""]) => [name, value.trim()] as const)
    .filter(([name, value]) => name.startsWith(variablePrefix) && value !== ""),
);

export const hasHubSecret: boolean =
  hubVariables.has(secretVariable) || hubVariables.has(secretFileVariable);

/** The image sets it, because elsewhere `PORT` belongs to another program. */
export const isInImage: boolean = process.env["COPSE_IN_IMAGE"] === "true";

export function hideHubSecret(): void {
  for (const name of [secretVariable, secretFileVariable]) delete process.env[name];
}
