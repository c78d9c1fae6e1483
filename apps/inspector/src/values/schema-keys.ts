/** A dynamic import of the whole package would put all of it into the page. */
export { schemaFor } from "@copse/tree";
