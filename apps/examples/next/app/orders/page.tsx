import { refresh } from "next/cache";
import { connection } from "next/server";
import { Suspense } from "react";
import { countOrders, placeOrder } from "../../lib/orders";

async function order() {
  "use server";
  await placeOrder();
  refresh();
}

async function Count() {
  await connection();
  return <p>{`Orders: ${await countOrders()}`}</p>;
}

export default function Page() {
  return (
    <form action={order}>
      <Suspense>
        <Count />
      </Suspense>
      <button type="submit">Order</button>
    </form>
  );
}
