/**
 * Twenty shops that take part in rollouts. Each has its own reader and key, as if it were the page
 * of another visitor.
 */

import { canaries } from "copse/client/canary";
import { defineNode, openReader } from "copse/client/reader";
import { members } from "./hub.js";

const Settings = defineNode("/config/shop");
const goods = [
  ...["Apples", "Bread", "Candles", "Dates", "Eggs", "Figs", "Grapes", "Honey", "Ink", "Jam"],
  ...["Kites", "Lemons", "Maps", "Nuts", "Olives", "Pears", "Quilts", "Rice", "Soap", "Tea"],
];
const wall = document.getElementById("wall");

/** For each shop that shows a rejection, a function that removes the mark. */
const rejections = new Map();

function summarize() {
  const count = (state) => wall.querySelectorAll(`[data-state="${state}"]`).length;
  const [stable, trial, rejected] = ["stable", "trial", "rejected"].map(count);
  document.getElementById("summary").textContent =
    rejected > 0
      ? `${rejected} tried a bad value and went back to the last good one. ${stable} never saw it.`
      : trial > 0
        ? `${trial} are trying a new value. ${stable} have the stable one.`
        : `${stable} have the stable value.`;
}

for (const [at, name] of goods.entries()) {
  const shop = document.getElementById("shop").content.firstElementChild.cloneNode(true);
  shop.querySelector("h3").textContent = name;
  wall.append(shop);
  const mark = (state, note) => {
    rejections.delete(shop);
    if (state === "rejected") rejections.set(shop, () => mark("stable", noteOf(store)));
    // A value that works is on trial, so the rejections belong to an earlier rollout.
    if (state === "trial") for (const clear of rejections.values()) clear();
    shop.dataset.state = state;
    shop.querySelector(".note").textContent = note;
    summarize();
  };
  // The shops share a page, so an uncaught error of one would count for all.
  const rollout = canaries({ key: name, errors: false });
  // They stay connected while you drive a rollout from another tab.
  const store = openReader(members, { whenHidden: "follow" }).store(Settings, { rollout });
  let hasRejected = false;
  store.subscribe((settings) => {
    if (settings === undefined) return;
    try {
      const { locale, currency } = settings;
      const prices = new Intl.NumberFormat(locale, { style: "currency", currency });
      shop.querySelector(".price").textContent = prices.format(2.5 + at * 0.7);
      // The mark of a rejection stays over the return to the last good value.
      if (!hasRejected) mark(store.isCanary ? "trial" : "stable", noteOf(store));
      hasRejected = false;
    } catch (error) {
      hasRejected = true;
      mark("rejected", `rejected ${settings?.locale}`);
      store.reject(error);
    }
  });
}

function noteOf(store) {
  return `${store.get()?.locale}${store.isCanary ? ", on trial" : ""}`;
}
