import { condaPrograms } from "./conda.ts";
import { freePort, Process, until } from "./processes.ts";

export class Firefox {
  readonly #session: string;

  private constructor(session: string) {
    this.#session = session;
  }

  /** Returns null if it can't be installed here. */
  static async start(): Promise<Firefox | null> {
    // This Firefox needs a newer NSS than Debian has, but its package doesn't say so.
    const folder = condaPrograms("firefox-nss", "firefox", "geckodriver", "nss");
    if (folder === null) return null;
    const port = await freePort();
    const flags = ["--port", `${port}`, "--binary", `${folder}/bin/firefox`];
    const env = { ...process.env, LD_LIBRARY_PATH: `${folder}/lib` };
    await new Process(`${folder}/bin/geckodriver`, flags, { env }).printed(/Listening on/);
    const url = `http://127.0.0.1:${port}/session`;
    const options = { "moz:firefoxOptions": { args: ["-headless"] } };
    const { sessionId } = (await asked("POST", url, {
      capabilities: { alwaysMatch: options },
    })) as { sessionId: string };
    return new Firefox(`${url}/${sessionId}`);
  }

  async open(url: string): Promise<void> {
    await asked("POST", `${this.#session}/url`, { url });
  }

  async evaluate(expression: string): Promise<unknown> {
    const script = `const done = arguments[0]; Promise.resolve(${expression}).then(done, (error) => done(String(error)));`;
    return asked("POST", `${this.#session}/execute/async`, { script, args: [] });
  }

  /** A real click on the element that `expression` returns. */
  async click(expression: string): Promise<void> {
    await asked("POST", `${await this.#element(expression)}/click`, {});
  }

  async type(expression: string, text: string): Promise<void> {
    await asked("POST", `${await this.#element(expression)}/value`, { text });
  }

  async #element(expression: string): Promise<string> {
    const found = await until(async () => (await this.evaluate(expression)) ?? undefined);
    if (typeof found !== "object") throw new Error(`no element: ${found}`);
    return `${this.#session}/element/${Object.values(found!)[0]}`;
  }

  async close(): Promise<void> {
    await asked("DELETE", this.#session);
  }
}

async function asked(method: string, url: string, body?: object): Promise<unknown> {
  const headers = { "Content-Type": "application/json" };
  const text = body === undefined ? {} : { headers, body: JSON.stringify(body) };
  const { value } = (await (await fetch(url, { method, ...text })).json()) as {
    value: { error?: string; message?: string } | null;
  };
  if (value?.error !== undefined) throw new Error(`${value.error}: ${value.message}`);
  return value;
}
