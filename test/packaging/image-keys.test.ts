/** The image's Node and its settings for OpenSSL accept the keys that earlier images accepted. */
// @module-tag full

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { otherNode } from "../support/conda.ts";
import { temporaryFolder } from "../support/hub.ts";
import { mayUse, run } from "../support/machine.ts";
import { command, freePort, killAll, Process, root } from "../support/processes.ts";

afterAll(killAll);

it("a hub with an RSA key of 1024 bits starts, unless the operator raises the level", async () => {
  const image = readFileSync(join(root, "apps/operations/container/Containerfile"), "utf8");
  const node = otherNode(Number(/node:(\d+)/.exec(image)![1]));
  if (node === null || !mayUse("a short key", ["openssl", "openssl"])) return;
  const [, settings = ""] = /^COPY (\S+) (\S+)\nENV OPENSSL_CONF=\2$/m.exec(image) ?? [];
  const folder = temporaryFolder("short-key");
  const [key, certificate] = [join(folder, "key.pem"), join(folder, "certificate.pem")];
  const request = "req -x509 -newkey rsa:1024 -nodes -subj /CN=localhost".split(" ");
  run("openssl", ...request, "-keyout", key, "-out", certificate);
  const flags = ["--data", join(folder, "data"), "--listen", `127.0.0.1:${await freePort()}`];
  const serve = (OPENSSL_CONF: string): Process =>
    new Process(
      join(node, "bin/node"),
      [command, "serve", ...flags, "--tls-cert", certificate, "--tls-key", key],
      { env: { ...process.env, OPENSSL_CONF } },
    );
  const strict = serve("/dev/null");
  expect([await strict.exited, strict.err]).toEqual([2, expect.stringContaining("key too small")]);
  await serve(join(root, settings)).printed(/copse serves wss:/);
});
