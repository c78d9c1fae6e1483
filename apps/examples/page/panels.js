/** The lock, the election, the service and the members, live from the hub, and their buttons. */
import { open } from "copse/client";
import { group } from "copse/recipes/group";
import { services } from "copse/recipes/service";
import { members } from "./hub.js";

const membersEveryMs = 250;
const ended = "The demo has ended. Run npm run demo again.";
/** By worker, the token up to which it has given up its places. */
let stopped = {};
const byId = (id) => document.getElementById(id);
const element = (tag, textContent) => Object.assign(document.createElement(tag), { textContent });

/** @param rows each has a name, a state, and the tone of that state */
function show(id, rows) {
  const items = rows.map(([name, state, tone = ""]) => {
    const item = element("li", "");
    item.className = tone;
    item.append(element("b", name), " ", element("span", state));
    return item;
  });
  byId(id).replaceChildren(...(items.length > 0 ? items : [element("li", "nobody")]));
}

/**
 * A lock and an election are both a queue of znodes, in which the first one wins. Returns a
 * function that shows it again.
 */
function followQueue(copse, id, path, first, others) {
  const places = group(copse, path).members;
  const rowOf = ({ data, token }, at) => {
    if (token <= stopped[data]) return at === 0 ? [data, "has stopped", "bad"] : [data, "gave up"];
    return at === 0 ? [data, first, "good"] : [data, others];
  };
  const render = () => show(id, places.get().map(rowOf));
  places.subscribe(render);
  return render;
}

/** Without a quorum, the hub can't delete a place, so only a worker knows that it stopped. */
async function followStops(onChange) {
  try {
    const reported = await (await fetch("/stopped.json")).text();
    if (reported !== JSON.stringify(stopped)) {
      stopped = JSON.parse(reported);
      for (const render of onChange) render();
    }
    setTimeout(followStops, membersEveryMs, onChange);
  } catch {
    byId("outcome").textContent = ended;
  }
}

async function followMembers(copse) {
  try {
    const { members: all } = await copse.ensemble({ timeoutMs: 2_000 });
    const up = all.filter(({ state }) => state === "up").length;
    const hasMajority = up > all.length / 2;
    const stateOf = ({ state, role }) => {
      if (state === "down") return ["down", "bad"];
      if (!hasMajority) return ["only reads"];
      return role === "leader" ? ["leads", "good"] : ["follows"];
    };
    show(
      "members",
      all.map((member) => [`Member ${member.id}`, ...stateOf(member)]),
    );
    const living = all.find(({ state }) => state === "up");
    byId("inspector").href = members[living.id - 1].replace("ws:", "http:");
    byId("quorum").textContent =
      `${up} of ${all.length} are up: ${hasMajority ? "a quorum" : "no quorum"}`;
  } catch {
    byId("quorum").textContent = "No member answers";
  }
  setTimeout(followMembers, membersEveryMs, copse);
}

/** `disabled` would take the keyboard's focus away. */
async function press(button) {
  if (button.ariaDisabled === "true") return;
  const part = button.closest("#demo, #values");
  const report = (text, isBusy) => {
    part.querySelector("[role=status]").textContent = text;
    for (const one of part.querySelectorAll("button")) one.ariaDisabled = String(isBusy);
  };
  report(`${button.textContent} …`, true);
  try {
    const response = await fetch(`/actions/${button.value}`, { method: "POST" });
    report(await response.text(), false);
  } catch {
    report(ended, false);
  }
}

// Without the demo's server there are no workers, and the page has only its shops.
if (document.documentElement.dataset.members !== undefined) {
  byId("demo").hidden = false;
  byId("values").hidden = false;
  document.querySelector("nav").hidden = false;
  // Without a session, it can also read from a member that has no majority.
  const copse = open(members, { name: "demo page", readOnly: true });
  followStops([
    followQueue(copse, "lock", "/locks/counter", "holds it", "waits"),
    followQueue(copse, "election", "/election/scheduler", "leads", "stands by"),
  ]);
  copse.store("/counter").subscribe((count) => byId("count").replaceChildren(count ?? "…"));
  services(copse)
    .discover("prices")
    .instances.subscribe((all) =>
      show(
        "service",
        all.map(({ meta, url }) => [meta?.name, url.replace("http://", ""), "good"]).sort(),
      ),
    );
  followMembers(copse);
  for (const button of document.querySelectorAll("button"))
    button.addEventListener("click", () => press(button));
}
