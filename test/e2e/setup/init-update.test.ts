/** `copse init --update` on folders of 0.16 and of older releases, and the role deployer. */
// @module-tag ci

import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { afterAll, beforeAll, expect, it } from "vitest";
import { restoreInitSamples } from "../../released/record/init.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { run } from "../../support/machine.ts";
import { command, copse, freePort, killAll, until } from "../../support/processes.ts";
import { copseOffline, serveFolder, tokenFrom } from "../../support/written-hub.ts";

const { top: samples } = restoreInitSamples("650c19ab");
const top = join(samples, "single");
const config = join(top, "copse.json");
const textOf = (...names: string[]): string => readFileSync(join(...names), "utf8");
const clients: Copse[] = [];
let url = "";

async function clientOf(name: string, role: string): Promise<Copse> {
  clients.push(await connect(url, { token: await tokenFrom(config, name, role) }));
  return clients.at(-1)!;
}

beforeAll(async () => {
  const listen = `127.0.0.1:${await freePort()}`;
  url = `ws://${listen}`;
  for (const name of ["copse.json", "Caddyfile"])
    writeFileSync(join(top, name), textOf(top, name).replace("127.0.0.1:7181", listen));
  await serveFolder(config);
});
afterAll(async () => {
  await Promise.all(clients.map((client) => client.close()));
  killAll();
});

it.each(["single", "members"])(
  "init --update completes the folder %s of 0.16 once",
  async (name) => {
    const folder = join(samples, name);
    const { changed } = JSON.parse(
      (await copseOffline("init", folder, "--update", "-o", "json")).out,
    );
    expect(changed.filter((file: string) => !file.endsWith(".gitignore"))).toEqual([]);
    expect(await copseOffline("init", folder, "--update")).toMatchObject({
      code: 0,
      out: expect.stringMatching(/ is up to date\n.*copse history on \/app/s),
    });
  },
);

it("the commands of init --update give a hub of 0.16 its /app", async () => {
  const { commands } = JSON.parse((await copseOffline("init", top, "--update", "-o", "json")).out);
  run(
    "sh",
    "-ec",
    `copse() { '${process.execPath}' '${command}' --url ${url} "$@"; }\n${commands.join("\n")}`,
  );
  await (await clientOf("worker", "worker")).create("/app/new", "1");
  expect((await copse(url, "history", "/app/new", "--config", config)).out).toContain("hub:worker");
});

it.each(["fb1369bf", "0b69d83a"])("init --update refuses the folder of %s", async (commit) => {
  const folder = join(restoreInitSamples(commit).top, "members");
  const texts = () => ["nginx.conf", "10.0.0.1/copse.json"].map((name) => textOf(folder, name));
  const before = texts();
  expect(await copseOffline("init", folder, "--update")).toMatchObject({
    code: 2,
    err: expect.stringContaining("--update with release 0.16 first"),
  });
  expect(texts()).toEqual(before);
});

it("[V2] a deployer changes schemas and values together, and nothing else; an editor gains nothing", async () => {
  const folder = temporaryFolder("config");
  const [token, editorToken] = await Promise.all([
    tokenFrom(config, "ci", "deployer"),
    tokenFrom(config, "ed", "editor"),
  ]);
  const deployer = await until(async () => {
    const client = await connect(url, { token });
    clients.push(client);
    return (await client.whoami()).some(({ id }) => id.endsWith("=deployer")) && client;
  });
  const apply = (limit: number, as = token): ReturnType<typeof copse> => {
    writeFileSync(join(folder, "limit.json"), `${limit}`);
    writeFileSync(join(folder, ".limit.schema.json"), JSON.stringify({ maximum: limit }));
    return copse(url, "--token", as, "apply", folder, "--to", "/config");
  };
  expect((await apply(10)).err).toBe("stored the schema of /config/limit\n");
  expect((await apply(20)).out).toBe("changed /config/limit\n");
  await expect(deployer.set("/config/limit", "21")).rejects.toMatchObject({ code: "SCHEMA" });
  expect(await apply(30, editorToken)).toMatchObject({
    code: 6,
    err: expect.stringContaining("a deployer"),
  });

  const path = "/copse/history/config";
  const { data, stat } = await deployer.get(path);
  const [admin, editor] = await Promise.all([clientOf("ada", "admin"), clientOf("ed", "editor")]);
  await admin.create("/copse/quota/config", '{"bytes":2}', { parents: true });
  expect((await apply(300)).err).toContain("QUOTA_EXCEEDED");
  await admin.delete("/copse/quota/config");
  expect((await deployer.get(path)).data).toBe(data);

  const loosened = await deployer.update(path, (text = "") => text.replace("20", "25"));
  expect(loosened.value).not.toBe(data);

  const { version } = (await deployer.get(path)).stat;
  await admin.create("/copse/history/services", "{}");
  const set = (settings: object) =>
    ({ op: "set", path, data: JSON.stringify(settings), version }) as const;
  const attempts = [
    deployer.multi([set({ versions: 0 })]),
    deployer.multi([set({ versions: 1 })]),
    deployer.multi([set({ bytes: 1 })]),
    deployer.multi([set({}), { op: "create", path: "/locks/mine" }]),
    deployer.set(path, "{}"),
    deployer.set(path, null, { version }),
    deployer.delete(path),
    deployer.create(`${path}/limit`, '{"versions":0}'),
    deployer.set("/copse/history/services", '{"schema":{"*":false}}', { version: 0 }),
    deployer.setAcl("/config", [{ perms: ["read"], scheme: "world", id: "anyone" }]),
    editor.multi([set({})]),
  ];
  const codes = await Promise.all(
    attempts.map((one) =>
      one.then(
        () => "done",
        ({ code }) => code,
      ),
    ),
  );
  expect(codes).toEqual(attempts.map(() => "NO_AUTH"));
  await expect(
    deployer.multi([set({ schema: { limit: { type: "text" } } })]),
  ).rejects.toMatchObject({ code: "BAD_ARGUMENTS" });
  expect(stat.version).toBeGreaterThan(1);
});

it("leaves the advertised port to the proxy", async () => {
  const folder = join(temporaryFolder("port"), "hub");
  await copseOffline("init", folder, "--advertise", "wss://copse.example.com:7181");
  expect(JSON.parse(textOf(folder, "copse.json")).listen).toBe("127.0.0.1:7182");
  expect(textOf(folder, "nginx.conf")).toMatch(/127.0.0.1:7182.*listen 7181 /s);
});

it("leaves an unrelated nginx.conf beside a member alone", async () => {
  const [all, host] = [join(temporaryFolder("members"), "hub"), temporaryFolder("host")];
  await copseOffline("init", all, "--advertise", "wss://copse.example.com", "--members", "a,b,c");
  renameSync(join(all, "a"), join(host, "copse"));
  const unrelated =
    "upstream shop {\n  server 10.9.9.9:80;\n}\nserver {\n  location / {\n    proxy_pass http://shop;\n  }\n}\n";
  writeFileSync(join(host, "nginx.conf"), unrelated);
  expect(await copseOffline("init", join(host, "copse"), "--update")).toMatchObject({ code: 0 });
  expect(textOf(host, "nginx.conf")).toBe(unrelated);
});

it("a folder whose secret for peers is not text can rotate its key", async () => {
  const folder = join(temporaryFolder("bytes"), "hub");
  await copseOffline("init", folder);
  writeFileSync(join(folder, "peer-secret"), Buffer.alloc(48, 0xc0));
  const rotated = await copseOffline("key", "rotate", "--config", join(folder, "copse.json"));
  expect(rotated).toMatchObject({ code: 0, err: "" });
});
