/**
 * Service discovery: an instance is listed for as long as its process lives. Callers reach one with
 * `services(copse).discover("prices").fetch("/")`.
 */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { Copse } from "copse/client";
import type { Closable } from "copse/client/process";
import { services } from "copse/recipes/service";

export async function servePrices(copse: Copse, name: string): Promise<Closable> {
  const server = createServer((_request, response) => response.end(`4.20, says ${name}\n`));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const instance = { url: `http://127.0.0.1:${port}`, meta: { name } };
  const self = await services(copse).register("prices", instance);
  // Callers stop sending before the server stops answering.
  return { close: () => self.leave().finally(() => server.close()) };
}
