/** Runs a manifest as Kubernetes would, with its arguments, variables, probes and waits. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { IStatefulSet } from "kubernetes-models/apps/v1/StatefulSet";
import { parseAllDocuments } from "yaml";
import { Container } from "./container.ts";
import { names, setService, sh } from "./network.ts";

/** How long the Service keeps a pod that is terminating, and DNS a pod's old address. */
const serviceLagMs = 1_000;
const dnsCacheMs = 30_000;

export function objectsIn<Shape>(source: string, kind: string): Shape[] {
  const text = readFileSync(join(source, "apps/operations/kubernetes/copse.yaml"), "utf8");
  return parseAllDocuments(text)
    .filter((one) => one.get("kind") === kind)
    .map((one) => one.toJS());
}

export class PodSet {
  readonly pods: Container[] = [];
  #set: IStatefulSet;
  #image: string;

  constructor(source: string, image = "image") {
    this.#set = objectsIn<IStatefulSet>(source, "StatefulSet")[0]!;
    this.#image = image;
  }

  async start(): Promise<this> {
    await Promise.all(
      Array.from({ length: this.#set.spec!.replicas! }, (_, at) => this.#run(at, 0)),
    );
    this.#serve();
    return this;
  }

  /** @param heedsMinReady false for a drain, and for older Kubernetes */
  async update(source: string, heedsMinReady: boolean): Promise<void> {
    const { containers, terminationGracePeriodSeconds } = this.#set.spec!.template.spec!;
    const preStop = containers[0]!.lifecycle?.preStop?.exec?.command;
    [this.#set, this.#image] = [objectsIn<IStatefulSet>(source, "StatefulSet")[0]!, "image"];
    for (const [at, pod] of [...this.pods.entries()].reverse()) {
      const killedAt = performance.now() + terminationGracePeriodSeconds! * 1_000;
      const forgotten = sleep(serviceLagMs).then(() => this.#serve(pod));
      if (preStop) await pod.exec(...preStop);
      assert.equal(await pod.signal("SIGTERM"), 0);
      assert.ok(performance.now() < killedAt);
      pod.unplug();
      await forgotten;
      await this.#run(at, dnsCacheMs);
      this.#serve();
      if (heedsMinReady && at > 0) await sleep((this.#set.spec!.minReadySeconds ?? 0) * 1_000);
    }
  }

  /** Deletes the pod and its volume. Returns the milliseconds until the new pod is ready. */
  async replace(at: number): Promise<number> {
    const pod = this.pods[at]!;
    this.#serve(pod);
    assert.equal(await pod.signal("SIGTERM"), 0);
    pod.unplug();
    sh(`rm -r volumes/${this.#set.metadata!.name}-${at}`);
    const from = performance.now();
    await this.#run(at, 0);
    this.#serve();
    return Math.round(performance.now() - from);
  }

  /** Later pods get this argument too. */
  with(argument: string): this {
    this.#set.spec!.template.spec!.containers[0]!.args!.push(argument);
    return this;
  }

  /** Resolves when the new pod is ready. */
  add(at: number = this.pods.length): Promise<void> {
    return this.#run(at, 0);
  }

  passes(pod: Container, probe: "startupProbe" | "readinessProbe" | "livenessProbe") {
    const { ports, [probe]: terms } = this.#set.spec!.template.spec!.containers[0]!;
    const { containerPort } = ports!.find(({ name }) => name === terms!.httpGet!.port)!;
    const url = `http://${pod.address}:${containerPort}${terms!.httpGet!.path}`;
    return fetch(url).then(
      ({ ok }) => ok,
      () => false,
    );
  }

  #serve(without?: Container): void {
    setService(this.pods.filter((pod) => pod !== without).map(({ address }) => address));
  }

  async #run(at: number, cacheMs: number): Promise<void> {
    const container = this.#set.spec!.template.spec!.containers[0]!;
    const env: Record<string, string> = {};
    for (const { name, value, valueFrom } of container.env!) {
      if (valueFrom?.fieldRef?.fieldPath === "metadata.namespace") env[name] = "default";
      else if (valueFrom)
        env[name] = readFileSync(`secrets/${valueFrom.secretKeyRef!.key}`, "utf8");
      else env[name] = value!.replace(/\$\((\w+)\)/g, (whole, other) => env[other] ?? whole);
    }
    const name = `${this.#set.metadata!.name}-${at}`;
    const pod = new Container(name, env, container.args, this.#image);
    this.pods[at] = pod;
    setTimeout(() => names.set(`${name}.${this.#set.spec!.serviceName}`, pod.address), cacheMs);
    await pod.process.printed(/copse serves/);
    for (const probe of ["startupProbe", "readinessProbe"] as const)
      while (!(await this.passes(pod, probe)))
        await sleep(container[probe]!.periodSeconds! * 1_000);
  }
}
