/**
 * Serves the demo's pages, and runs the actions of their buttons.
 *
 * Invariant: only the demo's own page can act. The port is on loopback, another site has another
 * Origin, a name that was rebound to loopback has another Host, and no site may frame the page.
 */
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join } from "node:path";

const types = new Map([
  [".html", "text/html"],
  [".js", "text/javascript"],
  [".css", "text/css"],
]);

/**
 * @param {string} folder the built pages
 * @param {number} port
 * @param {readonly string[]} urls of the members
 * @param {readonly ReadonlyMap<string, () => Promise<string>>[]} groups of actions, each of which
 * returns what has happened. A group runs one action at a time.
 * @param {object} stopped what the workers have reported, for `/stopped.json`
 */
export async function serveSite(folder, port, urls, groups, stopped) {
  const files = new Map(
    readdirSync(folder, { recursive: true, encoding: "utf8" })
      .filter((name) => types.has(extname(name)))
      .map((name) => [
        `/${name.replaceAll("\\", "/")}`,
        readFileSync(join(folder, name), "utf8").replace("<html ", `<html data-members="${urls}" `),
      ]),
  );
  const acting = new Set();

  /**
   * @param {import("node:http").IncomingMessage} request
   * @returns {Promise<[status: number, body: string, type?: string | undefined]>}
   */
  async function answer({ method, url = "", headers: { host, origin } }) {
    if (host !== `127.0.0.1:${port}` && host !== `localhost:${port}`) return [403, "Unknown host."];
    const path = url.replace(/\?.*/, "").replace(/^\/$/, "/index.html");
    const file = files.get(path);
    if (file !== undefined) return [200, file, types.get(extname(path))];
    if (path === "/stopped.json") return [200, JSON.stringify(stopped), "application/json"];
    const name = path.replace("/actions/", "");
    const group = groups.find((actions) => actions.has(name));
    const action = group?.get(name);
    if (action === undefined) return [404, "Not found."];
    if (method !== "POST" || origin !== `http://${host}`)
      return [403, "Only the demo's own page may do that."];
    if (acting.has(group)) return [409, "Another action is still running."];
    acting.add(group);
    try {
      return [200, await action()];
    } catch (error) {
      return [500, `That failed: ${error instanceof Error ? error.message : error}.`];
    } finally {
      acting.delete(group);
    }
  }

  const server = createServer(async (request, response) => {
    const [status, body, type = "text/plain"] = await answer(request);
    response.writeHead(status, {
      "Content-Type": `${type}; charset=utf-8`,
      "X-Frame-Options": "DENY",
    });
    response.end(body);
  });
  await once(server.listen(port, "127.0.0.1"), "listening");
}
