/*
 * Early commit on three voters (packages/raft/SPEC.md, R12 to R14), for the model checker Spin.
 *
 * An entry is its term, and 0 is no entry. The network is the record of all that was ever sent: a
 * member may receive any of it at any time, or never, so messages are lost, late, repeated and
 * reordered. An election is one step of a candidate and a voter. Both sync in it, because a vote
 * waits for all earlier writes. Changes of members and snapshots are left to the simulator.
 *
 * TERMS and ENTRIES, each 2 or 3, bound the search. BEFORE_SYNC, LATER_TERM and BLIND_BARRIER each
 * plant a bug.
 */
typedef Log { byte at[ENTRIES + 1]; byte last }

/* Each member. A crash keeps only `disk` and `term`. */
Log memory[3], disk[3];
byte term[3];
bool leads[3];
byte committed[3]; /* as a leader knows it */

/* What was sent in each term. */
typedef Term { Log entries; byte leader; byte offer; byte acks[3] }
Term sent[TERMS + 1];
byte newestTerm;

/* What any member has committed, and so a client may have seen. */
Log chosen;

hidden byte k;
hidden byte keepsCommitted, isReadFresh;

#define MAX(a, b) ((a) > (b) -> (a) : (b))
#define MIN(a, b) ((a) < (b) -> (a) : (b))
#define me _pid
#define NOW sent[term[me]]
#define NEXT ((me + 1) % 3)
#define PREVIOUS ((me + 2) % 3)
#define RANK(m) (memory[m].at[memory[m].last] * (ENTRIES + 1) + memory[m].last)
#define IS_OF_TERM(index) ((index) > 0 && memory[me].at[index] == term[me])
#define COPIES(index) ((NOW.acks[0] >= index) + (NOW.acks[1] >= index) + (NOW.acks[2] >= index))
#define IS_SYNCED(index) (disk[me].at[index] == term[me])

/* An offer may arrive at any time, so a follower reads it from the network when it commits. */
#ifdef LATER_TERM
#define OFFER MAX(NOW.offer, sent[term[me] - 1].offer)
#else
#define OFFER NOW.offer
#endif

#ifdef BLIND_BARRIER
#define READABLE committed[me]
#else
#define READABLE MAX(committed[me], NOW.offer)
#endif

inline copy(from, to) {
  for (k : 1 .. ENTRIES) { to.at[k] = from.at[k] }
  to.last = from.last
}

inline forget(m) {
  /* Only their leader reads acknowledgements, so clearing them merges equal states. */
  if
  :: leads[m] -> for (k : 0 .. 2) { sent[term[m]].acks[k] = 0 }
  :: else
  fi;
  leads[m] = false; committed[m] = 0
}

inline enter(m, newTerm) {
  if
  :: newTerm > term[m] -> forget(m); term[m] = newTerm
  :: else
  fi
}

/* R4: no two members commit different entries. */
inline commit(index) {
  for (k : 1 .. index) {
    keepsCommitted = chosen.at[k] == 0 || chosen.at[k] == memory[me].at[k];
    assert(keepsCommitted);
    chosen.at[k] = memory[me].at[k]
  }
  chosen.last = MAX(chosen.last, index)
}

/* R3: a new leader has all that is committed. By symmetry, member 1 elects member 0 first. */
inline win(voter) {
  newestTerm < TERMS && RANK(me) >= RANK(voter) && (newestTerm > 0 || (me == 0 && voter == 1));
  newestTerm++;
  enter(me, newestTerm); copy(memory[me], disk[me]);
  enter(voter, newestTerm); copy(memory[voter], disk[voter]);
  for (k : 1 .. chosen.last) {
    keepsCommitted = memory[me].at[k] == chosen.at[k];
    assert(keepsCommitted)
  }
  leads[me] = true; NOW.leader = me; copy(memory[me], NOW.entries)
}

/* The leader sends an entry before it has synced it. */
inline propose() {
  leads[me] && memory[me].last < ENTRIES;
  memory[me].last++; memory[me].at[memory[me].last] = term[me];
#ifdef BEFORE_SYNC
  NOW.offer = memory[me].last;
#endif
  copy(memory[me], NOW.entries)
}

/* Each member acknowledges after its sync, and the leader also offers (R12). */
inline sync() {
  copy(memory[me], disk[me]);
  if
  :: IS_OF_TERM(disk[me].last) && leads[NOW.leader] && term[NOW.leader] == term[me] ->
    NOW.acks[me] = disk[me].last;
    NOW.offer = (leads[me] -> disk[me].last : NOW.offer)
  :: else
  fi
}

/* With index 0 it is any message that only brings a term. */
inline receiveAppend(from, index) {
  from >= term[me] && from <= newestTerm &&
    sent[from].leader != me && index <= sent[from].entries.last;
  enter(me, from);
  if
  :: memory[me].at[index] != NOW.entries.at[index] ->
    for (k : 1 .. ENTRIES) { memory[me].at[k] = (k <= index -> NOW.entries.at[k] : 0) }
    memory[me].last = index
  :: else
  fi
}

inline commitAsLeader(index) {
  leads[me] && index > committed[me] && IS_OF_TERM(index) && COPIES(index) >= 2;
  committed[me] = index;
  commit(index)
}

/* R13 */
inline commitEarly(index) {
  NOW.leader != me && term[me] > 0 && IS_SYNCED(index) && index <= OFFER;
  commit(index)
}

inline crash() {
  forget(me);
  copy(disk[me], memory[me])
}

/*
 * R14: a read's index covers all that was committed at its request. Terms never fall, so a voter
 * that confirms the leader later would also do so now, and the read can be one step.
 */
inline read() {
  leads[me] && committed[me] > 0 && MIN(term[NEXT], term[PREVIOUS]) <= term[me];
  isReadFresh = READABLE >= chosen.last;
  assert(isReadFresh)
}

/* Written out, because a choice in a variable would multiply the steps of the search. */
#define APPEND(t, i) :: d_step { receiveAppend(t, i) }
#define APPENDS(i) APPEND(1, i) APPEND(2, i) APPEND(TERMS, i)
#define STEPS_AT(i) APPENDS(i) :: d_step { commitAsLeader(i) } :: d_step { commitEarly(i) }

active [3] proctype member() {
  do
  :: d_step { win(NEXT) }
  :: d_step { win(PREVIOUS) }
  :: d_step { propose() }
  :: d_step { sync() }
  :: d_step { read() }
  :: d_step { crash() }
  APPENDS(0)
  STEPS_AT(1)
  STEPS_AT(2)
#if ENTRIES == 3
  STEPS_AT(3)
#endif
  od
}
