/** The guide's code in built apps of Nuxt 4 and SvelteKit 3, each with twelve visitors. */
// @module-tag full

import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type Copse, connect } from "copse/client";
import { subscribers } from "copse/client/subscribers";
import { type RolloutOptions, rollout } from "copse/recipes/rollout";
import type { Page } from "playwright";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { expectNoComplaints, launch, openPage } from "../support/chromium.ts";
import { type Hub, startHub, temporaryFolder } from "../support/hub.ts";
import { installPacks, packInto } from "../support/packs.ts";
import { freePort, killAll, Process, root } from "../support/processes.ts";
import { userEnv } from "../support/user-project.ts";

const packs = process.env["COPSE_PACKS"] ?? temporaryFolder("packs");
const path = "/config/shop";
let app = "";

function save(file: string, text: string): void {
  mkdirSync(dirname(join(app, file)), { recursive: true });
  writeFileSync(join(app, file), text);
}

function edit(file: string, from: string | RegExp, to: string): void {
  const text = readFileSync(join(app, file), "utf8");
  expect(text).toMatch(from);
  save(file, text.replace(from, to));
}

const failingClick = 'function order() { throw new Error("409"); }\n</script>';

/** Each app gets a button that fails, and a heading that throws unless the banner is a string. */
const nuxt = {
  example: "nuxt",
  packages: ["nuxt@4", "@pinia/nuxt@0.11", "pinia@3"],
  build: "nuxt",
  server: ".output/server/index.mjs",
  reason: /TypeError/,
  prepare: (): void => {
    cpSync(join(root, "apps/docs/snippets/vue.ts"), join(app, "app/composables/store.ts"));
    edit("nuxt.config.ts", "runtimeConfig", 'nitro: { prerender: { routes: ["/built"] } }, $&');
    // The heading shows only while a Pinia store agrees, which a route's middleware has created.
    edit("nuxt.config.ts", "runtimeConfig", 'modules: ["@pinia/nuxt"], $&');
    save(
      "app/stores/shop.ts",
      `export const useShop = defineStore("shop", () => ({ shop: useStore(useNuxtApp().$shop) }));`,
    );
    save(
      "app/middleware/shop.global.ts",
      "export default defineNuxtRouteMiddleware(() => void useShop());",
    );
    edit("app/app.vue", "</script>", "const shared = useShop();\n$&");
    edit("app/app.vue", "<h1>", '<h1 v-if="shared.shop.banner === shop.banner">');
    edit("app/app.vue", "</script>", failingClick);
    edit("app/app.vue", " }}</h1>", '.trim() }}</h1><button @click="order">Order</button>');
  },
};
const svelteKit = {
  example: "sveltekit",
  packages: ["@sveltejs/kit@3", "@sveltejs/adapter-node@6"],
  build: "vite",
  server: "build/index.js",
  reason: /TypeError|left or stopped reading/,
  prepare: (): void => {
    save(
      "vite.config.js",
      `import adapter from "@sveltejs/adapter-node";
      import { sveltekit } from "@sveltejs/kit/vite";
      export default { plugins: [sveltekit({ adapter: adapter() })] };`,
    );
    const head = '<!doctype html><head><link rel="icon" href="data:,">%sveltekit.head%</head>';
    save("src/app.html", `${head}<body><div>%sveltekit.body%</div></body>`);
    const page = "src/routes/+page.svelte";
    edit(page, "</script>", failingClick);
    edit(page, "}</h1>", ".trim()}</h1><button onclick={order}>Order</button>");
  },
};
const silentSvelteKit = {
  ...svelteKit,
  reason: /^2 pages left or stopped reading/,
  prepare: (): void => {
    svelteKit.prepare();
    rmSync(join(app, "src/hooks.client.ts"));
  },
};

beforeAll(() => {
  if (process.env["COPSE_PACKS"] === undefined) packInto(packs);
});
afterAll(killAll);

describe.each([
  ["Nuxt", nuxt],
  ["SvelteKit", svelteKit],
  ["SvelteKit without its error hook", silentSvelteKit],
])("%s", (_, framework) => {
  let [hub, copse, server, site] = [] as unknown as [Hub, Copse, Process, string];

  beforeAll(async () => {
    hub = await startHub();
    copse = await connect(hub.url);
    await copse.create(path, '{"banner":"first"}', { parents: true });
    app = temporaryFolder(framework.example);
    installPacks(app, packs, framework.packages);
    cpSync(join(root, "apps/examples", framework.example), app, { recursive: true });
    framework.prepare();
    const address = { HOST: "127.0.0.1", PORT: `${await freePort()}` };
    const own = { COPSE_URL: hub.url, NUXT_TELEMETRY_DISABLED: "1", TEST: undefined };
    const env = { ...userEnv, ...address, ...own };
    const start = (...args: string[]) => new Process(process.execPath, args, { cwd: app, env });
    const built = start(`node_modules/.bin/${framework.build}`, "build");
    expect(await built.exited, built.out + built.err).toBe(0);
    server = start(framework.server);
    await server.printed(/Listening/);
    site = `http://127.0.0.1:${address.PORT}/`;
    return () => copse.close().then(hub.destroy);
  }, 600_000);

  it("renders 300 times with one connection", async () => {
    const html = async (): Promise<string> => (await fetch(site)).text();
    await expect.poll(html).toContain("first</h1>");
    for (let count = 0; count < 300; count++) expect(await html()).toContain("first</h1>");
    expect(hub.member.figures).toMatchObject({ connections: 2, subscriptions: 1 });
  });

  it("ignores unrelated errors, and a bad canary breaks only the first group", async () => {
    const pages: Page[] = [];
    while (pages.length < 12) {
      const opened = await openPage(await launch(), site);
      onTestFinished(() => opened.page.close());
      pages.push(opened.page);
      await expect.poll(() => hub.member.figures.subscriptions).toBe(1 + 2 * pages.length);
      expectNoComplaints(opened);
    }
    const each = <T>(act: (page: Page) => Promise<T>) => Promise.all(pages.map(act));
    const click = () => each((page) => page.getByRole("button").dispatchEvent("click"));
    const tryOut = (data: string, options?: RolloutOptions) =>
      rollout(copse, [{ path, data }], { steps: [1], holdMs: 8_000, ...options });
    await copse.set(path, '{"banner":"off"}');
    await each((page) => page.getByText("off").waitFor());
    await Promise.all([each((page) => page.waitForEvent("pageerror")), click()]);
    await expect.poll(() => subscribers(copse, path)).toMatchObject({ current: 13, rejected: 0 });
    expect(await each((page) => page.textContent("h1"))).toEqual(Array(12).fill("off"));

    expect(await tryOut('{"banner":"good"}', { onStep: click })).toMatchObject({
      outcome: "promoted",
      reasons: [{ reason: "Error: 409" }],
    });
    await each((page) => page.getByText("good").waitFor());
    const headings = await each((page) => page.locator("h1").elementHandle());
    expect(await tryOut('{"banner":7}')).toMatchObject({
      outcome: "withdrawn",
      reason: expect.stringMatching(framework.reason),
    });
    const kept = await Promise.all(headings.map((one) => one!.isVisible()));
    expect(kept.filter((isKept) => !isKept)).toHaveLength(2);
  });

  it("exits after SIGTERM", async () => {
    server.child.kill("SIGTERM");
    expect(await server.exited).toBe(0);
  });
});
