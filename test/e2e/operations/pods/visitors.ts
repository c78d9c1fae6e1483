/** What reaches a hub from outside: nginx as its proxy, and pages in Chromium. */
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { buildSync } from "esbuild";
import { chromium, type Page } from "playwright";
import { root } from "../../../support/processes.ts";
import type { Container } from "./container.ts";
import { gateway, names, sh } from "./network.ts";

const contents = `import { connect, defineNode } from "copse/client";
  const copse = await connect(location.hash.slice(1), { readOnly: true });
  copse.store(defineNode("/config/site"), { initial: 0 })
    .subscribe((value) => (document.body.textContent = "value " + value));`;

/** Serves the app at http://localhost:5173. */
export function startApp(): void {
  const stdin = { contents, resolveDir: join(root, "test") };
  const [code] = buildSync({ stdin, bundle: true, format: "esm", write: false }).outputFiles;
  createServer((_, response) => {
    response.setHeader("content-type", "text/html");
    response.end(`<body><script type="module">${code!.text}</script>`);
  }).listen(5173, "127.0.0.1");
}

/** Terminates TLS for copse.example.com and app.example.com. */
export function startProxy(servers: readonly string[]): void {
  for (const name of ["copse", "app"]) names.set(`${name}.example.com`, gateway);
  writeFileSync(
    "nginx.conf",
    `pid nginx.pid; events {} http {
      access_log off; ssl_certificate cert.pem; ssl_certificate_key key.pem;
      upstream hub { ${servers.map((one) => `server ${one};`).join(" ")} }
      server { listen 443 ssl; server_name app.example.com; location / { proxy_pass http://127.0.0.1:5173; } }
      server { listen 443 ssl; server_name copse.example.com; location / {
        proxy_pass http://hub; proxy_http_version 1.1; proxy_set_header Host $host;
        proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection upgrade;
        proxy_set_header X-Forwarded-For 203.0.113.7;
      } }
    }`,
  );
  sh(`openssl req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out cert.pem -subj /CN=a 2>&1
    nginx -p "$PWD" -c nginx.conf -e nginx.log`);
}

export async function visit(url: string, work: (page: Page) => Promise<void>, script = "") {
  const executablePath = process.env["COPSE_CHROMIUM"];
  const args = ["--no-proxy-server", "--disable-gpu"];
  const browser = await chromium.launch({ args, ...(executablePath && { executablePath }) });
  const page = await browser.newPage({ ignoreHTTPSErrors: true });
  await page.addInitScript(script);
  await page.goto(url);
  await work(page);
  await browser.close();
}

export function expectFollows(url: string, hub: Container, script = ""): Promise<void> {
  const follow = async (page: Page): Promise<void> => {
    for (const value of [1, 2]) {
      await hub.run(`copse set /config/site ${value}`);
      await page.getByText(`value ${value}`).waitFor();
    }
  };
  return visit(url, follow, script);
}

/** Anonymous clients don't see /locks, unless the hub is insecure. */
export function expectInspector(link: string): Promise<void> {
  return visit(link, async (page) => {
    if (link.includes("#login=")) await page.locator('summary[title="ada"]').waitFor();
    await page.goto(new URL("#/n/locks", link).href);
    await page.getByText("invoices").first().waitFor();
  });
}
