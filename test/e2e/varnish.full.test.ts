/** The guide's settings for Varnish, with the real one. */
import { chmodSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { blocksIn } from "../support/guide-code.ts";
import { startHub, temporaryFolder } from "../support/hub.ts";
import { mayUse } from "../support/machine.ts";
import { freePort, killAll, Process, root, until } from "../support/processes.ts";
import { RawClient } from "../support/raw-client.ts";

afterAll(killAll);

it("?wait with an old tag answers at once, and WebSockets pass", async () => {
  mayUse("Varnish", ["varnishd", "varnish"]);
  const [hub, port, folder] = [await startHub(), await freePort(), temporaryFolder("varnish")];
  const page = readFileSync(join(root, "apps/docs/http.md"), "utf8");
  const { code } = blocksIn(page).find((block) => block.code.includes("vcl_recv"))!;
  const backend = `backend hub { .host = "127.0.0.1"; .port = "${hub.port}"; }`;
  writeFileSync(join(folder, "hub.vcl"), `vcl 4.1;\n${backend}\n${code}`);
  chmodSync(folder, 0o755);
  const flags = ["-F", "-j", "none", "-T", "none", "-n", join(folder, "work"), "-s", "malloc,16m"];
  const varnish = new Process("varnishd", [
    ...flags,
    "-a",
    `127.0.0.1:${port}`,
    "-f",
    join(folder, "hub.vcl"),
  ]);
  const url = `http://127.0.0.1:${port}/v1/znodes/web`;
  const put = (body: string) => fetch(url, { method: "PUT", body }).catch(() => undefined);
  const tag = (await until(() => put("1"))).headers.get("etag")!;
  await put("2");
  const waiting = { headers: { "If-None-Match": tag }, signal: AbortSignal.timeout(20_000) };
  expect(await (await fetch(`${url}?wait=50s`, waiting)).text()).toBe("2");
  const client = await RawClient.connect(`ws://127.0.0.1:${port}/v1`);
  expect(await client.ask({ op: "get", path: "/web" })).toMatchObject({ data: "2" });
  await client.cut();
  varnish.child.kill();
  await Promise.all([varnish.exited, hub.destroy()]);
});
