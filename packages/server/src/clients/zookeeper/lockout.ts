/**
 * Notices ZooKeeper clients that the settings let in, but that the rules deny everything. The first
 * rules do that, because they name only the roles of tokens.
 *
 * Invariant: it only advises. Nothing is granted until an admin adds the rule.
 */
import { demanded, type Identity, permissions, rulesPath } from "@copse/protocol";
import { lockoutSubject } from "@copse/protocol/layouts";
import { documentOf, type Member } from "@copse/replica";
import type { FaultSource, MemberFault } from "../../fault.ts";
import type { ZookeeperSettings } from "../../settings/config.ts";
import type { ZookeeperLogins } from "./logins.ts";

const namesMax = 5;
/** The root may have any number of children. */
const visitedMax = 100;

export class Lockout implements FaultSource {
  readonly #settings: ZookeeperSettings;
  readonly #logins: ZookeeperLogins;
  readonly #tree: () => Member["tree"];
  /** By the compiled rules, because each request for statistics asks. */
  readonly #documents: WeakMap<object, ReturnType<typeof documentOf>> = new WeakMap();

  constructor(settings: ZookeeperSettings, logins: ZookeeperLogins, tree: () => Member["tree"]) {
    this.#settings = settings;
    this.#logins = logins;
    this.#tree = tree;
  }

  get faults(): readonly MemberFault[] {
    const tree = this.#tree();
    if (tree.rules === null) return [];
    if (!this.#documents.has(tree.rules))
      this.#documents.set(tree.rules, documentOf(tree.find(rulesPath)?.value ?? null));
    return this.under(this.#documents.get(tree.rules)!);
  }

  /** The fault that these rules cause, if any. */
  under(document: ReturnType<typeof documentOf>): readonly MemberFault[] {
    if (document === null || typeof document === "string" || document.otherwise !== "deny")
      return [];
    const items = document.rules.flatMap(({ grants }) => grants.map(({ item }) => item));
    const granted = items
      .filter(({ scheme, perms }) => scheme !== "world" || perms.join() !== "read")
      .flatMap(demanded);
    const clients = this.#unnamed(granted);
    if (clients.length === 0) return [];
    const shown = clients.slice(0, namesMax);
    const more = clients.length > namesMax ? ` and ${clients.length - namesMax} more` : "";
    const names = shown.map(({ scheme, id }) => `${scheme}:${id}`).join(", ") + more;
    const ruled = document.rules.flatMap(({ segments: [top] }) =>
      top?.kind === "literal" ? top.name : [],
    );
    const allow = shown.map((client) => ({ ...client, perms: permissions }));
    const rule = JSON.stringify({ path: `/${this.#example(ruled, shown[0]!)}/**`, allow });
    return [
      {
        severity: "note",
        subject: lockoutSubject,
        text: `No rule names the ZooKeeper clients ${names}, so they get NOAUTH, also on their own znodes`,
        remedy: `Add a rule for each of their subtrees, such as ${rule}, with copse rules set FILE --create-roots. ACLs still apply.`,
      },
    ];
  }

  #unnamed(granted: readonly Identity[]): readonly Identity[] {
    const has = (...schemes: string[]): boolean =>
      granted.some(({ scheme }) => schemes.includes(scheme));
    // Such a grant may be meant for any of them.
    if (has("world", "ip", "digest")) return [];
    const { trust = [], tlsListen, requiresCertificate, trustsCertificates } = this.#settings;
    const ids = new Set(granted.flatMap(({ scheme, id }) => (scheme === "sasl" ? id : [])));
    const isEachNamed = [...ids].some((id) => id === "anyone" || id.includes("{"));
    const users = [...(this.#logins.passwords?.keys() ?? [])]
      .filter((id) => !isEachNamed && !ids.has(id) && !(id === "super" && ids.size > 0))
      .map((id) => ({ scheme: "sasl", id }))
      .filter((user) => !this.#logins.passesRules(user));
    if (tlsListen !== null && (requiresCertificate || trustsCertificates) && !has("x509"))
      users.push({ scheme: "x509", id: "CN=NAME" });
    if (users.length > 0 || has("sasl", "x509")) return users;
    return trust.map((id) => ({ scheme: "ip", id }));
  }

  /** A child of the root without a rule, if possible one whose ACL names such a client. */
  #example(ruled: readonly string[], { scheme, id }: Identity): string {
    let [found, visited] = [undefined as string | undefined, 0];
    for (const { name, acl } of this.#tree().root.children?.after(null) ?? []) {
      if (++visited > visitedMax) break;
      if (name === "copse" || ruled.includes(name) || !isPlainName(name)) continue;
      if (acl.items.some((item) => item.scheme === scheme)) return name;
      found ??= name;
    }
    return found ?? (scheme === "sasl" && isPlainName(id) && !ruled.includes(id) ? id : "app");
  }
}

/** Another name could be a wildcard in a rule. */
function isPlainName(name: string): boolean {
  return /^\w[\w.-]{0,63}$/.test(name);
}
