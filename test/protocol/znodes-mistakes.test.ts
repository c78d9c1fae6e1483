/** A mistaken write over HTTP changes nothing. */
import { describe, expect, it } from "vitest";
import { nativeUws, startHub } from "../support/hub.ts";
import { Process } from "../support/processes.ts";
import { transports } from "../support/transports.ts";

describe.each(transports)("over %s", (transport) => {
  async function start(): Promise<
    (method: string, target: string, body?: string) => Promise<Response>
  > {
    const { page } = await startHub({ uws: transport === "ws" ? null : await nativeUws() });
    return (method, target, body) =>
      fetch(`${page}/v1/znodes${target}`, { method, body: body ?? null });
  }

  it("[N7] a write with an unknown parameter or a final slash gets 400", async () => {
    const send = await start();
    await send("PUT", "/users/ann", "1");
    for (const [method, target, words] of [
      ["PUT", "/users/ann?verison=99", "verison"],
      ["PUT", "/users/ann?recursive", "which takes version, ttl, why"],
      ["PUT", "/users/ann/", "slash"],
      ["PUT", "/users/ann?ttl=3600", "such as 30s"],
      ["DELETE", "/users/?recursive", "slash"],
      ["DELETE", "/users%2F?recursive", "slash"],
      ["DELETE", "/users/ann?ttl=1s", "which takes version, recursive, why"],
    ] as const) {
      const answer = await send(method, target, "2");
      expect([answer.status, await answer.text()]).toEqual([400, expect.stringContaining(words)]);
    }
    expect(await (await send("GET", "/users/ann/?cache=1")).text()).toBe("1");
    expect((await send("PUT", "/users/ann?version=0&why=test", "2")).status).toBe(200);
    expect((await send("DELETE", "/users?recursive")).status).toBe(204);
  });

  it("a PUT of 20 MB gets 413", { tags: "ci" }, async () => {
    const { page } = await startHub({ uws: transport === "ws" ? null : await nativeUws() });
    // Unlike `fetch`, curl goes on sending after an early answer.
    const statusOf = async (bytes: number): Promise<string> => {
      const flags = ["-s", "-m", "10", "-o", "/dev/null", "-w", "%{http_code}", "-X", "PUT"];
      const curl = new Process("curl", [...flags, "--data-binary", "@-", `${page}/v1/znodes/a`]);
      curl.child.stdin!.end("x".repeat(bytes));
      await curl.exited;
      return curl.out;
    };
    expect([await statusOf(20_000_000), await statusOf(1_000_000)]).toEqual(["413", "201"]);
  });
});
