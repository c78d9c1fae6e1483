/** The reservations that the inspector and the command list, from a simulated hub. */
// @module-tag ci

import { reservationsAt } from "@copse/analysis/diagnosis";
import type { Copse } from "@copse/client";
import { TestEnsemble } from "@copse/testing";
import { afterEach, beforeEach, expect, it } from "vitest";
import { findReservations } from "../src/model/reservations.ts";

let copse: Copse;

beforeEach(async () => {
  copse = await new TestEnsemble().connect();
});
afterEach(() => copse.close());

const reserve = (path: string) => copse.create(path, "cart", { ttl: 60_000, parents: true });

it("lists 20 reservations, also without /locks, and says if there are more", async () => {
  const found = async () => {
    const { rows, isWhole } = await findReservations(copse, "");
    return [rows.length, isWhole];
  };
  expect(await found()).toEqual([0, true]);
  for (let seat = 0; seat < 20; seat++) await reserve(`/seats/${seat}`);
  expect(await found()).toEqual([20, true]);
  await reserve("/seats/20");
  expect(await found()).toEqual([20, false]);
});

it("leaves out a reservation that ends while it is being listed", async () => {
  const paths = ["/seats/1", "/seats/2"];
  for (const path of paths) await reserve(path);
  const [rows] = await Promise.all([reservationsAt(copse, paths), copse.delete("/seats/1")]);
  expect(rows).toMatchObject([{ path: "/seats/2", owner: "cart" }]);
});
