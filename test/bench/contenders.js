/**
 * Workers that take one lock and release it at once, each with its own session. Prints the number
 * of hand-overs ten times a second, until it is killed.
 *
 *   node contenders.js PORT,PORT,… COUNT
 */
import { connect } from "copse/client";
import { lock } from "copse/recipes/lock";

const ports = process.argv[2].split(",");
let handOvers = 0;

async function contend(port) {
  const copse = await connect(`ws://127.0.0.1:${port}`);
  for (;;) {
    const held = await lock(copse, "/lock");
    handOvers++;
    await held.close();
  }
}

for (let at = 0; at < Number(process.argv[3]); at++) void contend(ports[at % ports.length]);
setInterval(() => console.log(handOvers), 100);
