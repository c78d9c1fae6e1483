/**
 * The members in a proxy's block, and how the proxy chooses among them. A WebSocket may reach any
 * member, because a worker that is sent back to a failed member loses its locks. Plain requests of
 * a client stay with one member while that is ready, so a script reads its own writes. If no member
 * is ready, any member answers, so readers keep their values and the inspector shows what is wrong.
 *
 * Invariants:
 * - A failed request never marks a member as down, because any client can make its own request
 *   fail. nginx tries the next member instead, and Caddy checks them by itself.
 * - All else stays as its user has edited or formatted it.
 */
import { changeCaddy } from "./caddy-members.ts";
import { changeNginx } from "./nginx-members.ts";
import type { MembersChange } from "./proxy-blocks.ts";

/** Returns null if the block has no list of members. */
export function withMembers(block: string, change: MembersChange): string | null {
  const lines = block.split(/\r?\n/);
  const isChanged = changeNginx(lines, change) || changeCaddy(lines, change);
  return isChanged ? lines.join(block.includes("\r\n") ? "\r\n" : "\n") : null;
}
