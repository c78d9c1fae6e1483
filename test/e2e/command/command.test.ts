/** The command's output and exit codes help a newcomer. */
// @module-tag ci

import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { withEnoughTime } from "../../support/enough-time.ts";
import { temporaryFolder } from "../../support/hub.ts";
import {
  command,
  copse,
  copseWith,
  freePort,
  killAll,
  Process,
  root,
  type ServedHub,
  serve,
} from "../../support/processes.ts";

let hub: ServedHub;
const folder = temporaryFolder("command");

beforeAll(async () => {
  hub = await serve(join(folder, "data"), await freePort());
});
afterAll(killAll);

async function run(...args: string[]): Promise<string> {
  const { code, out, err } = await copse(hub.url, ...args);
  expect(err).toBe("");
  expect(code).toBe(0);
  return out;
}

describe("znodes", () => {
  it("are created, read, changed, listed and deleted", async () => {
    expect(await run("create", "/cli", "one")).toBe("/cli\n");
    expect(await run("get", "/cli")).toBe("one\n");
    expect(await run("set", "/cli", "two", "--version", "0")).toBe("/cli has version 1\n");
    expect(await run("create", "/cli/q-", "--sequential")).toBe("/cli/q-0000000000\n");
    expect(await run("create", "/cli/a/b/c", "deep", "--parents")).toBe("/cli/a/b/c\n");
    expect(await run("ls", "/cli")).toBe("a\nq-0000000000\n");
    expect(await run("ls", "-l", "/cli")).toMatch(/1 children +0 B +v0 +20.*Z {2}a\n/);
    expect(await run("tree", "/cli", "--data")).toBe(
      '/cli  = "two"\n  a\n    b\n      c  = "deep"\n  q-0000000000\n',
    );
    expect(await run("stat", "/cli")).toMatch(/^version +1$/m);
    expect(await run("rm", "-r", "/cli/a")).toBe("deleted /cli/a and 2 below\n");
    expect(await run("rm", "/cli/q-0000000000")).toBe("deleted /cli/q-0000000000\n");
  });

  it("aren't created by a set that expects a version", async () => {
    const set = ["set", "/expected", "1", "--create", "--version", "3"];
    for (const { err } of await Promise.all(
      [[], ["--rollout"]].map((more) => copse(hub.url, ...set, ...more)),
    ))
      expect(err).toContain("NO_NODE");
    expect((await fetch(`${hub.page}/v1/znodes/expected`)).status).toBe(404);
  });

  it("can have quotas, which show the current use", async () => {
    expect(await run("quota", "list")).toMatch(/^no quotas; /);
    await run("create", "/bounded", "12345");
    await run("quota", "set", "/bounded", "--count", "2", "--soft-bytes", "4");
    await run("create", "/bounded/a");
    expect(await copse(hub.url, "create", "/bounded/b")).toMatchObject({
      code: 1,
      err: expect.stringContaining("the quota of /bounded is used up"),
    });
    expect(await run("quota", "list")).toMatch(/^\/bounded +2 of – \/ 2 +5 of 4 \/ –, over$/m);
    expect(await copse(hub.url, "quota", "set", "/bounded", "--count", "3")).toMatchObject({
      code: 0,
    });
    expect(await run("quota", "list")).toMatch(/^\/bounded +2 of – \/ 3 +5 of 4 \/ –, over$/m);
    await run("create", "/bounded/b");
    await run("quota", "remove", "/bounded");
    await run("create", "/bounded/c");
    expect((await copse(hub.url, "quota", "set", "/bounded")).code).toBe(2);
  });

  it("accept options before or after the subcommand", async () => {
    const { code, out } = await copse(
      "ws://127.0.0.1:9",
      "get",
      "/copse/config",
      "-o",
      "json",
      "--url",
      hub.url,
    );
    expect([code, JSON.parse(out).path]).toEqual([0, "/copse/config"]);
  });

  it("are printed as JSON, one object per line", async () => {
    await run("create", "/json", "x");
    expect(JSON.parse(await run("-o", "json", "get", "/json"))).toMatchObject({
      path: "/json",
      data: "x",
      stat: { version: 0 },
    });
    expect(JSON.parse(await run("-o", "json", "set", "/json", "y"))).toMatchObject({
      path: "/json",
      stat: { version: 1 },
    });
    expect(JSON.parse(await run("-o", "json", "stat", "/json"))).toMatchObject({ version: 1 });
  });

  it("accept data from files and standard input, also bytes", async () => {
    const file = join(folder, "bytes");
    writeFileSync(file, Buffer.from([0xff, 0x00, 0x41]));
    await run("create", "/bytes", "--file", file);
    expect(JSON.parse(await run("-o", "json", "get", "/bytes"))).toMatchObject({ data64: "/wBB" });
    expect(
      (await copseWith("from stdin", hub.url, "set", "/new/znode", "-", "--create")).code,
    ).toBe(0);
    expect(await run("get", "/new/znode")).toBe("from stdin\n");
  });

  it("show permissions, and those of new children", async () => {
    await run("create", "/acl");
    expect(await run("getacl", "/acl")).toBe("world:anyone:read,write,create,delete,admin\n");
    await run("setacl", "/acl", "--default", "world:anyone:rc");
    await run("setacl", "/acl", "world:anyone:read,create,admin", "ip:10.0.0.0/8:rwcda");
    await run("create", "/acl/child");
    expect(await run("getacl", "/acl/child")).toBe(
      "world:anyone:read,create\ndefault world:anyone:read,create\n",
    );
    await run("setacl", "/acl", "--no-default");
    expect(await run("getacl", "/acl")).toBe(
      "world:anyone:read,create,admin\nip:10.0.0.0/8:read,write,create,delete,admin\n",
    );
    expect(await copse(hub.url, "setacl", "/acl", "world:anyone")).toMatchObject({
      code: 2,
      err: expect.stringContaining("scheme:id:permissions"),
    });
  });

  it("can be watched", async () => {
    const watch = new Process(process.execPath, [
      command,
      "--url",
      hub.url,
      "-o",
      "json",
      "watch",
      "/watched",
      "--scope",
      "tree",
      "-n",
      "3",
    ]);
    // The command prints nothing at its start, so changes are repeated until it has seen one.
    const pulse = setInterval(() => void copse(hub.url, "set", "/watched", "x", "--create"), 300);
    expect(await watch.exited).toBe(0);
    clearInterval(pulse);
    const kinds = watch.out
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line).kind);
    expect(kinds).toHaveLength(3);
  });
});

describe("errors", () => {
  it.each([
    [["get", "/none"], 3, "NO_NODE: the znode does not exist (/none)"],
    [["stat", "/none"], 3, "NO_NODE"],
    [["create", "/copse"], 2, "reserved"],
    [["create", "/errors"], 4, "NODE_EXISTS"],
    [["set", "/errors", "x", "--version", "7"], 4, "it has version 0"],
    [["rm", "/"], 2, "reserved"],
    [["set", "/errors"], 2, "give the data, or --file"],
    [["get", "no//name"], 2, "path:"],
    [["create", "/no/parent"], 3, "--parents creates it"],
    [["set", "/none", "x"], 3, "--create creates it"],
    [["--url", "127.0.0.1:7181", "get", "/"], 2, "is not an address such as ws://127.0.0.1:7181"],
    [["lock", "/locks/e", "--", "no-such-program"], 2, "no-such-program: no such command"],
    [["frob"], 2, "unknown command 'frob'"],
    [["get"], 2, "missing required argument 'path'"],
    [["set", "/errors", "x", "--version", "x"], 2, "not an integer"],
    [["watch", "/", "--scope", "all"], 2, "--scope is node, children or tree"],
  ])("%j end with %i and the reason", async (args, code, words) => {
    await copse(hub.url, "create", "/errors");
    const result = await copse(hub.url, ...args);
    expect([result.code, result.out]).toEqual([code, ""]);
    expect(result.err).toContain(words);
  });

  it("name the missing members of a hub without a quorum", async () => {
    const [port, ...others] = await Promise.all(Array.from({ length: 3 }, () => freePort()));
    const peers = others.map((peer, at) => `${at + 1}=127.0.0.1:${peer}`).join(",");
    const { url } = await serve(join(folder, "waiting"), port!, "--peers", peers);
    for (const args of [
      ["ls", "/"],
      ["create", "/a"],
    ]) {
      const { code, err } = await withEnoughTime(
        (ms) => copse(url, "--timeout", `${ms}`, ...args),
        /Is a hub running/,
      );
      expect([args, code, err]).toEqual([args, 5, expect.stringContaining("waits for member 2")]);
      expect(err).not.toContain("Is a hub running");
    }
  });

  it("suggest what to do if no server answers", async () => {
    const { code, err } = await copse("ws://127.0.0.1:9", "--timeout", "300", "get", "/");
    expect(code).toBe(5);
    expect(err).toContain("Start one with: copse serve");
    const proxied = await copse(
      `wss://127.0.0.1:${await freePort()}`,
      "--timeout",
      "300",
      "status",
    );
    expect(proxied.err).toContain("To bypass the proxy");
  });

  it("of settings name the setting", { tags: "full" }, async () => {
    for (const [flags, words] of [
      [["--listen", "0.0.0.0:0"], "--insecure"],
      [["--listen", "nonsense"], "HOST:PORT"],
      [["--listen", `127.0.0.1:${hub.port}`], "is in use"],
      [["--id", "x"], "positive integer"],
      [["--transport", "pigeon"], "auto, ws, uws"],
      [["--peers", "2=127.0.0.1:1,3=127.0.0.1:2"], "--join"],
      [["--peers", "1=127.0.0.1"], "ID=HOST:PORT"],
      [["--peer-listen", "0.0.0.0:7291"], "--peer-secret-file"],
      [["--peer-secret-file", "/none"], "can't be read"],
      [["--tls-cert", "x"], "given together"],
      [["--config", "/none.json"], "there is no"],
    ] as const) {
      const refused = new Process(process.execPath, [
        command,
        "serve",
        "--data",
        join(folder, "refused"),
        "--listen",
        "127.0.0.1:0",
        ...flags,
      ]);
      expect([flags, await refused.exited]).toEqual([flags, 2]);
      expect(refused.err).toContain(words);
    }
  });

  it("help lists the commands and the exit codes", async () => {
    const help = await run("--help");
    for (const word of [
      "serve",
      "get",
      "set",
      "create",
      "rm",
      "ls",
      "stat",
      "tree",
      "watch",
      "import",
      "export",
      "lock",
      "elect",
      "Exit codes",
    ])
      expect(help).toContain(word);
    const groups = [...help.matchAll(/^(\S.*):$/gm)].map(([, group]) => group);
    expect(groups).toContain("Locks and leaders");
    expect(groups.at(-2)).toBe("Commands");
  });
});

describe("secrets in the environment", () => {
  it("are never printed, neither by help nor in an error", async () => {
    const secrets = { COPSE_SUPER: "hunter2", COPSE_AUTH: "bob:hunter2", COPSE_TOKEN: "hunter2" };
    for (const args of [["--help"], ["get", "--help"], ["bogus"], ["completion", "bash"]]) {
      const process = new Process(command, args, { env: secrets });
      await process.exited;
      expect(process.out + process.err).toMatch(/copse/);
      expect(process.out + process.err).not.toContain("hunter2");
    }
  });
});

describe("import and export", () => {
  it("copy a subtree, in both formats, and keep existing data by default", async () => {
    await run("create", "/from/a/b", "deep", "--parents");
    await run("set", "/from", 'with "quotes" and\nlines');
    const bytes = join(folder, "bytes2");
    writeFileSync(bytes, Buffer.from([0xfe]));
    await run("create", "/from/bin", "--file", bytes);
    const lines = await run("export", "/from");
    expect(JSON.parse(lines.split("\n")[0]!)).toEqual({
      copse: "subtree",
      format: 2,
      salt: expect.any(String),
    });
    expect(lines.split("\n")[1]).toContain(
      '{"path":".","data":"with \\"quotes\\" and\\nlines","acl":[{',
    );
    const array = await run("-o", "json", "export", "/from");
    expect(JSON.parse(array)).toHaveLength(6);
    for (const [to, text] of [
      ["/to/lines", lines],
      ["/to/array", array],
    ] as const) {
      expect((await copseWith(text, hub.url, "import", to)).code).toBe(0);
      expect(await run("export", to)).toBe(lines);
    }
    const conflict = await copseWith(lines, hub.url, "import", "/to/lines");
    expect([conflict.code, conflict.err]).toEqual([4, expect.stringContaining("--conflict")]);
    await run("set", "/to/lines/a/b", "mine");
    expect(
      (await copseWith(lines, hub.url, "import", "/to/lines", "--conflict", "skip")).err,
    ).toContain("left 4 as they were");
    expect(await run("get", "/to/lines/a/b")).toBe("mine\n");
    await copseWith(lines, hub.url, "import", "/to/lines", "--conflict", "overwrite");
    expect(await run("get", "/to/lines/a/b")).toBe("deep\n");
    const bad = await copseWith(
      '{"path":"x"}\nnonsense',
      hub.url,
      "import",
      "/to/bad",
      "--unchecked",
    );
    expect([bad.code, bad.err]).toEqual([2, expect.stringContaining("line 2 is not JSON")]);
    const odd = await copseWith(
      '{"path":"x","data64":"!"}',
      hub.url,
      "import",
      "/to/bad",
      "--unchecked",
    );
    expect([odd.code, odd.err]).toEqual([
      2,
      expect.stringContaining("line 1: data64 is not base64"),
    ]);
  });

  it("prints nothing if a part can't be read, because it would look like a complete file", async () => {
    await run("create", "/partly", "seen");
    await run("create", "/partly/hidden", "a secret");
    await run("setacl", "/partly/hidden", "digest:owner:28CharactersOfSomething=:read,admin");
    expect(await copse(hub.url, "export", "/partly")).toMatchObject({
      out: "",
      err: expect.stringContaining("NO_AUTH"),
    });
    expect(
      await copse(hub.url, "export", "/partly", "--file", join(folder, "partly")),
    ).not.toMatchObject({ code: 0 });
    await run("rm", "-r", "/partly");
  });

  it("to a file that can't be written fails with a message, and leaves no partial file", async () => {
    await run("create", "/kept", "value");
    const missing = join(folder, "missing", "file");
    for (const args of [
      ["export", "/kept", "--file", missing],
      ["-o", "json", "export", "/kept", "--file", missing],
      ["export", "/kept", "--dir", join(command, "below")],
      ["get", "/kept", "--file", missing],
      ["snapshot", "save", missing],
    ]) {
      const { code, err } = await copse(hub.url, ...args);
      expect([args, code, err]).toEqual([args, 1, expect.stringMatching(/^.*\bE[A-Z]+: .*\n$/)]);
    }
    await run("rm", "/kept");
  });

  it("of a real file and of the whole tree, without the system's own znodes", async () => {
    await run("set", "/config/web", "--file", join(root, "apps/examples/config.json"), "--create");
    expect(await run("get", "/config/web")).toBe(
      `${readFileSync(join(root, "apps/examples/config.json"), "utf8")}\n`,
    );
    const all = (await copse(hub.url, "export", "/")).out
      .trim()
      .split("\n")
      .slice(1, -1)
      .map((line) => JSON.parse(line).path);
    expect(all).toContain("config/web");
    expect(all.filter((path) => path.startsWith("copse"))).toEqual([]);
  });
});

describe("lock and elect", () => {
  it("pass the program's arguments as they are", async () => {
    const { out } = await copse(hub.url, "lock", "/l", "--", "echo", "unlock", "--token", "x");
    expect(out).toBe("unlock --token x\n");
  });

  it("run a command under the lock, with the token in its environment, and return its exit code", async () => {
    const { code, out } = await copse(
      hub.url,
      "lock",
      "/locks/cli",
      "--",
      "sh",
      "-c",
      "echo $COPSE_FENCING_TOKEN $COPSE_ZNODE; exit 7",
    );
    expect(code).toBe(7);
    expect(out).toMatch(/^\d+ \/locks\/cli\/lock-0000000000\n$/);
    expect((await copse(hub.url, "elect", "/election/cli", "--", "echo", "led")).out).toBe("led\n");
    expect((await copse(hub.url, "ls", "/locks/cli")).err).toContain("NO_NODE");
  });

  it.each(["lost", "ended"])(
    "also stop what a shell has started, before the lock is free, if they are %s",
    async (how) => {
      const script = "sleep 300 & echo $!; wait; echo late";
      const holding = new Process(process.execPath, [
        ...[command, "--url", hub.url, "lock", "/locks/shell", "--", "sh", "-c", script],
      ]);
      const pid = Number((await holding.printed(/^\d+$/m))[0]);
      // `exited` would also wait for the shell's child, which shares the output.
      const exit = once(holding.child, "exit");
      if (how === "lost") {
        const [{ places }] = JSON.parse(await run("-o", "json", "locks", "/locks/shell"));
        await run("unlock", "/locks/shell", "--token", String(places[0].czxid));
      } else holding.child.kill("SIGTERM");
      await exit;
      const { stdout } = spawnSync("ps", ["-o", "stat=", "-p", String(pid)], { encoding: "utf8" });
      // The system may not have removed it yet.
      expect(stdout).toMatch(/^(Z.*\n)?$/);
    },
  );

  it("end with exit code 5 if a lock without a command is lost", async () => {
    const holder = new Process(process.execPath, [
      command,
      "--url",
      hub.url,
      "lock",
      "/locks/lost",
    ]);
    const [, token] = await holder.printed(/token (\d+)/);
    await run("unlock", "/locks/lost", "--token", token!);
    expect([await holder.exited, holder.err]).toEqual([5, "lost\n"]);
  });

  it("exclude each other, and a wait has a time limit", async () => {
    const holder = new Process(process.execPath, [
      command,
      "--url",
      hub.url,
      "lock",
      "/locks/held",
    ]);
    await holder.printed(/locked: \/locks\/held\/lock-0000000000, token \d+/);
    const waiter = await copse(
      hub.url,
      "lock",
      "/locks/held",
      "--wait",
      "300",
      "--",
      "echo",
      "never",
    );
    expect([waiter.code, waiter.out]).toEqual([4, ""]);
    expect(await run("ls", "/locks/held")).toBe("lock-0000000000\n");
    holder.child.kill("SIGINT");
    expect(await holder.exited).toBe(0);
    expect((await copse(hub.url, "lock", "/locks/held", "--", "echo", "now")).out).toBe("now\n");
  });
});

describe("npm start", () => {
  it("starts again without a build, and prints an address and commands that work", {
    tags: "full",
  }, async () => {
    const port = await freePort();
    const start = new Process(process.execPath, [
      join(root, "scripts/start.js"),
      "--data",
      join(folder, "start"),
      "--listen",
      `127.0.0.1:${port}`,
    ]);
    const [, page] = await start.printed(/Open\s+(http:\S+)/);
    expect(start.out + start.err).not.toContain("building");
    const response = await fetch(page!);
    expect(response.headers.get("content-type")).toContain("text/html");
    const tries = start.out.match(/(?<=^ {4})copse .+/gm) ?? [];
    expect(tries).toHaveLength(3);
    for (const line of tries) {
      const own = `PATH=${join(process.execPath, "..")}; ${/export PATH.*/.exec(start.out)}; ${line}`;
      expect([line, await new Process("sh", ["-c", own]).exited]).toEqual([line, 0]);
    }
    start.child.kill("SIGTERM");
    expect(await start.exited).toBe(0);
  });
});

it("keeps the exit code of a failed check if nobody reads its output", async () => {
  const codes = [["--until", "100", "--wait", "0"], []].map((flags) => {
    const args = [command, "--url", hub.url, "subscribers", "/", ...flags];
    const { child, exited } = new Process(process.execPath, args);
    child.stdout!.destroy();
    return exited;
  });
  expect(await Promise.all(codes)).toEqual([7, 0]);
});

it("refuses an edge whose settings name nobody to follow", async () => {
  const file = join(folder, "edge.json");
  writeFileSync(file, JSON.stringify({ listen: `127.0.0.1:${hub.port}`, data: `${file}.data` }));
  const { code, err } = await copse(hub.url, "edge", "--config", file);
  expect([code, err]).toEqual([2, expect.stringContaining("needs --of")]);
});

it("import --replace takes a file of ephemerals as empty", async () => {
  const line = '{"path":".","ephemeral":true}';
  const words = ["import", "/leased", "--replace", "--unchecked"];
  expect((await copseWith(line, hub.url, ...words)).code).toBe(2);
  expect((await copseWith(line, hub.url, ...words, "--allow-empty")).code).toBe(0);
});

it("import --replace refuses --conflict skip", async () => {
  const words = ["import", "/spared", "--replace", "--unchecked", "--conflict"];
  expect((await copseWith('{"path":".","data":"1"}', hub.url, ...words, "overwrite")).code).toBe(0);
  expect((await copseWith('{"path":".","data":"2"}', hub.url, ...words, "skip")).code).toBe(2);
});

it("create --sequential puts the number after a last slash", async () => {
  expect(await run("create", "/numbers")).toBe("/numbers\n");
  expect(await run("create", "/numbers/", "--sequential")).toBe("/numbers/0000000000\n");
});

it("--file - of get and export is standard output", async () => {
  await run("create", "/dash", "exact");
  for (const name of ["export", "get"]) {
    const words = [command, name, "/dash", "--file", "-", "--url", hub.url];
    const asked = new Process(process.execPath, words, { cwd: folder });
    expect([await asked.exited, asked.out]).toEqual([0, expect.stringContaining("exact")]);
  }
});

it("help serve lists the settings", async () => {
  const asked = new Process(process.execPath, [command, "help", "serve"]);
  expect([await asked.exited, asked.out]).toEqual([0, expect.stringContaining("--listen")]);
});

it("set --create --version 0 writes a default, but not over a change", async () => {
  const seed = ["set", "/seeded", "1", "--create", "--version", "0"];
  expect((await copse(hub.url, ...seed)).code).toBe(0);
  await copse(hub.url, "set", "/seeded", "2");
  expect((await copse(hub.url, ...seed)).code).toBe(4);
});
