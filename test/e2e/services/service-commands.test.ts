/** D10 to D13: the commands for services, with real Python servers, nginx and Prometheus. */
// @module-tag ci

import { chmodSync, existsSync, readFileSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { services } from "@copse/recipes/service";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { initHub } from "../../support/init-hub.js";
import { mayUse } from "../../support/machine.ts";
import { command, copse, freePort, killAll, Process, until } from "../../support/processes.ts";
import { isFull } from "../../support/sizes.ts";

let top: string;
let url: string;
let admin: Copse;
const tokens: Record<string, string> = {};
const run = (role: string, ...args: string[]) => copse(url, "--token", tokens[role]!, ...args);
const begin = (role: string, ...args: string[]) =>
  new Process(process.execPath, [command, "--url", url, "--token", tokens[role]!, ...args], {
    cwd: top,
  });
const textOf = (name: string) =>
  existsSync(join(top, name)) ? readFileSync(join(top, name), "utf8") : "";
const stop = (running: Process) => running.child.kill("SIGTERM") && running.exited;

beforeAll(async () => {
  top = temporaryFolder("services");
  const port = await freePort();
  const { flags, tokenOf } = initHub(join(top, "hub"), port);
  // Each token has the name of its role.
  for (const role of ["admin", "reader", "service"]) tokens[role] = tokenOf(role);
  await new Process(process.execPath, [command, "serve", ...flags]).printed(/copse serves/);
  url = `ws://127.0.0.1:${port}`;
  admin = await connect(url, { token: tokens["admin"]!, name: "the test" });
});
afterAll(async () => {
  await admin.close();
  killAll();
});

it("D10: services lists instances, and drains an address", async () => {
  await services(admin).register("pay", { url: "http://127.0.0.1:8001/", zone: "a" });
  await admin.create("/services/pay/odd", '{"url":{"toString":1}}');
  expect((await run("admin", "services")).out).toMatch(
    /^pay +http:\S+ +a +healthy +\d+s +the test.*\npay +odd +– +invalid/m,
  );
  const drained = await run("admin", "services", "drain", "pay", "http://127.0.0.1:8001");
  expect([drained.code, drained.err]).toEqual([0, "pay has no healthy instance left\n"]);
  const [listed, ...refused] = await Promise.all([
    run("reader", "services", "pay"),
    run("reader", "services", "undrain", "pay", "http://127.0.0.1:8001"),
    run("admin", "services", "undrain", "pay", "http://127.0.0.1:8002"),
    run("admin", "services", "drain", "pay", "127.0.0.1:8001"),
    run("admin", "services", "pya"),
  ]);
  expect([listed.out, refused.map(({ code }) => code)]).toEqual([
    expect.stringContaining(" drained "),
    [6, 3, 2, 3],
  ]);
});

it("D11, D13: register passes on the exit code, and a service registers only under its name", async () => {
  const results = await Promise.all([
    run("service", "register", "service", "http://127.0.0.1:8001", "--", "sh", "-c", "exit 9"),
    run("service", "register", "pay", "http://127.0.0.1:8001", "--", "sleep", "100"),
    run("service", "register", "service", "localhost:8001"),
    run("service", "register", "service", "http://127.0.0.1:8001", "--", "no-such-command"),
    run("reader", "register", "reader", "http://127.0.0.1:8001"),
  ]);
  expect(results.map(({ code }) => code)).toEqual([9, 6, 2, 2, 6]);
  await using own = await connect(url, { token: tokens["service"]! });
  expect((await lock(own, "/locks/a")).isHeld).toBe(true);
});

it.each(["app.conf", '"$COPSE_NEW_FILE"'])(
  "D12: follow keeps the last good value, checked in %s",
  async (checked) => {
    const file = join(top, "app.conf");
    for (const name of [file, join(top, "reloads")]) writeFileSync(name, "");
    chmodSync(file, 0o640);
    await admin.create("/config/app", "good");
    const commands = ["--check", `grep -q good ${checked}`, "--reload", "echo >> reloads"];
    const following = begin("reader", "follow", "/config/app", "--file", "app.conf", ...commands);
    await following.printed(/updated app.conf/);
    await Promise.all(
      Array.from({ length: 50 }, (_, at) => admin.set("/config/app", `good ${at}`)),
    );
    await expect.poll(() => textOf("app.conf")).toBe("good 49");
    await admin.set("/config/app", "$(touch injected)");
    await following.printed(/stays as it is: the check failed with 1/);
    expect((await run("admin", "subscribers", "/config/app")).out).toContain("the check failed");
    await admin.delete("/config/app");
    await following.printed(/does not exist/);
    expect([await stop(following), textOf("app.conf"), statSync(file).mode & 0o777]).toEqual([
      0,
      "good 49",
      0o640,
    ]);
    expect([textOf("reloads").length < 10, existsSync(join(top, "injected"))]).toEqual([
      true,
      false,
    ]);
  },
);

it("D12: follow repeats a failed check, and a failed reload even after its restart", {
  tags: "full",
}, async () => {
  await admin.create("/config/late", "value");
  const commands = ["--check", "test -e checked", "--reload", "test -e reloaded"];
  const follow = () =>
    begin("reader", "follow", "/config/late", "--file", "late.conf", ...commands);
  const first = follow();
  await first.printed(/the check failed/);
  writeFileSync(join(top, "checked"), "");
  await first.printed(/the reload failed/);
  await stop(first);
  writeFileSync(join(top, "reloaded"), "");
  await follow().printed(/updated late.conf/);
  expect(textOf("late.conf")).toBe("value");
});

it("D12: instances that vanish one after the other all stay in the list", async () => {
  for (const id of ["1", "2"])
    await admin.create(`/services/cut/${id}`, `{"url":"http://127.0.0.1:800${id}"}`, {
      parents: true,
    });
  await begin(
    "reader",
    "follow",
    "/services/cut",
    "--file",
    "cut.conf",
    "--format",
    "nginx",
  ).printed(/updated/);
  const whole = textOf("cut.conf");
  await admin.delete("/services/cut/1");
  await expect.poll(() => textOf("cut.conf")).toBe("server 127.0.0.1:8002;\n");
  await admin.delete("/services/cut/2");
  await expect.poll(() => textOf("cut.conf")).toBe(whole);
});

it.each(["nginx", "prometheus"])(
  "D12: deploys without a drain leave no dead address for %s",
  async (format) => {
    const [folder, file] = [`/services/deployed-${format}`, `deployed.${format}`];
    const ports = () => textOf(file)?.match(/800\d/g);
    const start = (id: number) =>
      admin.create(`${folder}/${id}`, `{"url":"http://127.0.0.1:800${id}"}`, { parents: true });
    await Promise.all([start(1), start(2)]);
    await begin("reader", "follow", folder, "--file", file, "--format", format).printed(/updated/);
    for (const id of [3, 4, 5, 6]) {
      await start(id);
      await admin.delete(`${folder}/${id - 2}`);
      await expect.poll(ports).toEqual([`800${id - 1}`, `800${id}`]);
    }
  },
);

it("D4, D12: two instances that have lost the hub get the traffic before an unhealthy one", async () => {
  const unhealthy = { isDraining: true, drainedBy: "check" };
  for (const [id, more] of [{}, {}, unhealthy].entries())
    await admin.create(
      `/services/ill/${id}`,
      JSON.stringify({ url: `http://127.0.0.1:800${id}`, ...more }),
      { parents: true },
    );
  const flags = ["--file", "ill.conf", "--format", "nginx"];
  await begin("reader", "follow", "/services/ill", ...flags).printed(/updated/);
  const healthy = textOf("ill.conf");
  await admin.delete("/services/ill/0");
  await expect.poll(() => textOf("ill.conf")).toBe("server 127.0.0.1:8001;\n");
  await admin.delete("/services/ill/1");
  await expect.poll(() => textOf("ill.conf")).toBe(healthy);
});

it("elect --restart names a command's failure, and waits longer each time", async () => {
  const leading = begin("service", "elect", "/election/a", "--restart", "--", "sh", "-c", "exit 3");
  await leading.printed(/exited with 3; campaigning again in 0.5 s\n.*in 1 s\n/);
  expect(await stop(leading)).not.toBeNull();
});

it("D12: a list has only hosts and ports, and becomes empty only by draining", async () => {
  const urls = [
    "http://a;b/",
    "http://a:1;\ninclude /x",
    "unix:80",
    "http://$host",
    "nonsense",
    "http://[::1]:81/;#",
  ];
  const other = await connect(url, { token: tokens["admin"]! });
  // `register` refuses some of them, but another program may write them.
  for (const [at, one] of urls.entries())
    await other.create(`/services/odd/${at}`, JSON.stringify({ url: one, weight: 0.5 }), {
      ephemeral: true,
      parents: true,
    });
  const following = begin(
    "reader",
    "follow",
    "/services/odd",
    "--file",
    "odd.conf",
    "--format",
    "nginx",
  );
  await following.printed(/updated/);
  await other.close();
  await following.printed(/stays as it is/);
  expect([textOf("odd.conf"), following.err.match(/is skipped/g)?.length]).toEqual([
    "server [::1]:81 weight=100;\n",
    5,
  ]);
  await (await services(admin).register("odd", { url: "http://127.0.0.1:8001" })).close();
  await expect.poll(() => textOf("odd.conf")).toBe("server 127.0.0.1:1 down;\n");
  expect((await run("reader", "follow", "/locks/a", "--file", join(top, "denied"))).code).toBe(6);
});

it("Python servers restart behind nginx without a failed request, and Prometheus finds them", {
  tags: "full",
  timeout: 180_000,
}, async () => {
  if (
    !mayUse(
      "services behind nginx",
      ["nginx", "nginx"],
      ["python3", "python3"],
      ["prometheus", "prometheus"],
    )
  )
    return;
  const [front, queries, ...ports] = [
    await freePort(),
    await freePort(),
    await freePort(),
    await freePort(),
  ];
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(
    (kind) => `${kind}_temp_path ${top}/${kind};`,
  );
  // Without nginx's own retries, which would hide a failed first try.
  const site = `server { listen 127.0.0.1:${front}; keepalive_timeout 0; location / { proxy_pass http://app; proxy_next_upstream off; } }`;
  writeFileSync(
    join(top, "nginx.conf"),
    `pid ${top}/nginx.pid; events {} http { access_log off; ${temporary.join(" ")} upstream app { include ${top}/servers.conf; } ${site} }`,
  );
  writeFileSync(join(top, "servers.conf"), "server 127.0.0.1:1 down;");
  writeFileSync(join(top, "metrics"), "answer 42\n");
  const scrape = {
    job_name: "app",
    scrape_interval: "2s",
    file_sd_configs: [{ files: ["targets.json"] }],
  };
  writeFileSync(join(top, "prometheus.yml"), JSON.stringify({ scrape_configs: [scrape] }));
  const nginx = `nginx -e stderr -c ${top}/nginx.conf`;
  const proxy = new Process("sh", ["-c", `exec ${nginx} -g 'daemon off;'`]);
  onTestFinished(async () => void (await stop(proxy)));
  new Process(
    "prometheus",
    [
      "--config.file=prometheus.yml",
      "--storage.tsdb.path=tsdb",
      `--web.listen-address=127.0.0.1:${queries}`,
    ],
    { cwd: top },
  );
  const follow = ["follow", "/services/service", "--format"];
  begin("reader", ...follow, "prometheus", "--file", "targets.json");
  begin(
    "reader",
    ...follow,
    "nginx",
    "--file",
    "servers.conf",
    "--check",
    `${nginx} -t`,
    "--reload",
    `${nginx} -s reload`,
  );
  const ask = () =>
    fetch(`http://127.0.0.1:${front}/metrics?visit`).then((one) => one.text(), String);
  const start = async (port: number) => {
    const python = ["python3", "-m", "http.server", "--bind", "127.0.0.1", String(port)];
    const terms = ["--check", "/metrics", "--linger", "3s"];
    const server = begin(
      "service",
      "register",
      "service",
      `http://127.0.0.1:${port}`,
      ...terms,
      "--",
      ...python,
    );
    await server.printed(/passes/);
    await until(async () => (await ask()) !== "" && server.err.includes("?visit"));
    return server;
  };
  const servers = [await start(ports[0]!), await start(ports[1]!)];
  const answers: string[] = [];
  let isOver = false;
  const traffic = until(async () => answers.push(await ask()) > 0 && isOver);
  for (const [at, server] of servers.entries()) {
    await stop(server);
    await start(ports[at]!);
  }
  isOver = true;
  await traffic;
  expect([answers.length > 50, [...new Set(answers)]]).toEqual([true, ["answer 42\n"]]);
  const found = async () => {
    const answer = await fetch(`http://127.0.0.1:${queries}/api/v1/targets`);
    const { data } = (await answer.json()) as { data: { activeTargets: { labels: object }[] } };
    return new Set(data.activeTargets.map(({ labels }) => labels));
  };
  await expect
    .poll(found)
    .toEqual(
      new Set(
        ports.map((port) => ({ instance: `127.0.0.1:${port}`, job: "app", service: "service" })),
      ),
    );
});

it("two follows set up a new nginx, whose check needs both files", { tags: "full" }, async () => {
  mayUse("nginx's check", ["nginx", "nginx"]);
  const names = ["cart", "search"];
  const upstreams = names.map((name) => `upstream ${name} { include ${top}/${name}.servers; }`);
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(
    (kind) => `${kind}_temp_path ${top}/${kind};`,
  );
  const http = ["access_log off;", ...temporary, ...upstreams].join(" ");
  writeFileSync(join(top, "new.conf"), `pid ${top}/new.pid; events {} http { ${http} }`);
  const follow = async (name: string): Promise<Process> => {
    await services(admin).register(name, { url: "http://127.0.0.1:8000" });
    const flags = ["--format", "nginx", "--check", `nginx -t -e stderr -c ${top}/new.conf`];
    return begin("reader", "follow", `/services/${name}`, "--file", `${name}.servers`, ...flags);
  };
  const first = await follow("cart");
  await first.printed(/the check failed/);
  const reported = async () =>
    JSON.parse((await run("admin", "subscribers", "/services/cart", "-o", "json")).out);
  expect(await reported()).toMatchObject({ total: 1, rejected: 1 });
  await (await follow("search")).printed(/updated/);
  await first.printed(/updated/);
  expect(await reported()).toMatchObject({ total: 1, current: 1 });
  for (const name of names) expect(textOf(`${name}.servers`)).toBe("server 127.0.0.1:8000;\n");
});

it("follow creates a private file for a value, and the usual file for a list of servers", async () => {
  const modeOf = (name: string) => statSync(join(top, name)).mode & 0o777;
  await admin.create("/config/key", "secret", { parents: true });
  await services(admin).register("listed", { url: "http://127.0.0.1:8000" });
  writeFileSync(join(top, "usual"), "");
  await begin("reader", "follow", "/config/key", "--file", "key").printed(/updated/);
  const list = ["/services/listed", "--format", "prometheus", "--file", "listed"];
  await begin("reader", "follow", ...list).printed(/updated/);
  expect(modeOf("key")).toBe(0o600);
  expect(modeOf("listed")).toBe(modeOf("usual"));
});

const endsWithNewline = 'test -z "$(tail -c 1 "$COPSE_NEW_FILE")"';

it("a file keeps its last newline through apply and follow, which HAProxy needs", async () => {
  const text = "defaults\n  mode http\nlisten web\n  bind 127.0.0.1:8000\n";
  const folder = temporaryFolder("haproxy");
  writeFileSync(join(folder, "haproxy.txt"), text);
  expect((await run("admin", "apply", folder, "--to", "/config")).code).toBe(0);
  if (isFull) mayUse("HAProxy's check", ["haproxy", "haproxy"]);
  const check = ["--check", isFull ? 'haproxy -c -f "$COPSE_NEW_FILE"' : endsWithNewline];
  await begin("reader", "follow", "/config/haproxy", "--file", "haproxy.cfg", ...check).printed(
    /updated/,
  );
  expect(textOf("haproxy.cfg")).toBe(text);
  await begin("admin", "follow", "/config/haproxy", "--file", "exact.cfg").printed(/updated/);
  expect(textOf("exact.cfg")).toBe(text);
});

it("a list that shrinks to one host keeps its last newline, also over a restart", async () => {
  await admin.create("/config/hosts", "a\nb", { parents: true });
  const follow = () => begin("reader", "follow", "/config/hosts", "--file", "hosts");
  const first = follow();
  await first.printed(/updated/);
  await admin.set("/config/hosts", "a");
  await first.printed(/updated.*updated/s);
  expect(textOf("hosts")).toBe("a\n");
  await admin.set("/config/hosts", "b\nc");
  await first.printed(/(updated.*){3}/s);
  await first.kill9();
  await admin.set("/config/hosts", "c");
  await follow().printed(/updated/);
  expect(textOf("hosts")).toBe("c\n");
});

it("an emptied list has no line, and its next host has a newline", async () => {
  await admin.create("/config/spares", "a\nb", { parents: true });
  const follower = begin("reader", "follow", "/config/spares", "--file", "spares");
  await follower.printed(/updated/);
  await admin.set("/config/spares", "");
  await follower.printed(/(updated.*){2}/s);
  expect(textOf("spares")).toBe("");
  await admin.set("/config/spares", "c");
  await follower.printed(/(updated.*){3}/s);
  expect(textOf("spares")).toBe("c\n");
});

it("follow adds no newline to applied JSON, or to a single line", async () => {
  const texts = { limits: JSON.stringify({ limit: 1 }, null, 2), password: "secret" };
  const folder = temporaryFolder("exact");
  for (const [name, text] of Object.entries(texts))
    writeFileSync(join(folder, `${name}.txt`), `${text}\n`);
  expect((await run("admin", "apply", folder, "--to", "/config")).code).toBe(0);
  for (const name of Object.keys(texts)) {
    const flags = ["--file", name, "--check", endsWithNewline];
    await begin("reader", "follow", `/config/${name}`, ...flags).printed(/updated|check failed/);
    expect(textOf(name)).toBe("");
  }
});

it.each([
  ["unchecked", [], "a\nb\n"],
  ["refused", ["--check", `! ${endsWithNewline}`], "a\nb"],
])(
  "follow ends the last of several lines, unless the check refuses that (%s)",
  async (name, check, text) => {
    await admin.create(`/config/${name}`, "a\nb", { parents: true });
    await begin("reader", "follow", `/config/${name}`, "--file", name, ...check).printed(/updated/);
    expect(textOf(name)).toBe(text);
  },
);

/** Returns the longest answer, in ms, of a server with one thread that is checked meanwhile. */
async function longestAnswerOf(server: (port: number) => readonly string[]): Promise<number> {
  const port = await freePort();
  const address = `http://127.0.0.1:${port}`;
  const terms = ["--check", "/", "--check-every", "2s", "--linger", "0"];
  const running = begin("admin", "register", "single", address, ...terms, "--", ...server(port));
  await running.printed(/passes/);
  let longestMs = 0;
  for (const end = performance.now() + 4_500; performance.now() < end;) {
    const begunAt = performance.now();
    await (await fetch(address, { headers: { connection: "close" } })).text();
    longestMs = Math.max(longestMs, performance.now() - begunAt);
  }
  await stop(running);
  return longestMs;
}

it("register --check stalls neither gunicorn nor Python's plain server", {
  tags: "full",
}, async () => {
  mayUse("Python servers", ["python3", "python3"], ["gunicorn", "gunicorn"]);
  const app = "def app(_, start):\n  start('200 OK', [])\n  return [b'x' * 200000]\n";
  writeFileSync(join(top, "shop.py"), app);
  const gunicorn = (port: number) => ["gunicorn", "-b", `127.0.0.1:${port}`, "shop:app"];
  const plain = (port: number) => [
    "python3",
    "-c",
    `import shop, wsgiref.simple_server as s; s.make_server('127.0.0.1', ${port}, shop.app).serve_forever()`,
  ];
  expect(await longestAnswerOf(gunicorn)).toBeLessThan(1_000);
  expect(await longestAnswerOf(plain)).toBeLessThan(1_000);
});

it("follow creates the missing target of a link", async () => {
  await admin.create("/linked", "1");
  symlinkSync("target.txt", join(top, "link.txt"));
  const following = begin("admin", "follow", "/linked", "--file", "link.txt");
  await following.printed(/updated/);
  await stop(following);
  expect([textOf("link.txt"), textOf("target.txt")]).toEqual(["1", "1"]);
});

it("follow does not load a first file whose check was cut short", async () => {
  await admin.create("/unchecked", "bad");
  const words = ["follow", "/unchecked", "--file", "first.txt", "--check"];
  await begin("admin", ...words, "kill -9 $PPID").exited;
  const again = begin("admin", ...words, "false");
  await again.printed(/updated|the check failed/);
  await stop(again);
  expect([again.out, textOf("first.txt")]).toEqual(["", ""]);
});

it("services takes a path with a last slash", async () => {
  await admin.create("/slashed");
  expect((await run("admin", "services", "/slashed/")).code).toBe(0);
});

it("register says that it outlasts --reconnect-timeout", async () => {
  const line = `register patient ${url} --reconnect-timeout 1s -- true`;
  const { code, err } = await run("admin", ...line.split(" "));
  expect([code, err]).toEqual([0, expect.stringContaining("ignores --reconnect-timeout")]);
});
