/**
 * The text form of a subtree, and functions for text files. This module only re-exports them, so
 * that a page can format JSON without loading the parser of subtrees.
 */

export { jsonFaultAt } from "./calls/json-fault.ts";
export { formatJson } from "./calls/json-format.ts";
export { decodeText, placeIn } from "./calls/text-file.ts";
export { formatSubtree, isSalted, parseSubtree, type SubtreeText } from "./subtree-lines.ts";
