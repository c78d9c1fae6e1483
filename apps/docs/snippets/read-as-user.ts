/** On a server: reads a value as the user of a request. The hub judges the token each time. */
import type { NodeDefinition } from "copse/client";
import type { RenderedValue } from "copse/client/server";

/** Rejects if the hub refuses the token or doesn't answer, or if the value is invalid. */
export async function readAsUser<T>(
  hubUrl: string,
  node: NodeDefinition<T>,
  token: string,
): Promise<RenderedValue<T | undefined>> {
  const base = hubUrl.replace(/^ws/, "http").replace(/\/(v1)?$/, "");
  const path = node.path.split("/").map(encodeURIComponent).join("/");
  const response = await fetch(`${base}/v1/znodes${path}?after=`, {
    headers: { Authorization: `Bearer ${token}` },
    cache: "no-store", // the framework must not keep a user's data
    signal: AbortSignal.timeout(2_000),
  });
  if (!response.ok) throw new Error(`the hub answers ${response.status}: ${await response.text()}`);
  const { data = null, stat } = (await response.json()) as Omit<RenderedValue<T>, "value">;
  return { value: stat ? node.parse(data) : undefined, data, stat };
}
