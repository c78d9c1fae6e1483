/** The first rules, roots and histories of a new hub (SPEC.md, A18). */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { expect, test } from "vitest";
import { startHub, temporaryFolder } from "../support/hub.ts";

const allow = (...perms: string[]) => [{ perms, scheme: "world", id: "anyone" }];

function rulesFile(rules: readonly object[]): string {
  const file = join(temporaryFolder("rules"), "rules.json");
  writeFileSync(file, JSON.stringify({ version: 1, otherwise: "allow", rules }));
  return file;
}

test("[A18] a new hub gets them once; what an admin removes does not come back", async () => {
  const all = allow("read", "create", "delete");
  const firstRules = rulesFile([
    { path: "/config/**", allow: all },
    { path: "/a/b/{user}/c", allow: all },
    { path: "/gates/deploy", allow: all },
    { path: "/read/**", allow: allow("read") },
    { path: "/*/x", allow: all },
  ]);
  const settings = { firstRules, firstHistory: ["/config"] };
  const hub = await startHub(settings);
  const copse = await connect(hub.url);
  const namesAt = async (path: string) => (await copse.children(path)).children;
  expect(await Promise.all(["/", "/a", "/gates", "/copse/history"].map(namesAt))).toEqual([
    ["a", "config", "copse", "gates"],
    ["b"],
    [],
    ["config"],
  ]);
  for (const path of ["/copse/rules", "/copse/history/config", "/a", "/config", "/gates"])
    await copse.delete(path, { recursive: true });
  await copse.close();
  await hub.stop();

  const again = await startHub({ ...settings, dataDirectory: hub.data });
  const later = await connect(again.url);
  expect((await later.children("/")).children).toEqual(["copse"]);
  expect(await later.exists("/copse/rules")).toBeNull();
  await later.close();
  await again.destroy();
});

test("[A18] an empty hub takes first rules that are added at its second start", async () => {
  const hub = await startHub({ firstRules: null, firstHistory: ["/config"] });
  await hub.stop();
  const firstRules = rulesFile([{ path: "/config/**", allow: allow("read", "create") }]);
  const again = await startHub({ firstRules, firstHistory: ["/config"], dataDirectory: hub.data });
  const copse = await connect(again.url);
  expect(await copse.exists("/copse/rules")).not.toBeNull();
  expect(await copse.exists("/config")).not.toBeNull();
  await copse.close();
  await again.destroy();
});

test("[A18] rules that the hub would refuse keep it from starting", async () => {
  const firstRules = rulesFile([{ path: "config", allow: allow("read") }]);
  await expect(startHub({ firstRules })).rejects.toThrow(/first-rules: .*rules\[0\]\.path/);
});
