/**
 * A folder of files as a subtree: each file is a znode, and so is each folder.
 *
 * The `endings` are not part of a znode's name. A file that has only an ending, like `.env`, has
 * the data of its folder. Other dot files are ignored.
 */
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { extname, join } from "node:path";
import { parseEnv } from "node:util";
import type { CarriedZnode } from "@copse/client/subtree";
import { decodeText, formatJson, placeIn } from "@copse/client/subtree-text";
import { UsageError } from "./exit-code.ts";
import { decodeFile, jsonIn } from "./text-files.ts";

type FileData = CarriedZnode["data"];

const endings: ReadonlySet<string> = new Set([".json", ".yaml", ".yml", ".env", ".txt", ".bin"]);
/** Not every file system accepts these characters. */
const escaped = /[%\\:*?"<>|]|^\./g;
const codes = /%(25|5C|3A|2A|3F|22|3C|3E|7C|2E)/g;

/** `data` is undefined if no file specifies it. */
export type FolderZnodes = Map<
  string,
  { readonly file: string; readonly data: FileData | undefined }
>;

/** @throws UsageError with the file and place */
export async function readFolder(folder: string): Promise<FolderZnodes> {
  const found: FolderZnodes = new Map();
  const read = async (path: string, at: string): Promise<void> => {
    if (!found.has(path)) found.set(path, { file: at, data: undefined });
    for (const name of listFolder(at)) {
      const file = join(at, name);
      const [stem, ending] = partsOf(name);
      if (name.startsWith(".") && ending === "") continue;
      const below = stem === "" ? path : path === "." ? nameOf(stem) : `${path}/${nameOf(stem)}`;
      if (statSync(file).isDirectory()) {
        await read(path === "." ? nameOf(name) : `${path}/${nameOf(name)}`, file);
        continue;
      }
      const other = found.get(below);
      if (other?.data !== undefined)
        throw new UsageError(`${other.file} and ${file} are the same znode: remove one`);
      found.set(below, { file, data: await dataOf(file, ending) });
    }
  };
  await read(".", folder);
  return found;
}

export function writeFolder(folder: string, znodes: readonly CarriedZnode[]): void {
  const parents = new Set(znodes.map(({ path }) => path.replace(/\/?[^/]*$/, "")));
  for (const { path, data } of znodes) {
    const names = path === "." ? [] : path.split("/").map(fileNameOf);
    const place = join(folder, ...names);
    removeFormer(file(place, names));
    if (data === null) {
      mkdirSync(place, { recursive: true });
      // Git keeps no empty folder.
      if (!parents.has(path)) writeFileSync(join(place, ".gitkeep"), "");
      continue;
    }
    mkdirSync(names.length === 0 ? folder : join(place, ".."), { recursive: true });
    if (typeof data !== "string") writeFileSync(`${file(place, names)}.bin`, data ?? "");
    else writeFileSync(`${file(place, names)}${isDocument(data) ? ".json" : ".txt"}`, `${data}\n`);
  }
}

/** An earlier export may have used another ending for this znode. */
function removeFormer(place: string): void {
  for (const ending of [".json", ".txt", ".bin"])
    if (statSync(place + ending, { throwIfNoEntry: false })?.isFile()) rmSync(place + ending);
}

export function isSameText(one: FileData | undefined, other: FileData | undefined): boolean {
  if (one === other) return true;
  if (typeof one !== "string" || typeof other !== "string") return false;
  if (!isDocument(one) || !isDocument(other)) return false;
  return formatJson(one, 0) === formatJson(other, 0);
}

/** The top has no name: its file begins with the ending. */
function file(place: string, names: readonly string[]): string {
  return names.length === 0 ? `${place}/` : place;
}

function isDocument(text: string): boolean {
  if (!/^\s*[[{]/.test(text)) return false;
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

function listFolder(folder: string): string[] {
  try {
    return readdirSync(folder).sort();
  } catch {
    throw new UsageError(`${folder} is not a folder that can be read`);
  }
}

function partsOf(name: string): readonly [stem: string, ending: string] {
  const ending = endings.has(name) ? name : extname(name);
  return endings.has(ending) ? [name.slice(0, -ending.length), ending] : [name, ""];
}

function fileNameOf(name: string): string {
  return name.replace(escaped, (letter) => `%${letter.charCodeAt(0).toString(16).toUpperCase()}`);
}

function nameOf(fileName: string): string {
  return fileName.replace(codes, (code) => decodeURIComponent(code));
}

async function dataOf(file: string, ending: string): Promise<FileData> {
  const bytes = readFileSync(file);
  if (ending === ".bin") return bytes;
  if (ending === "") {
    try {
      return withoutEnd(decodeText(bytes));
    } catch {
      return bytes;
    }
  }
  const text = decodeFile(bytes, file);
  if (ending === ".yaml" || ending === ".yml") return yamlIn(text, file);
  if (ending === ".env") return JSON.stringify(parseEnv(text));
  if (ending === ".json") jsonIn(text, file);
  return withoutEnd(text);
}

/** Editors append a final newline. */
function withoutEnd(text: string): string {
  return text.replace(/\r?\n$/, "");
}

async function yamlIn(text: string, file: string): Promise<string> {
  const { parseDocument } = await import("yaml");
  const document = parseDocument(text, { prettyErrors: false, intAsBigInt: true });
  const [fault] = document.errors;
  if (fault !== undefined)
    throw new UsageError(`${file} is not YAML: ${placeIn(text, fault.pos[0])}: ${fault.message}`);
  const marked = JSON.stringify(document.toJS(), (_, value: unknown) =>
    typeof value === "bigint" ? `\0${value}` : value,
  );
  return marked.replace(/"\\u0000(-?\d+)"/g, "$1");
}
