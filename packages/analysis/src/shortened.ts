/** Cuts a client's text to a limit. */

/** It never ends in half of a surrogate pair. */
export function shortened(text: string, unitsMax: number): string {
  return text.length <= unitsMax ? text : `${text.slice(0, unitsMax - 1).replace(/\p{Cs}$/u, "")}…`;
}
