/** The questions of `copse init` in a terminal. A flag answers each of them. */
import { createInterface } from "node:readline/promises";
import { UsageError } from "../exit-code.ts";
import { note } from "../terminal/terminal.ts";
import { addressOf, advertisedOf, type InitAnswers } from "./hub-plan.ts";

type Prompt = (text: string) => Promise<string>;

/** @throws UsageError if the input ends */
export async function withAnswers(flags: InitAnswers): Promise<InitAnswers> {
  if (!process.stdin.isTTY) return flags;
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  const lines = terminal[Symbol.asyncIterator]();
  const ask: Prompt = async (text) => {
    terminal.setPrompt(`${text} `);
    terminal.prompt();
    const line = await lines.next();
    if (line.done === true) throw new UsageError("no answer, so nothing was written");
    return line.value.trim();
  };
  try {
    const advertise = flags.advertise ?? (await askAddress(ask));
    if (advertise === undefined || advertisedOf(advertise).protocol === "ws:")
      return { ...flags, advertise };
    const tls = (flags.proxy ?? flags.tlsCert) === undefined ? await askTls(ask) : {};
    const origin = flags.origin ?? [
      await ask("Which sites have pages that connect, such as https://shop.example.com? [none]"),
    ];
    return { ...flags, advertise, ...tls, origin };
  } finally {
    terminal.close();
  }
}

async function askAddress(ask: Prompt): Promise<string | undefined> {
  for (;;) {
    const answer = await ask(
      "Where will clients reach the hub, such as wss://copse.example.com? [only on this machine]",
    );
    try {
      return answer === "" ? undefined : addressOf(advertisedOf(answer));
    } catch (error) {
      note((error as UsageError).message.replace("--advertise: ", ""));
    }
  }
}

async function askTls(ask: Prompt): Promise<InitAnswers> {
  for (;;) {
    const answer = await ask(
      "Where does TLS end: nginx, caddy, or a certificate in copse? [nginx]",
    );
    const word = answer.toLowerCase() || "nginx";
    if (word === "nginx" || word === "caddy") return { proxy: word };
    if (/cert|copse/.test(word))
      return {
        tlsCert: await ask("The certificate's file:"),
        tlsKey: await ask("The file of its key:"),
      };
    note("Type nginx, caddy or certificate.");
  }
}
