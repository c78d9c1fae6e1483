/**
 * The systemd unit, the image, the Kubernetes manifests, the alerts and the dashboard are valid for
 * their tools.
 */
// @module-tag full

import { spawnSync } from "node:child_process";
import { cpSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { StatefulSet } from "kubernetes-models/apps/v1/StatefulSet";
import { Ingress } from "kubernetes-models/networking.k8s.io/v1/Ingress";
import { PodDisruptionBudget } from "kubernetes-models/policy/v1/PodDisruptionBudget";
import { Service } from "kubernetes-models/v1/Service";
import { afterEach, describe, expect, it } from "vitest";
import { parseAllDocuments } from "yaml";
import { startHub, temporaryFolder } from "../../support/hub.ts";
import { mayUse, run } from "../../support/machine.ts";
import { expectNotices } from "../../support/notices.ts";
import { freePort, killAll, Process, root } from "../../support/processes.ts";

afterEach(killAll);

const folder = join(root, "apps/operations");
const read = (file: string): string => readFileSync(join(folder, file), "utf8");

describe("the systemd unit", () => {
  it("is valid for systemd, and gives the hub only the rights that it needs", () => {
    if (!mayUse("the systemd unit", ["systemd-analyze", "systemd"])) return;
    const unit = join(temporaryFolder("unit"), "copse.service");
    // systemd checks that the program exists.
    writeFileSync(unit, read("systemd/copse.service").replace("/usr/bin/copse", "/bin/true"));
    const { status, stderr } = spawnSync("systemd-analyze", ["verify", unit], { encoding: "utf8" });
    expect([status, stderr.split("\n").filter((line) => line.includes("copse.service"))]).toEqual([
      0,
      [],
    ]);
    const security = run("systemd-analyze", "security", "--offline=true", "--no-pager", unit);
    const exposure = /exposure level for copse.service: ([\d.]+)/.exec(security)?.[1];
    expect(Number(exposure)).toBeLessThan(2);
    writeFileSync(unit, "[Service]\nExecStart=/bin/true\nWatchdogSek=3\n");
    expect(spawnSync("systemd-analyze", ["verify", unit], { encoding: "utf8" }).stderr).toContain(
      "WatchdogSek",
    );
  });
});

function instructionsOf(text: string): { readonly name: string; readonly rest: string }[] {
  const lines = text
    .replace(/\\\n\s*/g, " ")
    .split("\n")
    .filter((line) => line.trim() !== "" && !line.startsWith("#"));
  return lines.map((line) => {
    const [, name = "", rest = ""] = /^([A-Z]+) (.*)$/.exec(line) ?? [];
    return { name, rest };
  });
}

describe("the image", () => {
  const known = [
    "FROM",
    "LABEL",
    "WORKDIR",
    "COPY",
    "RUN",
    "ENV",
    "USER",
    "VOLUME",
    "EXPOSE",
    "STOPSIGNAL",
    "HEALTHCHECK",
    "ENTRYPOINT",
    "CMD",
  ];
  const instructions = instructionsOf(read("container/Containerfile"));
  const last = (name: string): string =>
    instructions.filter((one) => one.name === name).pop()?.rest ?? "";

  it("runs the command as process 1, as a user without rights", () => {
    expect(instructions.filter(({ name }) => !known.includes(name))).toEqual([]);
    expect(last("USER")).toMatch(/^[1-9]\d*:[1-9]\d*$/);
    const [node, file] = JSON.parse(last("ENTRYPOINT")) as string[];
    expect([node, file]).toEqual(["node", "/opt/copse/bin/copse.js"]);
    expect(existsSync(join(root, "apps/cli/bin", basename(file!)))).toBe(true);
  });

  /** Returns a folder with what the image has in /opt/copse. */
  function copyFiles(): string {
    const image = temporaryFolder("image");
    for (const { rest } of instructions) {
      const [, from, to] = /^(?:--from=build \/src)?(\S+) \/opt\/copse(\S+)$/.exec(rest) ?? [];
      if (from !== undefined) cpSync(join(root, from), join(image, to!), { recursive: true });
    }
    return image;
  }

  it("has our licence and all notices", () => {
    const image = copyFiles();
    expectNotices((file) => readFileSync(join(image, file), "utf8"), "dist");
  });

  it("works with its own files, command line and health check", async () => {
    const image = copyFiles();
    const data = temporaryFolder("image-data");
    const [port, admin] = [await freePort(), await freePort()];
    // containers.timed.test.ts runs it with its default paths and ports.
    const env = {
      COPSE_HUB_DATA: data,
      COPSE_HUB_LISTEN: `127.0.0.1:${port}`,
      COPSE_HUB_ADMIN_LISTEN: `127.0.0.1:${admin}`,
    };
    const [, file = "", ...first] = JSON.parse(last("ENTRYPOINT")) as string[];
    const args = JSON.parse(last("CMD")) as string[];
    const own = file.replace("/opt/copse", image);
    const hub = new Process(process.execPath, [own, ...first, ...args], { env });
    await hub.printed(/copse serves/);
    const [, check = "[]"] = /CMD (\[.*\])$/.exec(last("HEALTHCHECK")) ?? [];
    const [, ...checks] = JSON.parse(check) as string[];
    expect(spawnSync(process.execPath, checks, { env }).status).toBe(0);
    hub.child.kill("SIGTERM");
    expect(await hub.exited).toBe(0);
    expect(spawnSync(process.execPath, checks, { env }).status).toBe(1);
  });
});

interface Manifest {
  readonly kind: string;
  readonly metadata: { readonly name: string };
  readonly spec: {
    readonly replicas: number;
    readonly template: {
      readonly spec: { readonly containers: readonly [{ readonly args: readonly string[] }] };
    };
  };
}

function manifests(): Manifest[] {
  return parseAllDocuments(read("kubernetes/copse.yaml")).map(
    (document) => document.toJS() as Manifest,
  );
}

type Model = new (data: never) => { validate(): void };
const models: Readonly<Record<string, Model>> = {
  Service,
  Ingress,
  PodDisruptionBudget,
  StatefulSet,
};

/** Errors by the schema of the object's kind, and fields that the schema does not contain. */
function faultsOf(object: { readonly kind: string }): unknown[] {
  const untouched: string[] = [];
  const looked: (() => void)[] = [];
  const watched = (value: object, path: string): object => {
    const touched = new Set<PropertyKey>();
    const inner = new Map<PropertyKey, object>();
    looked.push(() =>
      untouched.push(
        ...Object.keys(value).flatMap((key) => (touched.has(key) ? [] : [`${path}/${key}`])),
      ),
    );
    return new Proxy(value, {
      get: (target, key) => {
        touched.add(key);
        const found = Reflect.get(target, key) as unknown;
        if (typeof found !== "object" || found === null) return found;
        if (!inner.has(key)) inner.set(key, watched(found, `${path}/${String(key)}`));
        return inner.get(key);
      },
    });
  };
  const model = new models[object.kind]!(object as never);
  const errors: unknown[] = [];
  try {
    model.validate.call(watched(model, object.kind) as typeof model);
  } catch (error) {
    errors.push(error);
  }
  for (const look of looked) look();
  return [...errors, ...untouched];
}

describe("the manifests of Kubernetes", () => {
  it("match their schemas, without unknown fields", () => {
    const all = manifests();
    expect(all.map(({ kind }) => kind)).toEqual([
      "Service",
      "Service",
      "Service",
      "Ingress",
      "Ingress",
      "PodDisruptionBudget",
      "StatefulSet",
    ]);
    for (const object of all) expect(faultsOf(object)).toEqual([]);
    const set = all.at(-1)!;
    expect(faultsOf({ ...set, replicaz: 3 } as Manifest)).toEqual(["StatefulSet/replicaz"]);
    const inner = {
      ...set.spec.template.spec,
      containers: [{ ...set.spec.template.spec.containers[0], command: "copse", argz: [] }],
    };
    const wrong = {
      ...set,
      spec: { ...set.spec, template: { ...set.spec.template, spec: inner } },
    };
    expect(faultsOf(wrong)).toEqual([
      expect.anything(),
      "StatefulSet/spec/template/spec/containers/0/argz",
    ]);
  });
});

describe("the alerts and the dashboard", () => {
  it("are valid for Prometheus, and each alert fires and clears", () => {
    if (!mayUse("the alerts", ["promtool", "prometheus"])) return;
    for (const args of [
      ["check", "config", "prometheus.yaml"],
      ["test", "rules", "alerts.test.yaml"],
    ]) {
      const { status, stdout, stderr } = spawnSync("promtool", args, {
        cwd: join(folder, "prometheus"),
        encoding: "utf8",
      });
      expect([args, status, stdout + stderr]).toEqual([
        args,
        0,
        expect.stringContaining("SUCCESS"),
      ]);
    }
    const alerts = [...read("prometheus/alerts.yaml").matchAll(/alert: (\w+)/g)].map(
      ([, name]) => name,
    );
    const tested = [...read("prometheus/alerts.test.yaml").matchAll(/- name: (\w+)/g)].map(
      ([, name]) => name,
    );
    expect([...new Set(tested)].sort()).toEqual(alerts.sort());
  });

  it("use only metrics that exist since a hub's first scrape", async () => {
    const hub = await startHub();
    const told = await (await fetch(`${hub.page}/metrics`)).text();
    const asked = new Set(
      [
        ...(read("prometheus/alerts.yaml") + read("grafana/copse.json")).matchAll(
          /\bcopse_[a-z_]+/g,
        ),
      ].map(([name]) => name),
    );
    expect(asked.size).toBeGreaterThan(30);
    const missing = [...asked].filter(
      (name) => !new RegExp(`^# TYPE ${name.replace(/_bucket$/, "")} `, "m").test(told),
    );
    expect(missing).toEqual([]);
    await hub.stop();
  });
});
