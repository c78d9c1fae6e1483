/**
 * One connection's watch on `/zookeeper/config`. The hub watches `/copse/config` in its place, but
 * that znode also changes with each election.
 *
 * Invariant: the watch fires only if the list of members differs from what the client has read.
 */
import { isWithin } from "@copse/protocol";
import { errorNumber } from "./codes.ts";
import type { HubRequest, TranslatedMessage } from "./messages.ts";
import { type ListedEnsemble, listingOf } from "./requests/ensemble.ts";
import { copseConfigPath } from "./requests/own-znodes.ts";

export class ConfigWatch {
  readonly #ensemble: () => ListedEnsemble;
  /** The listing that the client has; null without a watch. */
  #seen: string | null = null;
  /** The client may also watch copse's own znode, so it needs all events of that znode. */
  isShared = false;

  constructor(ensemble: () => ListedEnsemble) {
    this.#ensemble = ensemble;
  }

  get isSet(): boolean {
    return this.#seen !== null;
  }

  /** Follows each request of the client, and returns it as it is to be sent. */
  note(translated: TranslatedMessage): TranslatedMessage {
    const { message, configSince, isOfConfig, write } = translated;
    if (configSince !== undefined)
      this.#seen = configSince >= this.#ensemble().zxid ? this.#listing : "";
    if (isOfConfig !== true) {
      this.isShared ||= translated.coversCopseConfig === true || watchesCopseConfig(message);
      return translated;
    }
    if (message.op === "removeWatch") return this.#removal(translated);
    if (message["watch"] !== true) return translated;
    return {
      ...translated,
      write: (result, output) => {
        this.#seen ??= this.#listing;
        return write(result, output);
      },
    };
  }

  /** Returns true if the watch is due, and ends it. */
  fire(): boolean {
    if (this.#seen === null || this.#seen === this.#listing) return false;
    this.#seen = null;
    return true;
  }

  /** Ignores the hub's answer, because the hub's watch may be about to be renewed. */
  #removal({ message }: TranslatedMessage): TranslatedMessage {
    const write = (): number | undefined => {
      if (this.#seen === null) return errorNumber.noWatcher;
      if (message["check"] !== true) this.#seen = null;
      return undefined;
    };
    return {
      message: this.isShared ? { ...message, check: true } : message,
      write,
      writeError: write,
    };
  }

  get #listing(): string {
    return listingOf(this.#ensemble());
  }
}

function watchesCopseConfig(message: HubRequest): boolean {
  if (message.op === "read") return (message["ops"] as HubRequest[]).some(watchesCopseConfig);
  if (message.op === "addWatch") return isWithin(copseConfigPath, String(message["path"]));
  return message["watch"] === true && message["path"] === copseConfigPath;
}
