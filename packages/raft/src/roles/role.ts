/**
 * A member is in one role at a time (paper, figure 4). Each role owns its data, and a new term or
 * campaign begins with a new object, so there is nothing to reset.
 *
 * Every role can `receive` a message of its term. It says how far it has `written` the log, and
 * `synced` gives that index back to the same object when it is durable.
 */
import type { CandidateRole } from "./candidate.ts";
import type { FollowerRole } from "./follower.ts";
import type { LeaderRole } from "./leader.ts";

export type CurrentRole = FollowerRole | CandidateRole | LeaderRole;
