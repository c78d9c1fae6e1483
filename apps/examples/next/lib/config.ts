/** The znodes of this app, for the server and the browser. */
import { defineNode } from "copse/client";
import { defineFlags } from "copse/openfeature/values";

export const Shop = defineNode<{ banner: string }>("/config/shop");
export const initial = { banner: "Welcome" };
export const Flags = defineFlags("/config/flags");
