/** Orders of events that a real hub produces only by chance. The test plays the hub. */
import { describe, expect, it } from "vitest";
import { opcode, reservedXid } from "../src/codes.ts";
import { Conversation } from "../src/conversation.ts";
import { JuteReader, JuteWriter } from "../src/jute.ts";
import { fixedStat } from "../src/records.ts";
import { configPath, copseConfigPath } from "../src/requests/own-znodes.ts";
import { newSession } from "../src/sessions.ts";

type Field = number | bigint | string | boolean;

const ignore = (): void => {};

/** A client that has sent its first packet, and accepts a read-only member. */
function greeted() {
  const ensemble = { members: [], version: 1, zxid: 1, isShown: true };
  const requests: { readonly id: number; readonly members: unknown }[] = [];
  const client = { packets: [] as Buffer[], isClosed: false };
  const conversation = new Conversation({
    login: { sasl: () => ({ kind: "unsupported" }), postponed: ignore, missed: ignore },
    timeoutOf: (ms) => ms,
    open: ignore,
    submit: ({ messages }) => void requests.push(...messages),
    write: (packet) => void client.packets.push(packet.subarray(4)),
    end: () => {
      client.isClosed = true;
    },
    now: () => 0,
    zxid: () => 1,
    ensemble: () => ensemble,
    answered: ignore,
    hid: ignore,
  });
  const send = (...fields: readonly Field[]): void => {
    const output = new JuteWriter();
    for (const field of fields) {
      if (typeof field === "number") output.int(field);
      else if (typeof field === "bigint") output.long(field);
      else if (typeof field === "string") output.text(field);
      else output.boolean(field);
    }
    conversation.receive(output.packet().subarray(4));
  };
  send(0, 0n, 10_000, 0n, "", true);
  return {
    client,
    ensemble,
    send,
    asked: () => requests.at(-1)!.members,
    reply: (result: object) => conversation.hear({ id: requests.at(-1)!.id, zxid: 1, result }),
    tell: (event: string, path = "") => conversation.hear({ event, path, zxid: 1 }),
  };
}

describe("[Z7] a client that accepts a read-only member", () => {
  const unavailable = { error: { code: "UNAVAILABLE", message: "no quorum" } };

  it("is served without a quorum, and disconnected when the quorum is back", () => {
    const { client, asked, reply, tell } = greeted();
    reply(unavailable);
    expect(asked()).toMatchObject({ op: "connect", readOnly: true });
    reply({ session: null, lastId: 0, stale: true });
    expect([client.packets[0]?.at(-1), client.isClosed]).toEqual([1, false]);
    tell("fresh");
    expect(client.isClosed).toBe(true);
  });

  it.each([
    ["the quorum returns during its handshake", { session: null, lastId: 0 }],
    ["the member refuses readers too", unavailable],
  ])("is disconnected if %s", (_, result) => {
    const { client, reply } = greeted();
    reply(unavailable);
    reply(result);
    expect(client).toEqual({ packets: [], isClosed: true });
  });
});

describe("[Z21] a client that has read /zookeeper/config", () => {
  function reader(isWatching: boolean) {
    const hub = greeted();
    hub.reply({ session: { ...newSession(), timeout: 10_000 }, lastId: 0 });
    hub.send(1, opcode.getData, configPath, isWatching);
    hub.reply({ stat: fixedStat });
    /** The paths of the events since the last call. */
    const events = (): (string | null)[] =>
      hub.client.packets.splice(0).flatMap((packet) => {
        if (packet.readInt32BE() !== reservedXid.event) return [];
        // The path follows the xid, zxid, error, type and state.
        return [new JuteReader(packet.subarray(24)).text()];
      });
    return { ...hub, events };
  }

  it("gets no event for an election, and keeps its watch", () => {
    const { ensemble, asked, reply, tell, events } = reader(true);
    tell("changed", copseConfigPath);
    expect(asked()).toEqual({ op: "exists", path: copseConfigPath, watch: true });
    reply({ stat: fixedStat });
    expect(events()).toEqual([]);
    ensemble.version++;
    tell("changed", copseConfigPath);
    expect(events()).toContain(configPath);
  });

  it("gets the event of a change that follows an election at once", () => {
    const { ensemble, reply, tell, events } = reader(true);
    tell("changed", copseConfigPath);
    ensemble.version++;
    reply({ stat: fixedStat });
    expect(events()).toEqual([configPath]);
  });

  it("gets no event after it has removed its watch, but keeps that on /copse/config", () => {
    const { ensemble, send, asked, reply, tell, events } = reader(true);
    send(2, opcode.exists, copseConfigPath, true);
    reply({ stat: fixedStat });
    const ofData = 2;
    send(3, opcode.removeWatches, configPath, ofData);
    expect(asked()).toMatchObject({ op: "removeWatch", check: true });
    reply({});
    ensemble.version++;
    tell("changed", copseConfigPath);
    expect(events()).toEqual([copseConfigPath]);
  });

  it.each<[string, Field[]]>([
    ["getData", [opcode.getData, copseConfigPath, true]],
    ["a recursive addWatch", [opcode.addWatch, "/copse", 1]],
    [
      "multiRead",
      [opcode.multiRead, opcode.getData, false, -1, copseConfigPath, true, -1, true, -1],
    ],
  ])("without a watch gets only the event of /copse/config, after %s", (_, request) => {
    const { ensemble, send, tell, events } = reader(false);
    send(2, ...request);
    ensemble.version++;
    tell("changed", copseConfigPath);
    expect(events()).toEqual([copseConfigPath]);
  });
});

describe("a client with a session", () => {
  function asking(...request: readonly Field[]) {
    const hub = greeted();
    hub.reply({ session: { ...newSession(), timeout: 10_000 }, lastId: 0 });
    hub.client.packets.length = 0;
    hub.send(1, ...request);
    return hub;
  }

  it.each(["SESSION_EXPIRED", "SESSION_MOVED", "UNAVAILABLE", "OUTCOME_UNKNOWN", "THROTTLED"])(
    "[Z16] is disconnected without a reply after %s, also in a multi",
    (code) => {
      const multi = asking(opcode.multi, opcode.delete, false, -1, "/a", -1, -1, true, -1);
      for (const { client, reply } of [asking(opcode.delete, "/a", -1), multi]) {
        reply({ error: { code, message: "" } });
        expect(client).toEqual({ packets: [], isClosed: true });
      }
    },
  );

  it.each<[boolean, Field[]]>([
    [true, [opcode.setWatches, 0n, 1, "/a", 0, 0]],
    [false, [opcode.getData, "/a", true]],
  ])("[Z26] is disconnected by a refused watch only in setWatches: %s", (isClosed, request) => {
    const { client, reply } = asking(...request);
    reply({ error: { code: "TOO_LARGE", message: "" } });
    expect(client.isClosed).toBe(isClosed);
  });

  it.each<[string, Field[]]>([
    ["reconfig", [opcode.reconfig, "server.2=two:2888:3888", "", "", 7n]],
    ["set", [opcode.setData, "/zookeeper/quota/a/zookeeper_limits", "count=1", 7]],
  ])("[Z20] [Z21] has the version of its %s checked by the hub", (op, request) => {
    expect(asking(...request).asked()).toMatchObject({ op, version: 7 });
  });
});
