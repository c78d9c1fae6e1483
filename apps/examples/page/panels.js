/** The lock, the election, the service and the members, live from the hub, and their buttons. */
import { open } from "@copse/client";
import { group } from "@copse/recipes/group";
import { services } from "@copse/recipes/service";
import { members } from "./hub.js";

const membersEveryMs = 250;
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

/** A lock and an election are both a queue of znodes, in which the first one wins. */
function followQueue(copse, id, path, first, others) {
  group(copse, path).members.subscribe((places) =>
    show(
      id,
      places.map(({ data }, at) => (at === 0 ? [data, first, "good"] : [data, others])),
    ),
  );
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
  const report = (text, isBusy) => {
    byId("outcome").textContent = text;
    for (const one of document.querySelectorAll("button")) one.ariaDisabled = String(isBusy);
  };
  report(`${button.textContent} …`, true);
  try {
    const response = await fetch(`/actions/${button.value}`, { method: "POST" });
    report(await response.text(), false);
  } catch {
    report("The demo has ended. Run npm run demo again.", false);
  }
}

// Without the demo's server there are no workers, and the page has only its shops.
if (document.documentElement.dataset.members !== undefined) {
  byId("demo").hidden = false;
  // Without a session, it can also read from a member that has no majority.
  const copse = open(members, { name: "demo page", readOnly: true });
  followQueue(copse, "lock", "/locks/counter", "holds it", "waits");
  followQueue(copse, "election", "/election/scheduler", "leads", "stands by");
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
