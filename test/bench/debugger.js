/** The debugger of a hub that the benchmark has started. */
import { once } from "node:events";
import { WebSocket } from "ws";

const portOf = (member) => 9_228 + member;
/** Flags of Node, because a hub normally opens no debugger. */
export const inspectable = (member) => [
  `--inspect=127.0.0.1:${portOf(member)}`,
  "--inspect-publish-uid=http",
];

export async function openDebugger(member = 1) {
  const socket = new WebSocket(await address(portOf(member)));
  await once(socket, "open");
  let id = 0;
  const ask = (method, params = {}) =>
    new Promise((resolve, reject) => {
      const asked = ++id;
      const receive = (text) => {
        const reply = JSON.parse(String(text));
        if (reply.id !== asked) return;
        socket.off("message", receive);
        if (reply.error === undefined) resolve(reply.result);
        else reject(new Error(`${method}: ${reply.error.message}`));
      };
      socket.on("message", receive).send(JSON.stringify({ id, method, params }));
    });
  return { ask, close: () => socket.close() };
}

async function address(port) {
  for (;;) {
    const list = await fetch(`http://127.0.0.1:${port}/json`).catch(() => null);
    if (list !== null) return (await list.json())[0].webSocketDebuggerUrl;
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}
