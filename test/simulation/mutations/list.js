/**
 * Known bugs that the simulator must find. `list.d.ts` explains the fields. A patch fails if its
 * text is missing in the source.
 */
import { canaryMutations } from "./canaries.js";
import { damageMutations } from "./damage.js";
import { edgeMutations } from "./edges.js";
import { identityMutations } from "./identities.js";
import { offerMutations } from "./offers.js";
import { progressMutations } from "./progress.js";
import { readMutations } from "./reads.js";
import { recipeMutations } from "./recipes.js";

const raft = "packages/raft/src";
const replica = "packages/replica/src";
const tree = "packages/tree/src";
const client = "packages/client/src";

export const mutations = [
  {
    name: "M1",
    what: "a vote leaves before it is synced",
    violates: /^(S1|S7):/,
    patches: [
      {
        file: `${raft}/roles/election.ts`,
        from: "local.sendAfterStore(replyKind(request), from, { term });",
        to: 'local[kind === "vote" ? "send" : "sendAfterStore"](replyKind(request), from, { term });',
      },
    ],
  },
  {
    name: "M2",
    what: "an append is acknowledged before it is synced",
    violates: /^S4:/,
    patches: [
      {
        file: `${raft}/roles/follower.ts`,
        from: 'local.sendAfterStore("append-reply", from, this.#append',
        to: 'local.send("append-reply", from, this.#append',
      },
    ],
  },
  {
    name: "M3",
    what: "a quorum is half of the members",
    violates: /^(S3|S4|S5):/,
    patches: [
      {
        file: `${raft}/electorate.ts`,
        from: "2 * count > voters.length",
        to: "count >= Math.floor(voters.length / 2)",
      },
    ],
  },
  {
    name: "M4",
    what: "entries of older terms are committed by counting",
    // One seed in thousands finds it.
    foundBy: "packages/raft/test/commit.test.ts",
    patches: [
      {
        file: `${raft}/roles/leader.ts`,
        from: "log.commitIfPresent({ index: electorate.reached(this.#matchOf), term })",
        to: "log.commit(electorate.reached(this.#matchOf))",
      },
    ],
  },
  {
    name: "M5",
    what: "the entry before is not checked",
    violates: /^(S3|S6):/,
    patches: [
      {
        file: `${raft}/roles/follower.ts`,
        from: "if (!log.has(before))",
        to: "if (index > log.lastIndex)",
      },
    ],
  },
  {
    name: "M6",
    what: "an append that matches cuts what is after it",
    violates: /^S[345]:|but this log ends at/,
    patches: [
      {
        file: `${raft}/log.ts`,
        from: "if (this.has(entry)) return false;",
        to: "",
      },
    ],
  },
  {
    name: "M7",
    what: "a vote does not look at how new the candidate's log is",
    violates: /^S5:/,
    patches: [
      {
        file: `${raft}/roles/election.ts`,
        from: "|| !isNewEnough",
        to: "",
      },
    ],
  },
  {
    name: "M8",
    what: "a higher term in a reply is ignored",
    // None of 500 seeds finds it.
    foundBy: "packages/raft/test/terms.test.ts",
    patches: [
      {
        file: `${raft}/raft.ts`,
        from: "if (!isTrial)",
        to: 'if (!isTrial && (!isReply(kind) || kind === "pre-vote-reply"))',
      },
    ],
  },
  {
    name: "M9",
    what: "entries are applied before they are committed",
    violates: /^S3:/,
    patches: [
      {
        file: `${raft}/backlog.ts`,
        from: "next > this.#log.committed",
        to: "next > this.#log.lastIndex",
      },
      {
        file: `${raft}/backlog.ts`,
        from: "this.applying + 1, this.#log.committed,",
        to: "this.applying + 1, this.#log.lastIndex,",
      },
      {
        file: `${raft}/backlog.ts`,
        from: "if (lastIndex > this.#log.committed) broken(",
        to: "if (lastIndex > this.#log.lastIndex) broken(",
      },
    ],
  },
  {
    name: "M10",
    what: "a read index is given without asking a quorum",
    violates: /^S9:/,
    patches: [
      {
        file: `${raft}/leading/read-rounds.ts`,
        from: 'local.options.reads === "lease"',
        to: "true",
      },
    ],
  },
  {
    name: "M11",
    what: "a new leader answers reads before its term has committed",
    violates: /^S9:/,
    patches: [
      {
        file: `${raft}/roles/leader.ts`,
        from: "this.#local.log.committed >= this.#firstIndex",
        to: "true",
      },
      {
        file: `${raft}/roles/leader.ts`,
        from: "Math.max(this.#firstIndex,",
        to: "Math.max(",
      },
    ],
  },
  {
    name: "M12",
    what: "two membership changes are under way at once",
    violates: /^(S3|S4|S5):/,
    runs: "runSplitChange",
    patches: [
      {
        file: `${raft}/roles/leader.ts`,
        from: "return !this.#isChangePending && leavesJoint(change) === electorate.isJoint;",
        to: "return true;",
      },
      {
        file: `${raft}/electorate.ts`,
        from: 'throw new MembershipError("a change of more than one voter must be joint");',
        to: ";",
      },
      {
        file: `${raft}/electorate.ts`,
        from: "&& change.changes.length <= 1",
        to: "",
      },
      {
        file: `${tree}/operations/reconfigure.ts`,
        from: "if (!table.isSettled) return",
        to: "if (table.version < 0) return",
      },
      {
        file: `${replica}/ensemble/upkeep.ts`,
        from: "if (changes.length === 0 || this.#isJoint) return;",
        to: "if (changes.length === 0) return;",
      },
    ],
  },
  {
    name: "M13",
    what: "taking a snapshot keeps a tail that conflicts with it",
    violates: /^S3:/,
    among: [3, 8],
    patches: [
      {
        file: `${raft}/log.ts`,
        from: "this.#entries = [];",
        to: "this.#entries = this.#entries.filter(({ index }) => index > base.index);",
      },
      {
        file: `${raft}/backlog.ts`,
        from: "this.#storeFrom = head.index + 1;",
        to: "this.#storeFrom = this.#log.lastIndex + 1;",
      },
    ],
  },
  {
    name: "M14",
    what: "damage in the middle of the log is taken for a torn tail",
    violates: /^S25:/,
    patches: [
      {
        file: "packages/log/src/recovery.ts",
        from: "if (!isNewest) throw new Error(`a record",
        to: "if (offset < 0) throw new Error(`a record",
      },
      {
        file: "packages/log/src/recovery.ts",
        from: "if (whole >= 0) throw",
        to: "if (whole < -1) throw",
      },
    ],
  },
  {
    name: "M15",
    what: "the applied index is kept apart from the state it belongs to",
    violates: /^(S4|S6):/,
    patches: [
      {
        file: `${replica}/snapshots/compaction.ts`,
        from: "store.write({ index, term, configuration }",
        to: "store.write({ index: index + 1, term, configuration }",
      },
    ],
  },
  {
    name: "M16",
    what: "every member decides on expiry by its own clock",
    violates: /^S13:/,
    patches: [
      {
        file: `${replica}/sessions/timing.ts`,
        from: "return this.#state.coordinator.isHere || this.isShared;",
        to: "return true;",
      },
      {
        file: `${replica}/sessions/timing.ts`,
        from: "if (outside === undefined) return coordinator.isHere;",
        to: "if (outside === undefined) return true;",
      },
      {
        file: `${replica}/sessions/timing.ts`,
        from: "outside === undefined ? coordinator.isHereIn(term)",
        to: "outside === undefined ? true",
      },
    ],
  },
  {
    name: "M17",
    what: "expiry leaves an ephemeral behind",
    violates: /^S12:/,
    patches: [
      {
        file: `${tree}/operations/write-identities.ts`,
        from: "removeEphemerals(work, paths);",
        to: "removeEphemerals(work, paths.slice(1));",
      },
    ],
  },
  {
    name: "M18",
    what: "an event leaves after the reply that shows its change",
    violates: /^S14:/,
    patches: [
      {
        file: `${replica}/order/applier.ts`,
        from: "this.#buffer.add(applied.zxid, applied.changes);\n",
        to: "this.#buffer.add(applied.zxid, applied.changes);\n      settle?.(at, applied);\n",
      },
      {
        file: `${replica}/order/applier.ts`,
        from: "receivers.onApplied(txn, applied);\n      }\n      settle?.(at, applied);",
        to: "receivers.onApplied(txn, applied);\n      }",
      },
    ],
  },
  {
    name: "M19",
    what: "what is caught up on after a reconnect begins one too late",
    violates: /^S15:/,
    patches: [
      {
        file: `${replica}/following/change-buffer.ts`,
        from: "this.#txns.since(zxid)",
        to: "this.#txns.since(zxid + 1)",
      },
    ],
  },
  {
    name: "M20",
    what: "a write that comes again is done again",
    violates: /^S8:|a session's writes have rising ids/,
    patches: [
      { file: `${tree}/apply.ts`, from: "if (kept !== undefined) {", to: "if (kept === null) {" },
      {
        file: `${tree}/apply.ts`,
        from: "if (txn.id <= session.lastId) {",
        to: "if (txn.id < 0) {",
      },
      {
        file: `${tree}/apply.ts`,
        from: "if (txn.after !== session.lastId) return",
        to: "if (txn.after > session.lastId) return",
      },
    ],
  },
  {
    name: "M21",
    what: "a ping is answered by the member it reached",
    violates: /^S13:/,
    patches: [
      {
        file: `${replica}/requests/session-requests.ts`,
        from: "if (!sessions.touch(connection)) return;\n    const arrival",
        to: "if (!sessions.touch(connection)) return;\n    if (connection.number > 0) return connection.reply(id, answers.done(connection));\n    const arrival",
      },
    ],
  },
  // These are not in the design's list. Without them, some invariants would never fail.
  {
    name: "M22",
    what: "whoever asks may read",
    violates: /^S17:/,
    among: [5, 8],
    patches: [
      {
        file: `${tree}/access/acl.ts`,
        from: "return (acl.world & wanted) !== 0 ||",
        to: 'return permission === "read" || (acl.world & wanted) !== 0 ||',
      },
    ],
  },
  {
    name: "M23",
    what: "a child's end is not counted in its parent's cversion",
    violates: /^S16:/,
    patches: [
      {
        file: `${tree}/tree.ts`,
        from: "parentState.cversion = nextVersion(parentState.cversion);",
        to: "if (delta > 0) parentState.cversion = nextVersion(parentState.cversion);",
      },
    ],
  },
  {
    name: "M24",
    what: "who hears no leader stands without asking first",
    violates: /^L2:/,
    among: [1, 4],
    patches: [
      {
        file: `${raft}/raft.ts`,
        from: 'this.#local.options.preVotes ? "pre-candidate" : "candidate"',
        to: '"candidate"',
      },
    ],
  },
  {
    name: "M25",
    what: "a session keeps the replies that its client has",
    violates: /^S18:/,
    patches: [
      {
        file: `${tree}/session-table.ts`,
        from: "this.#replies[0]!.id <= id",
        to: "this.#replies[0]!.id < 0",
      },
    ],
  },
  {
    name: "M26",
    what: "a signal says what it was told last, and does not look",
    violates: /^S21:/,
    among: [6, 8],
    patches: [
      {
        file: `${client}/session/looking-signal.ts`,
        from: "      this[checkKey]();\n      return Reflect",
        to: "      return Reflect",
      },
    ],
  },
  {
    name: "M27",
    what: "another cluster where a member was said to be is a new beginning",
    violates: /^S20:/,
    among: [6, 8],
    patches: [
      {
        file: `${client}/session/session.ts`,
        from: "if (isNewCluster && !(",
        to: "if (isNewCluster && this.zxid < 0 && !(",
      },
    ],
  },
  {
    name: "M28",
    what: "what a peer sends is believed",
    violates: /^S24:/,
    among: [6, 8],
    patches: [
      {
        file: `${client}/session/received.ts`,
        from: "return messages.every(fits) ? messages.filter(isKnown) : null;",
        to: "return messages as Message[];",
      },
    ],
  },
  {
    name: "M29",
    what: "entries are stamped with the leader's wall clock",
    violates: /^S22:/,
    patches: [
      {
        file: `${replica}/consensus/order-raft.ts`,
        from: "this.#state.time.now()",
        to: "this.#state.clock.wall()",
      },
    ],
  },
  {
    name: "M30",
    what: "a new leader begins at its own clock, whatever the time was",
    violates: /^S22:/,
    patches: [
      {
        file: `${replica}/order/state-time.ts`,
        from: "if (time > 0) this.#known = {",
        to: "if (time < 0) this.#known = {",
      },
    ],
  },
  {
    name: "M34",
    what: "a vote does not say the time",
    // One seed in a thousand finds it.
    foundBy: "packages/replica/test/peer-outbox.test.ts",
    patches: [
      {
        file: `${replica}/ensemble/peer-outbox.ts`,
        from: 'if (sent.kind === "raft" && sent.message.kind === "vote-reply")',
        to: "if (sent.kind !== sent.kind)",
      },
    ],
  },
  {
    name: "M35",
    what: "a leader that leaves hands over to another that leaves",
    // It needs a removal of two members while the third is far behind.
    foundBy: "packages/replica/test/upkeep.test.ts",
    patches: [
      {
        file: `${replica}/ensemble/upkeep.ts`,
        from: "if (ready.length > 0) return consensus.handOver(ready);",
        to: "return consensus.handOver(voters);",
      },
    ],
  },
  {
    name: "M36",
    what: "a proposal that was dropped alone is waited for while others are settled",
    // One seed in hundreds finds it.
    foundBy: "packages/replica/test/proposals.test.ts",
    patches: [
      {
        file: `${replica}/order/proposals.ts`,
        from: "if (place === 0) this.#begin();",
        to: "this.#begin();",
      },
    ],
  },
  {
    name: "M37",
    what: "a kept reply to a resent write counts as a sign of life",
    violates: /^S19:/,
    runs: "runLateGreetings",
    patches: [
      {
        file: `${client}/session/session.ts`,
        from: "!isResent && reply.error === undefined",
        to: "reply.error === undefined",
      },
    ],
  },
  {
    name: "M38",
    what: "the last write that is found counts, durable or not",
    // None of 800 seeds finds it.
    foundBy: "test/contracts/ports/disk.test.ts",
    patches: [
      {
        file: "packages/log/src/recovery.ts",
        from: "if (last !== undefined) disk.rewrite(last.name, reading.doubtedFrom);",
        to: "",
      },
    ],
  },
  {
    name: "M39",
    what: "a member drops a change of the history alone",
    violates: /^S6:/,
    among: [1, 8],
    patches: [
      {
        file: `${tree}/history/history-store.ts`,
        from: "const excess = changes.length - coverage.policy.versions;",
        to: "const excess = changes.length - coverage.policy.versions + (Math.random() < 0.05 ? 1 : 0);",
      },
    ],
  },
  {
    name: "M40",
    what: "data is not checked again after a schema has changed",
    violates: /^S23:/,
    patches: [
      {
        file: `${tree}/operations/schema-check.ts`,
        from: "if (!isChecked) {",
        to: "if (schemas === null) {",
      },
    ],
  },
  ...identityMutations,
  ...offerMutations,
  ...progressMutations,
  ...edgeMutations,
  ...recipeMutations,
  ...canaryMutations,
  ...readMutations,
  ...damageMutations,
];
