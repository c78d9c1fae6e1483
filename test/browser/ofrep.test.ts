/** A page with OpenFeature's stock provider for OFREP. */
// @module-tag ci

import { join } from "node:path";
import { connect } from "@copse/client";
import { flagValue } from "@copse/openfeature/values";
import { it, onTestFinished } from "vitest";
import { serveBundledPage } from "../support/bundled-page.ts";
import { expectNoComplaints, launch, openPage } from "../support/chromium.ts";
import { startHub } from "../support/hub.ts";
import { root } from "../support/processes.ts";

it("gets its user's side of a share, and follows a change without polling", async () => {
  const hub = await startHub();
  const copse = await connect(hub.url);
  onTestFinished(() => copse.close().then(hub.destroy));
  const flags = { banner: { share: 50, on: "new", off: "old" } };
  await copse.create("/config/flags", JSON.stringify(flags), { parents: true });
  const site = await serveBundledPage(
    join(root, "test"),
    `import { OFREPWebProvider } from "@openfeature/ofrep-web-provider";
    import { OpenFeature, ProviderEvents } from "@openfeature/web-sdk";
    const client = OpenFeature.getClient();
    const show = () => (document.querySelector("p").textContent = client.getStringValue("banner", "none"));
    for (const event of [ProviderEvents.Ready, ProviderEvents.ConfigurationChanged]) client.addHandler(event, show);
    OpenFeature.setProvider(new OFREPWebProvider({ baseUrl: "http://127.0.0.1:${hub.port}" }), { targetingKey: "ann" });`,
    { body: "<p></p>" },
  );
  const opened = await openPage(await launch(), site.url);
  onTestFinished(() => opened.page.close().then(site.close));
  const shows = (text: string) => opened.page.getByText(text, { exact: true }).waitFor();
  await shows(flagValue(flags, "banner", "none", { targetingKey: "ann" }));
  const from = performance.now();
  await copse.set("/config/flags", '{"banner":"changed"}');
  await shows("changed");
  console.log(`the page has followed after ${Math.round(performance.now() - from)} ms`);
  await copse.delete("/config/flags");
  await shows("none");
  expectNoComplaints(opened);
});
