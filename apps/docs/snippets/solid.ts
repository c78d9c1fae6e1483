/** Solid 2: a memo follows the store. Errors that Solid catches go to `reportError`. */
import type { NodeStore } from "copse/client";
import { createEffect, createMemo, from } from "solid-js";
import type { WebConfig } from "./web-config.ts";

export function Theme({ config }: { config: NodeStore<WebConfig> }): HTMLElement {
  const web = createMemo(() => from<WebConfig>((next) => config.subscribe(next)));
  const line = document.createElement("p");
  createEffect(() => web().theme.toLowerCase(), {
    effect: (theme) => line.replaceChildren(theme),
    error: (error) => reportError(error),
  });
  return line;
}
