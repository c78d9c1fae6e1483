/** The value in the snippets of all frameworks. */
import { type Copse, defineNode, type NodeStore } from "copse/client";

export interface WebConfig {
  readonly theme: string;
  readonly limit: number;
}

export const Web = defineNode<WebConfig>("/config/web");

/** One store for the whole application. Add `rollout: canaries()` to take part in rollouts. */
export function webConfig(copse: Copse): NodeStore<WebConfig> {
  return copse.store(Web, { initial: { theme: "light", limit: 20 } });
}
