/** The files that a release has stored beside an app keep their meaning. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { connect, open } from "@copse/client";
import { fileCache } from "@copse/client/file-cache";
import { startHub } from "@copse/hub";
import { services } from "@copse/recipes/service";
import { describe, expect, it, onTestFinished } from "vitest";
import "../support/fresh-build.ts";
import { temporaryFolder } from "../support/hub.ts";
import { command } from "../support/processes.ts";
import { type AppSamples, appSamplesOf } from "./record/app-files.ts";
import { recorded, records, releases, restoreFiles } from "./record/records.ts";

const name = "app.json.gz";

describe.each(releases().filter((commit) => existsSync(join(records, commit, name))))(
  "of %s",
  (commit) => {
    const { url, files } = JSON.parse(recorded(commit, name)) as AppSamples;
    const top = temporaryFolder("released-app");
    restoreFiles(top, files);

    it("applied.json keeps an unchanged file from overwriting a change by hand", {
      tags: "ci",
    }, async () => {
      const hub = await startHub({ data: join(top, "data"), apply: join(top, "config") });
      onTestFinished(() => hub.close());
      const copse = await connect(hub.url);
      onTestFinished(() => copse.close());
      expect((await copse.get("/config/title")).data).toBe("by hand");
    });

    it("the file cache serves a store and a caller before any hub has answered", async () => {
      const copse = open(url, { readOnly: true });
      onTestFinished(() => copse.close());
      const cache = fileCache(join(top, "cache"), { user: "ann" });
      expect(copse.store("/config/title", { cache }).get()).toBe("by hand");
      const payments = services(copse).discover("payments", { cache });
      expect(await payments.call((instance) => instance.url)).toBe("http://127.0.0.1:9");
    });
  },
);

it("the next record has a file cache, and the values of a deploy", { tags: "ci" }, async () => {
  const { files } = await appSamplesOf(command);
  expect(Object.keys(files).filter((file) => file.startsWith("cache"))).toHaveLength(2);
  const deployed = Object.keys(files).find((file) => /^hub.*applied\.json$/.test(file))!;
  expect(JSON.parse(atob(files[deployed]!)).values).toEqual([["title", btoa("from the file")]]);
});
