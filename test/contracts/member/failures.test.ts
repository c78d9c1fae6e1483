/** An exception in a port or a read ends one request. The member logs it, and goes on. */
import type { MemberOptions, TraceEvent } from "@copse/replica";
import { expect, it } from "vitest";
import type { Message } from "../../support/raw-client.ts";
import { asked, RecordedMember } from "../../support/recorded-member.ts";

const fail = (): never => {
  throw new RangeError("secret cause");
};

async function serving(options: Partial<MemberOptions>) {
  const failures: TraceEvent[] = [];
  const tell = (event: TraceEvent): void => {
    if (event.kind === "request-failed") failures.push(event);
  };
  const recorded = new RecordedMember(0, ["1"], { ...options, trace: { follows: false, tell } });
  for (let at = 100; at <= 3_000; at += 100) await recorded.give(at, { kind: "tick" });
  await recorded.give(0, { kind: "opened", connection: 1, address: "127.0.0.1" });
  let id = 0;
  const ask = async (request: object): Promise<Message> => {
    await recorded.give(0, asked(1, { id: ++id, ...request }));
    const reply = (): string | undefined =>
      recorded.sent.find((line) => line.includes(`{"id":${id},`));
    await expect.poll(reply, { interval: 1 }).toBeDefined();
    return JSON.parse(reply()!.slice("1 ".length));
  };
  await ask({ op: "connect" });
  const expectFailed = async (request: object, code = "INTERNAL"): Promise<void> => {
    const { error } = await ask(request);
    expect(error).toMatchObject({ code, message: expect.not.stringContaining("secret") });
    expect(failures.splice(0)).toMatchObject([{ cause: expect.stringContaining("secret cause") }]);
    expect(await ask({ op: "create", path: `/next-${id}` })).toHaveProperty("stat");
  };
  return { ask, expectFailed, tree: recorded.member.tree };
}

const policy = { op: "create", path: "/copse/history", data: '{"schema":{"a":{}}}' };

it("[M14] a validator that throws on a schema", async () => {
  await (await serving({ schemas: { compile: fail } })).expectFailed(policy);
});

it("[M14] a validator that throws on a value", async () => {
  const { ask, expectFailed } = await serving({ schemas: { compile: () => fail } });
  await ask(policy);
  await expectFailed({ op: "create", path: "/a", data: "1" }, "SCHEMA");
});

it("[M14] a checksum that throws", async () => {
  const { expectFailed } = await serving({ hash: { sha256: String, hmac: String, crc32: fail } });
  await expectFailed({ op: "create", path: "/a", data: "x".repeat(5_000) });
});

it.each([
  { op: "get", path: "/broken" },
  { op: "get", path: "/broken", linearizable: true },
  { op: "read", ops: [{ op: "get", path: "/broken" }] },
  { op: "subscribe", path: "/broken", scope: "node" },
])("[M14] a read that throws: %j", async (request) => {
  const { ask, expectFailed, tree } = await serving({});
  await ask({ op: "create", path: "/broken" });
  Object.defineProperty(tree.find("/broken"), "acl", { get: fail });
  await expectFailed(request);
});
