/** What the command line, `copse dev` and `startHub` ask of an apply. */
import type { FileData } from "../folders/file-values.ts";

export interface ApplyFlags {
  readonly to: string;
  readonly prune?: boolean;
  readonly allowEmpty?: boolean;
  readonly dryRun?: boolean;
  readonly strict?: boolean;
  readonly force?: boolean;
  readonly onDrift?: "overwrite" | "keep" | "fail";
  /** Applies only these paths below `to`, whatever git and the hub have. Not with `prune`. */
  readonly only?: ReadonlySet<string>;
  /**
   * For the start of an app: the values of its last deploy, or null if they are unknown. A deploy
   * may be a rollback, or a copy without git, so it doesn't become the owner of a subtree.
   */
  readonly deployed?: ReadonlyMap<string, FileData> | null;
}
