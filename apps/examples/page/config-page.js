/**
 * A page that follows a config znode: plain browser code, no framework.
 *
 * It keeps the last good value while the connection is away, and never shows what the server has
 * not committed.
 */
import { defineNode, openReader } from "copse/client/reader";
import { members } from "./hub.js";

const [hub] = members;
const show = (id, text) => {
  document.getElementById(id).textContent = text;
};

if (hub !== "ws://127.0.0.1:7181") {
  const command = document.getElementById("command");
  command.textContent = command.textContent.replace("copse", `copse --url ${hub}`);
}

const reader = openReader(members);
const words = {
  connected: `Live from ${hub}`,
  suspended: "Reconnecting …",
  closed: "Closed",
};
reader.status.subscribe(({ state, reason }) => {
  const waiting = reason ? `Nothing answers at ${hub}. Is npm run demo running?` : "Connecting …";
  show("state", words[state] ?? waiting);
  document.getElementById("more").disabled = state !== "connected";
});

const Web = defineNode("/config/web");
reader
  .store(Web, { initial: { title: "Welcome", theme: "light", limit: 0, banner: "" } })
  .subscribe((config) => {
    document.documentElement.dataset.theme = config.theme;
    show("title", config.title);
    show("banner", config.banner);
    document.getElementById("values").replaceChildren(
      ...Object.entries(config).flatMap(([name, value]) => {
        const [term, description] = [document.createElement("dt"), document.createElement("dd")];
        term.textContent = name;
        description.textContent = JSON.stringify(value);
        return [term, description];
      }),
    );
  });

// A reader can't write, so the first click loads the full client.
let writer;
document.getElementById("more").addEventListener("click", async () => {
  writer ??= import("copse/client").then(({ open }) => open(hub, { sessionTimeoutMs: 10_000 }));
  await (await writer).update(Web, (config) => ({ ...config, limit: config.limit + 1 }));
});
