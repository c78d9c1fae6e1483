/** Joins parts that are JSON already. */
import type { Piece } from "./long-text.ts";

export function jsonArray(items: readonly (Piece | number)[]): string {
  return `[${items.join(",")}]`;
}

/**
 * @param members are encoded by `JSON.stringify`; the values of `texts` are JSON already.
 * @example jsonObject({ n: 1 }, { frame: "[2]" }) // {"n":1,"frame":[2]}
 */
export function jsonObject(members: object, texts: Readonly<Record<string, string>>): string {
  let text = JSON.stringify(members).slice(0, -1);
  for (const name in texts) text += `${text === "{" ? "" : ","}"${name}":${texts[name]}`;
  return `${text}}`;
}

export function jsonOfTexts(texts: Readonly<Record<string, string | number | boolean>>): string {
  let text = "";
  for (const name in texts) text += `${text === "" ? '"' : ',"'}${name}":${texts[name]}`;
  return `{${text}}`;
}
