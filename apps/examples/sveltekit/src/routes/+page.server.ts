import { liveValues } from "copse/client/server";
import { initial, Shop } from "../lib/config";

export async function load() {
  const url = process.env.COPSE_URL ?? "ws://127.0.0.1:7181";
  const values = liveValues(url);
  return { url, shop: await values.read(Shop, { initial }) };
}
