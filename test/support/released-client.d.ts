/** An older release has only a part of this. */
export type ClientBuild = typeof import("../contracts/generated/this-build.ts");

export const releasedCommit: string;
export function releasedClient(commit?: string): Promise<ClientBuild | null>;
