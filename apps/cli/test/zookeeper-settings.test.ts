/** The settings for ZooKeeper's clients: logins, and what a zoo.cfg becomes. */
// @module-tag ci

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { ConfigError, type GivenSettings } from "@copse/server";
import { pino } from "pino";
import { describe, expect, it, vi } from "vitest";
import { temporaryFolder } from "../../../test/support/hub.ts";
import { toConfig } from "../src/settings/server-config.ts";
import { printSettings } from "../src/settings/zoo-cfg.ts";
import { loginsOf } from "../src/settings/zookeeper-logins.ts";

describe("logins", () => {
  const tls = { zookeeperTlsListen: "127.0.0.1:2281", tlsCert: "hub.pem" };

  it.each<[GivenSettings, string]>([
    [{ zookeeperSuperUser: ["sasl:ada", "bob"] }, '"bob" is not sasl:NAME or x509:SUBJECT'],
    [{ zookeeperSuperUser: ["x509:"] }, '"x509:" is not sasl:NAME'],
    [{ zookeeperRequireCertificate: true }, "needs --zookeeper-tls-listen"],
    [{ zookeeperRequireCertificate: true, ...tls }, "needs --tls-client-ca"],
    [{ zookeeperJaasFile: "jaas.conf" }, "jaas.conf has no section Server"],
  ])("%j is refused", (flags, fault) => {
    expect(() => loginsOf(flags, () => "")).toThrow(fault);
  });

  it("an unreadable JAAS file is named once", () => {
    const read = (flag: string, file: string): string => {
      throw new ConfigError(`${flag}: ${file} is missing`);
    };
    expect(() => loginsOf({ zookeeperJaasFile: "a" }, read)).toThrow(
      /^zookeeper-jaas-file: a is missing$/,
    );
  });
});

describe("in a zoo.cfg", () => {
  function converted(line: string): { settings: unknown; notes: string } {
    const file = join(temporaryFolder("zoo"), "zoo.cfg");
    writeFileSync(file, `clientPort=2181\n${line}\n`);
    const out = vi.spyOn(process.stdout, "write").mockReturnValue(true);
    const err = vi.spyOn(process.stderr, "write").mockReturnValue(true);
    try {
      printSettings(file);
      return { settings: JSON.parse(out.mock.calls.join("")), notes: err.mock.calls.join("") };
    } finally {
      out.mockRestore();
      err.mockRestore();
    }
  }

  it("an empty superUser makes nobody a super user", () => {
    expect(converted("superUser=ada").settings).toHaveProperty("zookeeperSuperUser", ["sasl:ada"]);
    expect(converted("superUser=").settings).not.toHaveProperty("zookeeperSuperUser");
  });

  it.each([
    ["true", "to demand a login"],
    ["False", "need zookeeperTrust"],
  ])("sessionRequireClientSASLAuth=%s gets the advice '%s'", (value, advice) => {
    expect(converted(`sessionRequireClientSASLAuth=${value}`).notes).toContain(advice);
  });

  it.each([
    ["ruok, mntr", "ruok,mntr,srvr"],
    ["*", "*"],
  ])("the whitelist %s includes srvr", (list, words) => {
    const { settings } = converted(`4lw.commands.whitelist=${list}`);
    expect(settings).toHaveProperty("zookeeperWords", words);
  });

  it("unlimited connections get a note", () => {
    expect(converted("maxClientCnxns=60").notes).not.toContain("connectionsPerAddress");
    expect(converted("maxClientCnxns=0").notes).toContain("connectionsPerAddress");
  });

  it("jute.maxbuffer becomes a limit only if it is a number of bytes", () => {
    expect(converted("jute.maxbuffer=0x1000").settings).toHaveProperty("limits.dataBytes", 4_096);
    expect(converted("").notes).not.toContain("jute");
    for (const value of ["4M", "0"])
      expect(converted(`jute.maxbuffer=${value}`)).toEqual({
        settings: converted("").settings,
        notes: expect.stringContaining(`jute.maxbuffer=${value} is not a number of bytes`),
      });
  });
});

it("the advertised address stays as it is written", () => {
  for (const zookeeperAdvertise of ["zoo:2181", "[fd00::1]:2181"]) {
    const flags = { zookeeperListen: "127.0.0.1:2181", zookeeperAdvertise };
    const { zookeeper } = toConfig(flags, pino({ level: "silent" }), () => {});
    expect(zookeeper?.advertise).toBe(zookeeperAdvertise);
  }
});
