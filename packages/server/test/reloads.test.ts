/** Files that change, or are to be read again, while a server starts or stops. */
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { hashPassword } from "@copse/server";
import { expect, it, vi } from "vitest";
import { openIdentityFile, startHub, temporaryFolder } from "../../../test/support/hub.ts";
import { RawClient } from "../../../test/support/raw-client.ts";
import { AuditLog } from "../src/audit-log.ts";

const folder = temporaryFolder("reloads");

it("a server uses files that changed after its configuration was read", {
  tags: "ci",
}, async () => {
  const [before, now] = [await hashPassword("before"), await hashPassword("now")];
  const file = join(folder, "super");
  writeFileSync(file, now);
  const superFiles = { files: [file], read: () => readFileSync(file, "utf8") };
  const hub = await startHub({
    ...{ superHash: before, superFiles },
    identityFile: openIdentityFile(),
  });
  const auth = [{ scheme: "super", credential: "now" }];
  const client = await RawClient.connect(hub.url, { auth });
  expect(client.session["error"]).toBeUndefined();
  await hub.destroy();
});

it("a closed audit log is not opened again, because its descriptor may be another file's", async () => {
  const file = join(folder, "audit");
  const audit = new AuditLog(file, "1", () => {});
  await audit.close();
  rmSync(file);
  audit.reopen();
  expect(existsSync(file)).toBe(false);
});

it("a closed audit log writes nothing to its old descriptor", async () => {
  const [first, second] = [join(folder, "first"), join(folder, "second")];
  const record = { op: "create" } as Parameters<AuditLog["write"]>[0];
  const audit = new AuditLog(first, "1", () => {});
  audit.write(record);
  await audit.close();
  expect((await stat(first)).size).toBeGreaterThan(0);
  const next = new AuditLog(second, "2", () => {});
  vi.useFakeTimers();
  audit.write(record);
  vi.runAllTimers();
  vi.useRealTimers();
  next.write(record);
  await next.close();
  expect(readFileSync(second, "utf8")).not.toContain('"member":"1"');
  expect(audit.dropped).toBe(0);
});
