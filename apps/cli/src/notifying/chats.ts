/**
 * The request that each chat needs. Slack and Mattermost read `text`, and Discord `content`.
 *
 * Invariant: a client's text mentions nobody and hides no link. Mattermost and Discord always read
 * Markdown, so they get such text as code, and show it as it is stored.
 */
import { shortened } from "@copse/analysis/shortened";
import type { ChatMessage } from "./messages.ts";

export interface ChatRequest {
  readonly url: string;
  readonly body: string;
  /** Before the next post. */
  readonly pauseMs: number;
}

/** Discord refuses more than 2 000 characters. */
const textUnitsMax = 1_900;
/** Slack may accept faster posts without showing them. Discord answers 429 instead. */
const slackPauseMs = 1_000;

const discordPath = /^\/api(?:\/v\d+)?(\/webhooks\/\d+\/[\w-]+(?:\/slack)?)\/?$/;
const mattermostPath = /\/hooks\/\w+\/?$/;

/** Any URL that isn't Discord's or Mattermost's gets Slack's form. */
export function chatRequestOf(webhook: URL, { lines, fields }: ChatMessage): ChatRequest {
  const url = new URL(webhook);
  const discord = discordPath.exec(url.pathname)?.[1];
  if (discord !== undefined) {
    // Its default version counts Retry-After in milliseconds, and it reports a loss only if asked.
    url.pathname = `/api/v10${discord}`;
    url.searchParams.set("wait", "true");
  }
  const plain = lines.map((line) => line.replace(invisible, " ")).join("\n");
  const content = fitted(plain, (line) => asMarkdown(line, "\\<"));
  const forText = mattermostPath.test(url.pathname) ? forMattermost : forSlack;
  const text = discord === undefined ? fitted(plain, forText) : content;
  const body = { text, mrkdwn: false, content, allowed_mentions: { parse: [] }, ...fields };
  const pauseMs = discord === undefined ? slackPauseMs : 0;
  return { url: url.href, body: JSON.stringify(body), pauseMs };
}

const invisible = /[\p{Cc}\u2028\u2029\u202a-\u202e\u2066-\u2069]/gu;
const entities: Readonly<Record<string, string>> = { "&": "&amp;", "<": "&lt;", ">": "&gt;" };

/** Cuts the text before its markup, which a cut would break. */
function fitted(text: string, markUp: (line: string) => string): string {
  for (let units = textUnitsMax; ; units = Math.floor(units * 0.9)) {
    const marked = shortened(text, units).split("\n").map(markUp).join("\n");
    if (marked.length <= textUnitsMax) return marked;
  }
}

/** Not every chat with Slack's form obeys `mrkdwn`, so a zero-width space breaks mentions. */
function forSlack(line: string): string {
  return line
    .replace(/(?<![A-Za-z\d])@|\](?=[([:])/g, "$&\u200b")
    .replace(/[&<>]/g, (mark) => entities[mark]!);
}

function forMattermost(line: string): string {
  return asMarkdown(line, "&lt;");
}

/** Words and punctuation that are neither Markdown nor an emoticon. */
const prose = /^(?:[\p{L}\p{N}/,.%'“”→…[-]|[:;\]](?= |$)| (?! ))*$/u;
/**
 * These stay outside the code. Mattermost rewrites `<a|b>` even inside it, and the chats disagree
 * on backticks there. A mention or link that code interrupts is none.
 */
const outsideCode = /([`<]|(?<![A-Za-z\d])@|\](?=[([:]))/;

function asMarkdown(line: string, lessThan: string): string {
  if (prose.test(line)) return line;
  const marks: Readonly<Record<string, string>> = { "`": "\\`", "<": lessThan };
  const parts = line.split(outsideCode);
  return parts
    .map((part, at) =>
      at % 2 === 1 ? (marks[part] ?? part) : part.replace(/[^ ].*(?<! )/, "`$&`"),
    )
    .join("");
}
