/** An instance of the service `payments`, as the guide writes it. Its parent can make it fail. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { open } from "copse/client";
import { services } from "copse/recipes/service";

const { hub, tokenFile, port, zone, sessionTimeoutMs } = JSON.parse(process.argv[2]);
let mode = "good";
process.stdin.on("data", (line) => (mode = String(line))).unref();
const server = createServer((request, response) => {
  if (request.method === "POST") console.log(`POST ${request.url}`);
  if (mode !== "hangs") response.writeHead(mode === "good" ? 200 : 503).end(zone);
});
await once(server.listen(port, "127.0.0.1"), "listening");
const auth = () => [{ scheme: "token", credential: readFileSync(tokenFile, "utf8").trim() }];
const copse = open(hub, { auth, sessionTimeoutMs, allowClusterChange: true });
const self = await services(copse).register("payments", { url: `http://127.0.0.1:${port}`, zone });
process.once("SIGTERM", async () => {
  await self.leave();
  server.close();
  await copse.close();
});
console.log("registered");
