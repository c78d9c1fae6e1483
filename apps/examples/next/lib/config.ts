import { defineNode } from "copse/client/reader";
import { defineFlags } from "copse/openfeature/values";

export const Shop = defineNode<{ banner: string }>("/config/shop");
export const Flags = defineFlags("/config/flags");
