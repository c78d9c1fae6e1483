/** Long names are cut in the middle, because they often differ only in their sequence number. */

import { jobGroupIn, jobKeyIn, jobSuffixIn } from "@copse/protocol/layouts";
import { html, nothing, type TemplateResult } from "lit";
import type { Model } from "../model/model.ts";
import { sessionHash, type TabName, znodeHash } from "../model/route.ts";

const wholeCharactersMax = 20;
const tailCharacters = 11;
/** In a narrow tree, a name of medium length is cut too, and has less room for its end. */
const shortCharactersMax = 12;
const mediumTailCharacters = 4;

/** Joiners are left alone, because emoji and some scripts need them. */
const invisible = /(?![ \u200c]|\u200d)[\p{Z}\p{Cc}\p{Cf}]/gu;

/** Shows invisible characters, and spaces that aren't alone between two words. */
export function spelledOut(path: string): string {
  return path
    .replace(/ +/g, (spaces: string, at: number) => {
      const isInside = [path[at - 1], path[at + 1]].every((beside = "/") => !"/ ".includes(beside));
      return isInside ? spaces : "␣".repeat(spaces.length);
    })
    .replace(invisible, (letter) => `\\u{${letter.codePointAt(0)!.toString(16)}}`);
}

export function cut(given: string): TemplateResult {
  const name = spelledOut(given);
  const characters = [...name];
  if (characters.length <= shortCharactersMax)
    return html`<span class="cut"><span>${name}</span></span>`;
  const kept = characters.length > wholeCharactersMax ? tailCharacters : mediumTailCharacters;
  const tail = characters.splice(-kept).join("");
  return html`<span class="cut" title=${name}><span>${characters.join("")}</span><span>${tail}</span></span>`;
}

/** The label keeps the two halves of a long name one word. */
export function znodeLink(
  path: string,
  name: string = withJobsDecoded(path),
  tab: TabName = "data",
): TemplateResult {
  const isLong = name.length > wholeCharactersMax;
  return html`<a class="path" href=${znodeHash(path, tab)} aria-label=${isLong ? name : nothing}>${isLong ? cut(name) : spelledOut(name)}</a>`;
}

/** A job's name with its key as the program has written it, and without its group. */
export function jobNameOf(name: string): string {
  const [key, bare] = [jobKeyIn(name), name.slice(0, name.length - jobSuffixIn(name).length)];
  return key === undefined ? bare : `${bare}@${key}`;
}

/** Shows the key and the group of a job in this path or name as the program has written them. */
export function withJobsDecoded(path: string): string {
  return path.replace(/job-\d{10}@[^/]+/g, (name) => {
    const group = jobGroupIn(name);
    return jobNameOf(name) + (group === undefined ? "" : ` (${group})`);
  });
}

/** Only admins can open a session. */
export function sessionLink({ clients, standing }: Model, id: string): TemplateResult {
  return html`<a href=${standing?.isAdmin ? sessionHash(id) : nothing} title=${id}>${clients.of(id)}</a>`;
}
