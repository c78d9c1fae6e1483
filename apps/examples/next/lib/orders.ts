import { type Copse, connect } from "copse/client";
import { bindToProcess } from "copse/client/process";
import { withLock } from "copse/recipes/lock";

let client: Promise<Copse> | undefined;

async function connectBound(): Promise<Copse> {
  const urls = (process.env.COPSE_URL ?? "ws://127.0.0.1:7181").split(",");
  const copse = await connect(urls, { token: process.env.COPSE_TOKEN });
  await bindToProcess(copse);
  return copse;
}

/** Connects at the first request, so that a build needs no hub. */
function hub(): Promise<Copse> {
  client ??= connectBound().catch((error) => {
    client = undefined;
    throw error;
  });
  return client;
}

export async function countOrders(): Promise<number> {
  return (await (await hub()).exists("/app/orders", { linearizable: true }))?.numChildren ?? 0;
}

export async function placeOrder(): Promise<void> {
  const copse = await hub();
  await withLock(copse, "/locks/stock", async ({ guard }) => {
    await copse.create("/app/orders/order-", "fern", { sequential: true, parents: true, guard });
  });
}
