import { countOrders, placeOrder } from "../../../lib/orders";

export async function POST() {
  await placeOrder();
  return Response.json({ orders: await countOrders() });
}
