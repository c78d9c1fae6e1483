import { cookies } from "next/headers";
import { Flags, Shop } from "../lib/config";
import { values } from "../lib/hub";
import { Storefront } from "./storefront";

export default async function Page() {
  const user = (await cookies()).get("user")?.value ?? "guest"; // use your own login here
  const [shop, flags] = await Promise.all([values.read(Shop), values.read(Flags)]);
  return <Storefront user={user} shop={shop} flags={flags} />;
}
