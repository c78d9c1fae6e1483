/** The file of `--config`. An ignored setting would do harm, so all faults are errors. */

import { existsSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { type GivenSettings, ownershipAdvice, repeatedKeys } from "@copse/server";
import { distance } from "fastest-levenshtein";
import {
  findNodeAtLocation,
  getNodeValue,
  type Node,
  type ParseError,
  parseTree,
  printParseErrorCode,
} from "jsonc-parser";
import { UsageError } from "../exit-code.ts";
import { checkNesting, decodeFile, readLimited } from "../files/text-files.ts";
import { settingOf, settings } from "./settings.ts";

const remarks = ["$schema", "$comment"];
/** A pipe, as of `<(…)`, is empty after its first reading. */
const piped = new Map<string, Buffer>();

/** @throws UsageError with all errors */
export function readConfigFile(file: string): GivenSettings {
  const { text, tree } = parseConfigFile(file);
  const faults: string[] = [];
  const values = new Map<string, unknown>();
  for (const { offset, children = [] } of tree.children ?? []) {
    const name = String(children[0]?.value);
    if (remarks.includes(name)) continue;
    const value = settingOf(name)?.fromFile(getNodeValue(children[1]!));
    const fault = values.has(name) ? "is set twice" : faultOf(name, value);
    values.set(name, value);
    if (fault !== null) faults.push(`${place(file, text, offset)}: ${name}: ${fault}`);
    for (const key of repeatedKeys(children[1]!))
      faults.push(`${place(file, text, key.offset)}: ${name}: ${key.value} is set twice`);
  }
  if (faults.length > 0) throw new UsageError(faults.join("\n"));
  if (values.get("relativeTo") === "file")
    for (const [name, value] of values)
      if (isPath(name) && value !== "") values.set(name, resolve(dirname(file), value as string));
  return Object.fromEntries(values);
}

function isPath(name: string): boolean {
  return /^<(file|dir)>$/.test(settingOf(name)?.value ?? "");
}

export function withPositions(file: string, message: string): string {
  const { text, tree } = parseConfigFile(file);
  return message
    .split("\n")
    .map((fault) => placedFault(file, text, tree, fault))
    .join("\n");
}

function placedFault(file: string, text: string, tree: Node, message: string): string {
  const path = message.split(":", 1)[0]!.replaceAll("`", "").split(".");
  const camelCase = path.map((name) => name.replace(/-([a-z])/g, (_, one) => one.toUpperCase()));
  const found = findNodeAtLocation(tree, camelCase);
  return `${found === undefined ? file : place(file, text, found.parent!.offset)}: ${message}`;
}

interface ConfigText {
  readonly text: string;
  readonly tree: Node;
}

function parseConfigFile(file: string): ConfigText {
  const text = decodeFile(bytesOf(file), file);
  checkNesting(text, file);
  const errors: ParseError[] = [];
  const tree = parseTree(text, errors, { disallowComments: true });
  const [first] = errors;
  if (first !== undefined) {
    const words = printParseErrorCode(first.error)
      .split(/(?=[A-Z])/)
      .join(" ")
      .toLowerCase();
    throw new UsageError(`${place(file, text, first.offset)}: is not JSON: ${words}`);
  }
  if (tree?.type !== "object") throw new UsageError(`${file}: must be an object`);
  return { text, tree };
}

function bytesOf(file: string): Buffer {
  try {
    const bytes = piped.get(file) ?? readLimited(file);
    if (!statSync(file).isFile()) piped.set(file, bytes);
    return bytes;
  } catch (thrown) {
    const error = thrown as NodeJS.ErrnoException;
    if (error.code === undefined) throw new UsageError(`${file} ${error.message}`);
    if (error.code === "EISDIR")
      throw new UsageError(`${file} is a folder: pass a file, such as ${join(file, "copse.json")}`);
    const isVisible = existsSync(file);
    if (error.code !== "EACCES") throw isVisible ? error : new UsageError(`there is no ${file}`);
    const advice = ownershipAdvice(isVisible ? file : dirname(file));
    if (advice !== null) error.message += `. ${advice}`;
    throw isVisible ? error : new UsageError(error.message);
  }
}

function faultOf(name: string, value: unknown): string | null {
  const setting = settingOf(name);
  if (setting === null) return `there is no such setting${meant(name)}`;
  const { wanted, choices } = setting;
  if (value === undefined) return `must be ${wanted}`;
  const isChosen = choices === undefined || choices.includes(value as string);
  return isChosen ? null : `must be one of ${choices.join(", ")}`;
}

function place(file: string, text: string, offset: number): string {
  const before = text.slice(0, offset).split("\n");
  return `${file}:${before.length}:${before.at(-1)!.length + 1}`;
}

function meant(name: string): string {
  const plain = (text: string): string => text.replace(/[^a-z0-9]/gi, "").toLowerCase();
  const wanted = plain(name);
  const [nearest] = settings
    .map(({ name: known }) => ({ known, slips: distance(wanted, plain(known)) }))
    .sort((a, b) => a.slips - b.slips);
  return nearest === undefined || nearest.slips > slipsMax(wanted)
    ? ""
    : `; it is ${nearest.known}`;
}

function slipsMax({ length }: string): number {
  return Math.min(2, Math.floor(length / 3));
}
