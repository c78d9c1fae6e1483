/** Password hashes are computed in a fair order, and only if they are needed. */
import { createHash } from "node:crypto";
import { expect, it } from "vitest";
import { hashPassword, PasswordProver } from "../src/credentials/passwords.ts";

const limits = { derivationsPerAddress: 100, superFailuresPerMinute: 10 };
const asking = { salt: "c", address: "192.0.2.1", isWanted: () => true, proved: null };
const digest = (credential: string): string =>
  createHash("sha1").update(credential).digest("base64");

const proved = (
  prover: PasswordProver,
  credential: string,
  before: typeof asking.proved | readonly object[] = null,
  isWanted = asking.isWanted,
): Promise<unknown> =>
  new Promise((resolve) =>
    prover.proveOne(
      { scheme: "digest", credential },
      { ...asking, proved: before as null, isWanted },
      resolve,
    ),
  );

it("a returning session comes before new ones", { tags: "ci" }, async () => {
  const prover = new PasswordProver(null, limits);
  const order: string[] = [];
  const ask = (user: string, before: readonly [] | null): Promise<unknown> =>
    proved(prover, `${user}:x`, before, () => {
      // Noted at the start, because threads may finish in any order.
      order.push(user);
      return true;
    });
  await Promise.all([...["a", "b", "c", "d"].map((user) => ask(user, null)), ask("back", [])]);
  expect(order).toEqual(["a", "b", "back", "c", "d"]);
});

it("a password that a session has proved is not hashed again; another one is", async () => {
  const first = new PasswordProver(null, limits);
  const outcome = (await proved(first, "ann:right")) as { proofs: { identities: object[] }[] };
  const { identities } = outcome.proofs[0]!;
  expect(identities).toEqual([
    { scheme: "digest", id: `ann:${digest("ann:right")}` },
    { scheme: "scrypt", id: expect.stringMatching(/^ann:/) },
  ]);
  const elsewhere = new PasswordProver(null, limits);
  expect(await proved(elsewhere, "ann:right", identities)).toEqual({ proofs: [{ identities }] });
  expect(elsewhere.derived).toBe(0);
  expect(await proved(elsewhere, "ann:wrong", identities)).not.toEqual({
    proofs: [{ identities }],
  });
  expect(elsewhere.derived).toBe(1);
});

it("a password is not hashed after its client has left", async () => {
  const prover = new PasswordProver(null, limits);
  const asked = ["a", "b", "c", "d", "e"].map(
    (user) =>
      new Promise((resolve) =>
        prover.proveOne(
          { scheme: "digest", credential: `${user}:x` },
          // Hashes in progress can't be stopped.
          { ...asking, isWanted: () => user < "c" },
          resolve,
        ),
      ),
  );
  await Promise.all(asked);
  expect(prover.derived).toBe(2);
});

it("[C13] super passwords that arrive together share the limit of wrong ones", {
  tags: "ci",
}, async () => {
  const strict = { ...limits, superFailuresPerMinute: 1 };
  const prover = new PasswordProver(await hashPassword("right"), strict);
  const ask = (credential: string): Promise<unknown> =>
    new Promise((resolve) => prover.proveOne({ scheme: "super", credential }, asking, resolve));
  for (const outcome of await Promise.all(["right", "right"].map(ask)))
    expect(outcome).toHaveProperty("proofs");
  const outcomes = await Promise.all(["a", "b", "c"].map(ask));
  expect(outcomes.filter((one) => one !== "throttled")).toEqual([{ wrong: "refused" }]);
});

it("two passwords of one user keep their identities at a resume", async () => {
  const prover = new PasswordProver(null, limits);
  const both = (before: readonly object[] | null): Promise<unknown[]> =>
    Promise.all(["ann:old", "ann:new"].map((one) => proved(prover, one, before)));
  const first = (await both(null)) as { proofs: { identities: object[] }[] }[];
  expect(await both(first.flatMap(({ proofs }) => proofs[0]!.identities))).toEqual(first);
});
