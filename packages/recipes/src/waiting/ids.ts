/** Unique names. They come from the client's ports, so that a seed repeats a simulated run. */
import type { ClientPorts, Copse } from "@copse/client";
import { nanoid } from "nanoid";

export function newId({ clock }: Copse, length = 21): string {
  const { id = nanoid } = clock as Partial<ClientPorts>;
  return id(length);
}
