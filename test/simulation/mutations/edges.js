/** Known bugs of edges, for every eighth seed from 2 on. */
const edges = "packages/replica/src/edges";

export const edgeMutations = [
  {
    name: "E1",
    what: "an edge takes entries over a gap",
    violates: /^(S6|L3):/,
    among: [2, 8],
    patches: [
      {
        file: `${edges}/order-edge.ts`,
        from: "entry.index !== this.#given + 1",
        to: "entry.index <= this.#given",
      },
      {
        file: `${edges}/order-edge.ts`,
        from: "batch[0]!.index > this.#given + 1",
        to: "false",
      },
    ],
  },
  {
    name: "E2",
    what: "what was lost on the way to an edge is not sent again",
    violates: /^L3:/,
    among: [2, 8],
    patches: [{ file: `${edges}/feed.ts`, from: "this.#sent = this.#match!;\n    }", to: "}" }],
  },
  {
    name: "E3",
    what: "an edge confirms a barrier before it has the entries that go with it",
    violates: /^S9:/,
    among: [2, 8],
    patches: [
      { file: `${edges}/feeder.ts`, from: "index: this.#options.tree.index", to: "index: 0" },
    ],
  },
  {
    name: "E4",
    what: "the sessions that live on an edge are not counted",
    violates: /^S13:/,
    among: [2, 8],
    patches: [
      {
        file: `${edges}/order-edge.ts`,
        from: "context, touched });",
        to: "context, touched: [] });",
      },
    ],
  },
];
