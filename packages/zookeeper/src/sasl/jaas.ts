/**
 * Reads the users in a JAAS file, Java's login configuration:
 * `Server { MODULE required user_NAME="PASSWORD" …; };`
 *
 * Invariants: an error names a line but never quotes it, because any word may be a password. A
 * password is read as Java reads it, or refused.
 */

export class JaasError extends Error {}

export const jaasUnitsMax = 1_048_576;
/** The limit of every identity. */
const nameBytesMax = 256;
const userPrefix = "user_";

interface JaasToken {
  /** A word and a quoted string are both text. */
  readonly kind: "text" | "{" | "}" | "=" | ";";
  readonly text: string;
  readonly line: number;
}

type JaasState = "section" | "open" | "module" | "flag" | "option" | "equals" | "value";

/** Java demands the semicolons around a closing brace, but nothing is ambiguous without them. */
const grammar: Readonly<
  Record<JaasState, { readonly expected: string } & Partial<Record<JaasToken["kind"], JaasState>>>
> = {
  section: { expected: "the name of a section", text: "open", ";": "section" },
  open: { expected: "{", "{": "module" },
  module: { expected: "a login module or }", text: "flag", "}": "section" },
  flag: { expected: "required, requisite, sufficient or optional", text: "option" },
  option: { expected: "an option or ;", text: "equals", ";": "module", "}": "section" },
  equals: { expected: "=", "=": "value" },
  value: { expected: "a value", text: "option" },
};

/**
 * @returns the passwords of the section `Server`, by user
 * @throws JaasError
 */
export function jaasUsers(file: string): ReadonlyMap<string, string> {
  if (file.length > jaasUnitsMax) throw new JaasError(`has more than ${jaasUnitsMax} characters`);
  const users = new Map<string, string>();
  let state: JaasState = "section";
  let [isServer, hasServer, option] = [false, false, ""];
  for (const { kind, text, line } of tokensOf(file)) {
    const next: JaasState | undefined = grammar[state][kind];
    if (
      next === undefined ||
      (state === "flag" && !/^(required|requisite|sufficient|optional)$/i.test(text))
    )
      throw faultAt(line, `expected ${grammar[state].expected}`);
    if (next === "open") {
      isServer = text === "Server";
      if (isServer && hasServer) throw faultAt(line, "a second section Server");
      hasServer ||= isServer;
    } else if (next === "equals") option = text;
    else if (state === "value" && isServer && option.startsWith(userPrefix))
      users.set(...checkedUser(option.slice(userPrefix.length), text, line));
    state = next;
  }
  if (state !== "section")
    throw new JaasError(`ends too early: expected ${grammar[state].expected}`);
  if (!hasServer) throw new JaasError("has no section Server");
  if (users.size > 0) return users;
  throw new JaasError(
    'has no user_NAME="PASSWORD" in its section Server: copse supports DIGEST-MD5, but not Kerberos',
  );
}

function checkedUser(name: string, password: string, line: number): [string, string] {
  if (name === "" || Buffer.byteLength(name) > nameBytesMax)
    throw faultAt(line, `a user's name must have 1 to ${nameBytesMax} bytes`);
  const property = password.indexOf("${");
  if (property >= 0 && password.includes("}", property))
    throw faultAt(line, "the password refers to a Java property: write its value instead");
  return [name, password];
}

const ignored = /\s+|\/\*[\s\S]*?\*\/|\/\/[^\r\n]*|(?<!\S)#[^\r\n]*/.source;
const quoted = /"(?:[^"\\\r\n]|\\[\s\S])*"|'(?:[^'\\\r\n]|\\[\s\S])*'/.source;
const word = /[\w.$*@\u00a1-\u2017\u2020-\ufefe-]+/.source;

function* tokensOf(file: string): Generator<JaasToken> {
  const pattern = new RegExp(`${ignored}|([{}=;])|(${quoted})|(${word})`, "y");
  for (let line = 1; pattern.lastIndex < file.length;) {
    const [all, mark, string, bare] = pattern.exec(file) ?? [];
    if (all === undefined)
      throw faultAt(
        line,
        'a quote or comment is not closed, or a character must be within "quotes"',
      );
    if (mark !== undefined) yield { kind: mark as JaasToken["kind"], text: mark, line };
    else if (string !== undefined) yield { kind: "text", text: unquoted(string), line };
    else if (bare !== undefined) yield { kind: "text", text: bare, line };
    line += all.match(/\r\n?|\n/g)?.length ?? 0;
  }
}

const escapes: Readonly<Record<string, string>> = {
  a: "\x07",
  b: "\b",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
  v: "\v",
};

/** The escapes are those of Java's StreamTokenizer. */
function unquoted(string: string): string {
  return string
    .slice(1, -1)
    .replace(
      /\\(?:([0-3][0-7]{2}|[0-7]{1,2})|(.))/gs,
      (_, octal: string | undefined, other: string) =>
        octal === undefined
          ? (escapes[other] ?? other)
          : String.fromCharCode(Number.parseInt(octal, 8)),
    );
}

function faultAt(line: number, why: string): JaasError {
  return new JaasError(`line ${line}: ${why}`);
}
