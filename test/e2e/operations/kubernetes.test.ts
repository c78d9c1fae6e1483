/** What Kubernetes' real control plane makes of the shipped manifest and the guide's commands. */
// @module-tag full

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { condaPrograms } from "../../support/conda.ts";
import { mayUse } from "../../support/machine.ts";
import { killAll, root } from "../../support/processes.ts";
import { ControlPlane } from "./cluster/control-plane.ts";
import { Nodes, type NodeTerms } from "./cluster/nodes.ts";

afterAll(killAll);

const file = "apps/operations/kubernetes/copse.yaml";
const manifest = readFileSync(join(root, file), "utf8");

const tools = condaPrograms("kubernetes", "kubernetes-server", "kubernetes-client");
const isHere = tools !== null && mayUse("the control plane", ["etcd", "etcd-server"]);

/** The line of code on a page of the guide that has these words. */
function commandOf(page: string, words: string): string {
  const text = readFileSync(join(root, "apps/docs/operating", page), "utf8");
  return new RegExp(`(?<=^|\`)(?=kubectl)[^\`\n]*${words}[^\`\n]*`, "m").exec(text)![0];
}

/** Three nodes, whose names begin with their zone. */
const zone = (name: string, cpu = 4): NodeTerms[] =>
  [1, 2, 3].map((number) => ({ name: `${name}${number}`, zone: name, cpu }));
const zonesOf = (nodeNames: readonly string[]): string[] => nodeNames.map(([first]) => first!);
const withoutZones = (...names: string[]): NodeTerms[] => names.map((name) => ({ name }));

describe.runIf(isHere)("the manifest", () => {
  let cluster: ControlPlane;
  let nodes: Nodes;

  beforeAll(async () => {
    cluster = await new ControlPlane(tools!).start();
    nodes = new Nodes(cluster);
  }, 300_000);

  afterEach(async () => {
    nodes.down.clear();
    // No garbage collector runs, so the pods outlive their StatefulSet.
    await cluster.run("kubectl delete statefulset,ingress,pdb --all");
    await nodes.during(cluster.run("kubectl delete pod,pvc,pv,node,controllerrevision --all"));
  });

  const apply = (text: string) => cluster.run("kubectl apply --validate=strict -f -", text);

  /** The pods' nodes, once the rollout is complete. */
  async function placement(): Promise<string[]> {
    await nodes.during(cluster.run("kubectl rollout status statefulset copse"));
    return (await nodes.until(() => true)).map(({ spec }) => spec!.nodeName!);
  }

  // The scheduler chooses among equal nodes at random, so a third of installs is right by luck.
  it.each([1, 2, 3, 4, 5, 6, 7, 8])("puts one member in each zone: install %i", async () => {
    await nodes.add([...zone("a"), ...zone("b"), ...zone("c")]);
    await apply(manifest);
    expect(zonesOf(await placement()).sort()).toEqual(["a", "b", "c"]);
  });

  it("puts one member in each zone, although one zone has far more room", async () => {
    await nodes.add([...zone("a", 64), ...zone("b", 1), ...zone("c", 1)]);
    await apply(manifest);
    expect(zonesOf(await placement()).sort()).toEqual(["a", "b", "c"]);
  });

  it.each([
    ["no zones", withoutZones("x", "y", "z"), 3],
    ["one zone", zone("a"), 3],
    ["only two nodes", withoutZones("x", "y"), 2],
  ])("runs on a cluster with %s", async (_, given, used) => {
    await nodes.add(given);
    await apply(manifest);
    expect(new Set(await placement()).size).toBe(used);
  });

  it("leaves a pod pending if the third node is tainted", async () => {
    await nodes.add([...withoutZones("x", "y"), { name: "z", isTainted: true }]);
    await apply(manifest);
    const pods = await nodes.until(
      (all) =>
        all.filter(({ spec }) => spec!.nodeName).length > 1 &&
        all.filter(
          (pod) => pod.spec!.nodeName || /topology spread/.test(JSON.stringify(pod.status)),
        ).length === 3,
    );
    expect(pods.map(({ spec }) => spec!.nodeName).sort()).toEqual(["x", "y", undefined]);
  });

  it("the guide finds and moves a member in the wrong zone", async () => {
    await nodes.add([...zone("a").slice(1), zone("b")[0]!]);
    await apply(manifest);
    const before = zonesOf(await placement());
    await nodes.add(zone("c"));
    const placed = await placement();
    expect(zonesOf(placed)).toEqual(before);

    const pods = await cluster.run(commandOf("earlier-releases.md", "get pods"));
    const zones = await cluster.run(commandOf("earlier-releases.md", "get nodes"));
    for (const [at, node] of placed.entries()) {
      expect(pods).toMatch(new RegExp(`^copse-${at} .* ${node} `, "m"));
      expect(zones).toMatch(new RegExp(`^${node} .* ${node[0]}$`, "m"));
    }
    const move = commandOf("containers.md", "delete");
    await nodes.during(cluster.run(move.replaceAll("copse-2", `copse-${before.indexOf("a")}`)));
    await nodes.until((all) => all.filter(({ spec }) => spec!.nodeName).length === 3);
    expect(zonesOf(await placement()).sort()).toEqual(["a", "b", "c"]);
  });

  it("is restarted by the guide's command only when all pods are ready", async () => {
    await nodes.add(zone("a"));
    await apply(manifest);
    await placement();
    const uids = async () => (await nodes.until(() => true)).map(({ metadata }) => metadata!.uid);
    nodes.down.add("copse-0");
    const before = await uids();
    await cluster.run("kubectl wait statefulset copse --for=jsonpath={.status.readyReplicas}=2");
    const restart = cluster.spawn(commandOf("containers.md", "rollout restart"));
    await restart.printed(/Waiting for 1 pods to be ready/);
    expect(await uids()).toEqual(before);
    nodes.down.clear();
    expect(await nodes.during(restart.exited)).toBe(0);
    await placement();
    expect((await uids()).filter((uid) => before.includes(uid))).toEqual([]);
  });
});
