import { defineNode } from "copse/client/reader";

export const Shop = defineNode<{ banner: string }>("/config/shop");
export const initial = { banner: "Welcome" };
