/** Known bugs that make a slow hub slower. */
const replica = "packages/replica/src";

export const progressMutations = [
  {
    name: "P1",
    what: "a ping waits for the offered index",
    violates: /^P1:/,
    runs: "runProgress",
    patches: [
      { file: `${replica}/answers/waits.ts`, from: "barrier === this.#pings", to: "false" },
    ],
  },
  {
    name: "P2",
    what: "only the answer to the newest attempt of a read counts",
    violates: /^P2:/,
    runs: "runProgress",
    patches: [
      {
        file: `${replica}/order/barriers.ts`,
        from: "attempt <= number",
        to: "attempt <= number && (isOfPings(context) || number === this.#attempts)",
      },
      { file: `${replica}/order/barriers.ts`, from: "backoffMax = 8", to: "backoffMax = 1" },
    ],
  },
  {
    name: "P3",
    what: "a txn is repeated after a second of silence",
    violates: /^P3:/,
    runs: "runProgress",
    patches: [
      {
        file: `${replica}/order/proposals.ts`,
        from: "silenceMs = 15_000",
        to: "silenceMs = 1_000",
      },
    ],
  },
];
