/** A PUT never creates a permanent znode for a sender that asked for another kind. */
import { expect, it } from "vitest";
import { startHub } from "../support/hub.ts";

it("[N4] PUT honours ttl, and refuses what it can't honour", { tags: "ci" }, async () => {
  const { page, member } = await startHub({ reapMs: 50 });
  const put = async (target: string): Promise<number> =>
    (await fetch(`${page}/v1/znodes/${target}`, { method: "PUT", body: "x" })).status;
  for (const query of [
    "ephemeral",
    "sequential=1",
    "container",
    "ttl",
    "ttl=0s",
    "ttl=60",
    "ttl=soon",
  ])
    expect([query, await put(`a?${query}`)]).toEqual([query, 400]);
  expect([await put("a?ephemeral=false"), await put("a?ttl=1h")]).toEqual([201, 400]);
  expect([await put("b?ttl=1h"), await put("b?ttl=60m"), await put("b?ttl=2h")]).toEqual([
    201, 200, 400,
  ]);
  expect(await put("c/d?ttl=100ms")).toBe(201);
  await expect.poll(() => member.tree.find("/c")?.numChildren, { timeout: 20_000 }).toBe(0);
});
