"use client";
import type { HydratedValue } from "copse/client";
import { flagValue } from "copse/openfeature/values";
import { useNode } from "copse/react";
import { Flags, initial, Shop } from "../lib/config";

export function Storefront(props: { user: string; shop: HydratedValue; flags: HydratedValue }) {
  const shop = useNode(Shop, { hydrated: props.shop, initial }).value;
  const flags = useNode(Flags, { hydrated: props.flags }).value;
  const isNew = flagValue(flags, "new-checkout", false, { targetingKey: props.user });
  return (
    <main>
      <h1>{shop.banner}</h1>
      <p>{isNew ? "new checkout" : "old checkout"}</p>
    </main>
  );
}
