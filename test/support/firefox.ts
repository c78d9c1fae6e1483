import { condaPrograms } from "./conda.ts";
import { mayUse } from "./machine.ts";
import { freePort, Process, until } from "./processes.ts";

export class Firefox {
  readonly #session: string;

  private constructor(session: string) {
    this.#session = session;
  }

  /** Returns null if it can't be installed here. @param isOldest the oldest that pages support */
  static async start(isOldest = false): Promise<Firefox | null> {
    if (isOldest && !mayUse("Firefox 100", ["dbus-binding-tool", "libdbus-glib-1-dev-bin"]))
      return null;
    // This Firefox needs a newer NSS than Debian has, but its package doesn't say so.
    const folder = isOldest
      ? condaPrograms("firefox-100", "firefox=100", "geckodriver=0.30", "nss")
      : condaPrograms("firefox-nss", "firefox", "geckodriver", "nss");
    if (folder === null) return null;
    const port = await freePort();
    const flags = ["--port", `${port}`, "--binary", `${folder}/bin/firefox`];
    const env = { ...process.env, LD_LIBRARY_PATH: `${folder}/lib` };
    await new Process(`${folder}/bin/geckodriver`, flags, { env }).printed(/Listening on/);
    return Firefox.#begin(port, { "moz:firefoxOptions": { args: ["-headless"] } });
  }

  /** WebKit takes the same WebDriver commands. */
  static async startWebKit(): Promise<Firefox | null> {
    if (!mayUse("WebKit", ["WebKitWebDriver", "webkit2gtk-driver"], ["Xvfb", "xvfb"])) return null;
    const [port, screen] = [await freePort(), new Process("Xvfb", ["-displayfd", "1"])];
    await screen.printed(/\d\n/);
    const env = { ...process.env, DISPLAY: `:${screen.out.trim()}` };
    new Process("WebKitWebDriver", [`--port=${port}`], { env });
    await until(() => fetch(`http://127.0.0.1:${port}/status`).catch(() => undefined));
    return Firefox.#begin(port, {});
  }

  static async #begin(port: number, options: object): Promise<Firefox> {
    const url = `http://127.0.0.1:${port}/session`;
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
