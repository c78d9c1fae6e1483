/**
 * Each rule holds in each interface. A repair in one interface can leave its siblings broken, so
 * a new rule, call or command fails here until someone has thought about all of its cells.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Copse } from "@copse/client";
import { afterAll, describe, expect, it } from "vitest";
import { defineProgram } from "../../../apps/cli/src/main.ts";
import { root } from "../../support/processes.ts";
import { argumentRows } from "./arguments.ts";
import { type Column, columns } from "./columns.ts";
import { readRows } from "./reads.ts";
import { newScene, stopRealHub } from "./scene.ts";
import type { Cell } from "./table.ts";
import { userRows } from "./users.ts";
import { valueRows } from "./values.ts";
import { writeRows } from "./writes.ts";

const rows = { ...userRows, ...writeRows, ...valueRows, ...readRows, ...argumentRows };
const names = Object.keys(columns) as Column[];
const listed = Object.values(columns).flatMap((words) => words.trim().split(/\s+/));

afterAll(stopRealHub);

describe.each(Object.entries(rows))("%s", (_, row) => {
  it("has no empty cell", () => {
    const isEmpty = (cell: Cell): boolean => ("never" in cell ? cell.never : cell).length === 0;
    expect(names.filter((name) => row[name] === undefined || isEmpty(row[name]))).toEqual([]);
  });

  const entries = names.flatMap((column) => {
    const cell = row[column] ?? [];
    return "never" in cell ? [] : cell.map((entry) => ({ column, entry }));
  });

  it("names only tests that exist", () => {
    const named = entries.flatMap(({ entry }) => ("file" in entry ? [entry] : []));
    const textOf = (file: string): string => readFileSync(join(root, "test", file), "utf8");
    expect(named.filter(({ file, title }) => !textOf(file).includes(title))).toEqual([]);
  });

  for (const { column, entry } of entries) {
    if ("file" in entry) continue;
    it(`${column}: ${entry.name}`, async () => void (await entry.mistake(await newScene())));
    it(`${column}: ${entry.name}, with healthy input`, async () =>
      void (await entry.healthy(await newScene())));
  }
});

it("each public call and each command is in a column, which lists nothing else", () => {
  const exported = readFileSync(join(root, "test/api.txt"), "utf8").match(
    /(?<=^ {2})([a-z]\w*|[A-Z]\w*Provider)$/gm,
  )!;
  const { program } = defineProgram();
  const visible = program.createHelp().visibleCommands(program);
  const commands = program.commands
    .filter((command) => visible.includes(command))
    .map((command) => `copse:${command.name()}`);
  const all = new Set([...exported, ...methodsOf(Copse.prototype), ...commands]);
  expect([...new Set(listed.filter(Boolean))].sort()).toEqual([...all].sort());
});

function methodsOf(prototype: object): string[] {
  if (prototype === EventTarget.prototype) return [];
  const own = Object.entries(Object.getOwnPropertyDescriptors(prototype))
    .filter(([name, { value }]) => typeof value === "function" && name !== "constructor")
    .map(([name]) => `.${name}`);
  return [...own, ...methodsOf(Object.getPrototypeOf(prototype))];
}
