/** The value in the snippets of all frameworks. */
import { type CopseReader, defineNode, type NodeStore } from "copse/client/reader";

export interface WebConfig {
  readonly theme: string;
  readonly limit: number;
}

export const Web = defineNode<WebConfig>("/config/web");

/** One store for the whole application. You can add `rollout: canaries()`. */
export function webConfig(copse: CopseReader): NodeStore<WebConfig> {
  return copse.store(Web, { initial: { theme: "light", limit: 20 } });
}
