/** One random request to `/v1/znodes` or to OFREP, over a socket of its own. */
import { connect } from "node:net";
import type { Prng } from "@copse/testing/simulation";

const methods = ["GET", "GET", "PUT", "PUT", "DELETE", "HEAD", "OPTIONS", "POST"];
const paths = [
  "/fuzz/h",
  "/fuzz/h/a",
  "/fuzz/h/",
  "/fuzz//",
  "/fuzz/%",
  "/fuzz/%00",
  "/fuzz/..",
  "/fuzz/%ED%A0%80",
  "/copse/history/fuzz/h",
];
const parameters = ["recursive", "children", "stream", "why", "wait", "flagConfigEtag", "other"];
const flagRoutes = [
  "evaluate/flags",
  "evaluate/flags/a",
  "evaluate/flags/%",
  "evaluate/flags/__proto__",
  "events",
];
const settings = ["", "=1ms", "=0", "=false", "=true", "=%", "=%0A", "=-1", "=1e400", "=?"];
const names = [
  "If-Match",
  "If-None-Match",
  "If-Unmodified-Since",
  "If",
  "Last-Event-ID",
  "Authorization",
  "Origin",
  "Upgrade",
  "Content-Range",
];
const values = [
  "",
  "*",
  '"1"',
  'W/"',
  ",,",
  "9".repeat(30),
  "1",
  "-1",
  "Bearer a.b.c",
  "Basic =",
  "null",
  "h2c",
  "é",
  "00:00:00",
];
const bodies = [
  "",
  "1",
  "\xff",
  '{"schema":{".":{"$schema":1}}}',
  '{"schema":{".":{"$ref":"#"}}}',
  '{"versions":0}',
  '{"a":{"share":50,"on":1,"off":null,"for":{"targetingKey":[{"toString":1}],"__proto__":[1]}},"b":{"share":-1,"on":1,"off":2}}',
  `{"a":${"[".repeat(20_000)}${"]".repeat(20_000)}}`,
];
const contexts = [
  "",
  "null",
  '{"context":[]}',
  '{"context":{}}',
  '{"context":{"targetingKey":"ann"}}',
  '{"context":{"targetingKey":{"toString":1},"__proto__":1}}',
  '{"context":{"targetingKey":1e300}}',
  '{"context":{"targetingKey":"\\ud800\xff"}}',
  `{"context":{"a":${"[".repeat(8_000)}${"]".repeat(8_000)}}}`,
  `{"context":{"a":"${"a".repeat(20_000)}"}}`,
];

/** A stream or a wait is left after this time. */
const patienceMs = 200;

/** Returns the status, or "left" if the answer waits for a change. */
export function httpRubbish(port: number, random: Prng): Promise<string> {
  const some = (one: () => string): string[] => Array.from({ length: random.below(3) }, one);
  const query = some(() => random.pick(parameters) + random.pick(settings)).join("&");
  const isOfrep = random.below(3) === 0;
  const body = random.pick(isOfrep ? contexts : bodies);
  const target = isOfrep
    ? `${random.pick(["POST", "POST", "POST", "GET", "OPTIONS"])} /v1/flags${random.pick(paths)}/ofrep/v1/${random.pick(flagRoutes)}`
    : `${random.pick(methods)} /v1/znodes${random.pick(paths)}`;
  const head = [
    `${target}?${query} HTTP/1.1`,
    "Host: localhost",
    `Content-Length: ${body.length}`,
    ...some(() => `${random.pick(names)}: ${random.pick(values)}`),
  ];
  return new Promise((resolve) => {
    const socket = connect(port, "127.0.0.1");
    const end = (outcome: string): void => {
      socket.destroy();
      resolve(outcome);
    };
    socket.setTimeout(patienceMs, () => end("left"));
    socket.once("data", (bytes) => end(String(bytes).split(" ", 2)[1]!));
    socket.on("error", () => end("cut")).once("close", () => end("cut"));
    socket.write(`${head.join("\r\n")}\r\n\r\n${body}`, "latin1");
  });
}
