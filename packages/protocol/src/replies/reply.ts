/** Bodies of replies, which lack the id and can be sent again. Fields begin with a comma. */
import type { Refusal } from "./error-code.ts";
import { encodeStat } from "./stat.ts";

export function encodeFields(result: object): string {
  let fields = "";
  for (const [name, value] of Object.entries(result) as [string, unknown][]) {
    if (value !== undefined) fields += `,"${name}":${JSON.stringify(value)}`;
  }
  return fields;
}

export function encodeBody(zxid: number, fields: string): string {
  return `,"zxid":${zxid}${fields}`;
}

export function encodeRefused(zxid: number, refusal: Refusal, cluster?: string): string {
  const body = `,"zxid":${zxid},"error":${encodeRefusal(refusal)}`;
  return cluster === undefined ? body : `${body},"cluster":${JSON.stringify(cluster)}`;
}

export function encodeReply(id: number, body: string): string {
  return `{"id":${id}${body}}`;
}

export function encodeObject(fields: string): string {
  return `{${fields.slice(1)}}`;
}

export function encodeRefusal(refusal: Refusal): string {
  let text = `{"code":"${refusal.code}","message":${JSON.stringify(refusal.message)}`;
  if (refusal.path !== undefined) text += `,"path":${JSON.stringify(refusal.path)}`;
  if (refusal.index !== undefined) text += `,"index":${refusal.index}`;
  if (refusal.reason !== undefined) text += `,"reason":"${refusal.reason}"`;
  if (refusal.stat !== undefined) text += `,"stat":${encodeStat(refusal.stat)}`;
  return `${text}}`;
}
