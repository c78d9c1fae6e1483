/** Random numbers. They come from the client's ports, so that a seed repeats a simulated run. */
import { type ClientPorts, type Copse, hostPorts } from "@copse/client";

/** Returns a function whose results are in [0, 1). */
export function randomOf({ clock }: Copse): () => number {
  return (clock as Partial<ClientPorts>).random ?? hostPorts.random;
}
