/** Members on loopback with different home directories have different generated secrets. */
import { join } from "node:path";
import { afterEach, expect, it } from "vitest";
import { launch } from "../support/chromium.ts";
import { temporaryFolder } from "../support/hub.ts";
import { command, freePort, killAll, Process, until } from "../support/processes.ts";

afterEach(killAll);

it("members name the file that they must share, in the log, on the page and in /readyz, while there is a quorum", {
  tags: "ci",
}, async () => {
  const folder = temporaryFolder("secrets");
  const ports = await Promise.all([1, 2, 3].map(async () => [await freePort(), await freePort()]));
  const peers = ports.map(([, peer], at) => `${at + 1}=127.0.0.1:${peer}`).join(",");
  const start = (id: number, home: string): Process =>
    new Process(
      process.execPath,
      [
        ...[
          command,
          "serve",
          "--id",
          String(id),
          "--peers",
          peers,
          "--data",
          join(folder, `${id}`),
        ],
        ...["--listen", `127.0.0.1:${ports[id - 1]![0]}`, "--found"],
        ...["--peer-listen", `127.0.0.1:${ports[id - 1]![1]}`],
      ],
      { env: { ...process.env, XDG_STATE_HOME: join(folder, home) } },
    );
  const members = [start(1, "ann"), start(2, "bob"), start(3, "ann")];
  const file = join(folder, "ann/copse/peer-secret");
  await members[0]!.printed(new RegExp(`the secret in ${file} is not shared by member 2:`));
  const ready = await until(async () => {
    const answer = await fetch(`http://127.0.0.1:${ports[0]![0]}/readyz`);
    return answer.status === 200 && answer.text();
  });
  expect(ready).toContain(`secret: the secret in ${file} is not shared by member 2:`);
  const browser = await launch();
  const page = await browser.newPage();
  await page.goto(`http://127.0.0.1:${ports[0]![0]}/#/ensemble`);
  await page.getByRole("alert").getByText(file).waitFor();
  await browser.close();
});
