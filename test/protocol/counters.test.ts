/** `raiseCounter`, which continues a sequence in a znode that exists. */
import { connect } from "@copse/client";
import { raiseCounter } from "@copse/client/subtree";
import { expect, it, onTestFinished } from "vitest";
import { startHub } from "../support/hub.ts";
import { type Message, RawClient } from "../support/raw-client.ts";

const all = ["read", "write", "create", "delete", "admin"];
const anyone = (...perms: string[]) => ({ scheme: "world", id: "anyone", perms });
const codeOf = (reply: Message) => reply["error"]?.code ?? "done";

async function start(options: Parameters<typeof startHub>[0] = {}) {
  const hub = await startHub(options);
  onTestFinished(() => hub.destroy());
  const auth = [{ scheme: "digest", credential: "operator:a long password" }];
  const operator = await RawClient.connect(hub.url, { auth });
  await operator.ask({ op: "create", path: "/ids" });
  const raise = async (fields: Message, client = operator) =>
    codeOf(await client.ask({ op: "raiseCounter", path: "/ids", ...fields }));
  const next = async () =>
    (await operator.ask({ op: "create", path: "/ids/", sequential: true }))["path"];
  return { url: hub.url, operator, raise, next };
}

/** The client's call of this name, without credentials. */
async function raiseAsProgram(url: string, wanted: number) {
  const copse = await connect(url);
  await raiseCounter(copse, "/ids", wanted).finally(() => copse.close());
}

it("[O4] raiseCounter never lowers a counter, and changes no stat", async () => {
  const { operator, raise, next } = await start();
  const { stat } = await operator.ask({ op: "exists", path: "/ids" });
  expect([await raise({ counter: 500 }), await raise({ counter: 7 })]).toEqual(["done", "done"]);
  expect(await operator.ask({ op: "getAcl", path: "/ids" })).toMatchObject({ stat, counter: 500 });
  expect(await next()).toBe("/ids/0000000500");
});

it("[O4] raiseCounter refuses a wrong counter, a missing znode and an ephemeral", async () => {
  const { operator, raise } = await start();
  await operator.ask({ op: "create", path: "/own", ephemeral: true });
  for (const counter of [undefined, -1, 1.5, "5", 2 ** 48 + 1])
    expect(await raise({ counter }), `${counter}`).toBe("BAD_ARGUMENTS");
  expect(await raise({ path: "/none", counter: 1 })).toBe("NO_NODE");
  expect(await raise({ path: "/own", counter: 1 })).toBe("NO_CHILDREN_FOR_EPHEMERALS");
});

it("[O4] raiseCounter is for admins of the root and the znode, and others use up the numbers", async () => {
  const { url, operator, raise, next } = await start();
  const own = { scheme: "auth", id: "", perms: all };
  await operator.ask({ op: "setAcl", path: "/", acl: [own, anyone("read")] });
  const stranger = await RawClient.connect(url);
  for (const path of ["/ids", "/none"])
    expect(await raise({ path, counter: 9 }, stranger)).toBe("NO_AUTH");
  await operator.ask({ op: "setAcl", path: "/ids", acl: [anyone("read", "create", "delete")] });
  expect(await raise({ counter: 9 })).toBe("NO_AUTH");
  await raiseAsProgram(url, 3);
  expect(await next()).toBe("/ids/0000000003");
});

it("[O4] [P3] raiseCounter doesn't tell whether a znode exists that the rules hide", async () => {
  const { operator, raise } = await start();
  const rules = ["/", "/copse/**"].map((path) => ({ path, allow: [anyone(...all)] }));
  const data = JSON.stringify({ version: 1, otherwise: "deny", rules });
  expect(codeOf(await operator.ask({ op: "create", path: "/copse/rules", data }))).toBe("done");
  const codes = ["/", "/ids", "/none"].map((path) => raise({ path, counter: 9 }));
  expect(await Promise.all(codes)).toEqual(["done", "NO_AUTH", "NO_AUTH"]);
});

it("[L3] raiseCounter turns on no notices of queues", async () => {
  const { url, operator, raise } = await start();
  expect(await raise({ counter: 9 })).toBe("done");
  const place = { path: "/lock/lock-", ephemeral: true, sequential: true, parents: true };
  const { path } = await operator.ask({ op: "create", ...place });
  const other = await RawClient.connect(url);
  expect(codeOf(await other.ask({ op: "delete", path }))).toBe("done");
  await operator.ask({ op: "sync" });
  expect(operator.events).toEqual([]);
});
