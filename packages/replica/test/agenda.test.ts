import { expect, it } from "vitest";
import { Agenda, type Step } from "../src/agenda.ts";

function recording() {
  const agenda = new Agenda();
  const ran: Step[] = [];
  const register = (step: Step, then = (): void => {}) =>
    agenda.register(step, {
      run: () => {
        ran.push(step);
        then();
      },
    });
  return { agenda, ran, register };
}

it("runs only listed tasks, once each, in the order of the steps", () => {
  const { agenda, ran, register } = recording();
  register("watches");
  const closes = register("closes");
  for (const list of [register("deliveries"), closes, closes, register("lapses")]) list();
  agenda.finish();
  expect([ran, agenda.needsTurn]).toEqual([["lapses", "closes"], true]);
  agenda.send();
  expect([ran, agenda.needsTurn]).toEqual([["lapses", "closes", "deliveries"], false]);
});

it("leaves a task for the next turn if it is listed after its step", () => {
  const { agenda, ran, register } = recording();
  const [earlier, later] = [register("proposals"), register("closes")];
  const own: () => void = register("watches", () => {
    if (ran.length === 1) for (const list of [earlier, own, later]) list();
  });
  own();
  agenda.finish();
  expect([ran, agenda.needsTurn]).toEqual([["watches", "closes"], true]);
  agenda.finish();
  expect(ran.slice(2)).toEqual(["proposals", "watches"]);
});

it("causes no turn for a task that waits", () => {
  const agenda = new Agenda();
  let isReady = false;
  agenda.register("subscriptions", { run: () => {}, isReady: () => isReady })();
  expect(agenda.needsTurn).toBe(false);
  isReady = true;
  expect(agenda.needsTurn).toBe(true);
});
