/**
 * The log as lines for people. It is made from the JSON, so both formats have the same events,
 * except for notes on unused features. Fields can come from clients, so every line is `printable`.
 */
import { levels } from "pino";
import { printable } from "../terminal/terminal.ts";

interface LoggedEvent {
  readonly level: number;
  readonly time: number;
  readonly msg?: string;
  readonly member?: string;
  readonly err?: { readonly stack?: string };
  readonly [field: string]: unknown;
}

/** Every start logs these notes, even if nobody uses uWebSockets.js or passwords over HTTP. */
const unusedFeatures: readonly unknown[] = ["ws-transport", "password-hosts"];

/** These fields repeat the message, or are for searching the logs of many members. */
const searchFields = ["event", "cluster", "term"];
/** The line "serving" has these details of the recovery. Damage gets a warning of its own. */
const recoveryFields = ["snapshot", "tornBytes", "damaged", "entries"];

/** @param isVerbose keeps the notes on unused features, and all fields */
export function logText(json: string, isVerbose: boolean): string {
  const { level, time, msg = "", member, err, ...fields } = JSON.parse(json) as LoggedEvent;
  if (!isVerbose && unusedFeatures.includes(fields["event"])) return "";
  const hidden =
    fields["event"] === "serving" ? [...searchFields, ...recoveryFields] : searchFields;
  const details = Object.entries(fields)
    .filter(([name]) => isVerbose || !hidden.includes(name))
    .map(([name, value]) => ` ${name}=${JSON.stringify(value).replace(/^"([\w./:-]+)"$/, "$1")}`);
  const clock = new Date(time).toTimeString().slice(0, 8);
  const source = member === undefined ? "" : `[${member}] `;
  const line = `${clock} ${levels.labels[level]?.padEnd(5)} ${source}${msg}`;
  const stack = err === undefined ? [] : (err?.stack ?? JSON.stringify(err)).split("\n");
  return [`${line} ${details.join("")}`.trimEnd(), ...stack.map((frame) => `  ${frame}`)]
    .map((one) => `${printable(one)}\n`)
    .join("");
}
