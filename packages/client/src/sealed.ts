/**
 * Values that the hub can't read, sealed with AES-GCM for their path. The hub could return an older
 * one.
 */
import { checkNames, checkOptions } from "./calls/arguments.ts";
import { decodeBase64, encodeBase64 } from "./calls/base64.ts";
import type { ReadOptions, UpdateOptions, UpdateResult } from "./calls/call.ts";
import { updateOptions } from "./calls/operations.ts";
import type { Copse } from "./client.ts";
import { CopseError } from "./errors.ts";
import { LiveStore, type NodeStore, type StoreSink } from "./following/live-store.ts";
import type { NodeDefinition } from "./following/node-schema.ts";
import { PathRecord } from "./following/path-record.ts";
import { revise } from "./updates/revision.ts";

/** The text of an error may quote the secret. */
const fixedReason = "a sealed value can't be used";

/** The keys for encrypted values. The first encrypts, and each of them decrypts. */
export type SealingKeys = readonly {
  /** Names the key in each sealed value. */
  readonly id: string;
  /** The secret key. */
  readonly key: CryptoKey;
}[];

/**
 * Returns methods that encrypt values in the client, so that the hub never sees them.
 * @example
 * const aes = { name: "AES-GCM", length: 256 };
 * const key = await crypto.subtle.generateKey(aes, false, ["encrypt", "decrypt"]);
 * await sealed(copse, [{ id: "2026", key }]).update(client.textNode("/jobs/key"), () => "Hello");
 */
export function sealed(copse: Copse, keys: SealingKeys): Sealed {
  if (keys.length === 0) throw new CopseError("BAD_ARGUMENTS", "sealed needs a key");
  return new Sealed(copse, keys);
}

/** Reads and writes values that are encrypted in the client. */
export class Sealed {
  /** Keeps Vue from wrapping it in a proxy, which has no private fields. */
  protected readonly __v_skip = true;
  readonly #copse: Copse;
  readonly #keys: SealingKeys;

  constructor(copse: Copse, keys: SealingKeys) {
    this.#copse = copse;
    this.#keys = keys;
  }

  /** Encrypts a string for the znode at `path`. */
  async seal(path: string, text: string): Promise<string> {
    // The encoder would make "" or "[object Object]" of it. A Buffer or a URL has its own text.
    if (text == null || (typeof text === "object" && /\[object |\ufffd/.test(String(text))))
      throw new TypeError("only a string can be sealed");
    const { id, key } = this.#keys[0]!;
    const iv = crypto.getRandomValues(new Uint8Array(12));
    const cipher = { name: "AES-GCM", iv, additionalData: new TextEncoder().encode(path) };
    const bytes = await crypto.subtle.encrypt(cipher, key, new TextEncoder().encode(text));
    return ["sealed-1", encodeBase64(iv), encodeBase64(new Uint8Array(bytes)), id].join(" ");
  }

  /**
   * Decrypts the data of the znode at `path`.
   * @throws CopseError SCHEMA
   */
  async open(path: string, data: string | null): Promise<string> {
    const [format, iv = "", bytes = "", ...id] = (data ?? "").split(" ");
    const known = this.#keys.find((one) => format === "sealed-1" && one.id === id.join(" "));
    if (!known) throw new CopseError("SCHEMA", "it is not sealed with a known key", { path });
    try {
      const cipher = {
        name: "AES-GCM",
        iv: decodeBase64(iv),
        additionalData: new TextEncoder().encode(path),
      };
      const text = await crypto.subtle.decrypt(cipher, known.key, decodeBase64(bytes));
      return new TextDecoder("utf-8", { ignoreBOM: true }).decode(text);
    } catch {
      throw new CopseError("SCHEMA", "it was changed or moved after it was sealed", { path });
    }
  }

  /** Reads and decrypts a value. */
  async get<T>(node: NodeDefinition<T>, options?: ReadOptions): Promise<UpdateResult<T>> {
    const { data, stat } = await this.#copse.get(node.path, options);
    return { value: node.parse(await this.open(node.path, data)), stat };
  }

  /** Changes an encrypted value with compare-and-set, with the options of the client's `update`. */
  async update<T>(
    node: NodeDefinition<T>,
    change: (value?: T) => T | Promise<T>,
    options: UpdateOptions & {
      /** The value that `change` gets if the znode is missing. */
      readonly initial?: T;
    } = {},
  ): Promise<UpdateResult<T>> {
    checkOptions("update", options, updateOptions);
    const { initial, ...terms } = options;
    let value: T | undefined;
    const reseal = async (data?: string): Promise<string> => {
      const text = data ? await this.open(node.path, data) : null;
      const given = (text === null ? initial : node.parse(text)) as T;
      const revised = await revise(node, text, given, change);
      [, value] = revised;
      return this.seal(node.path, revised[0]);
    };
    const { stat } = await this.#copse.update(node.path, reseal, terms);
    return { value: value as T, stat };
  }

  /** Returns a store of the decrypted value. */
  store<T>(node: NodeDefinition<T>, options: { readonly initial: T }): NodeStore<T> {
    checkNames("store", options, ["initial"]);
    const { initial } = options;
    const { user } = this.#copse.calls;
    let source: LiveStore<string>;
    /** Of the decrypted data, which no other store may see. */
    let record = new PathRecord();
    let recordUser = user.get();
    const show = (): void => {
      const { good, error } = record.choose(node);
      store.show("live", good ? (good.value as T) : initial, error, good?.version.stat);
    };
    const follow = (sink: StoreSink<T>): (() => void) => {
      if (recordUser !== user.get()) [record, recordUser] = [new PathRecord(), user.get()];
      // An earlier source would call no listener if the hub only confirms its value.
      const own = this.#copse.store(node.path) as LiveStore<string>;
      source = own;
      let newest = 0;
      const stop = own.subscribe((sealedData) => {
        const state = ++newest; // An older one may take longer to open.
        const { status, stat, error } = own;
        if (status === "missing") {
          record.accept(undefined, false);
          sink.missing();
        } else if (status === "denied") sink.denied(node.path);
        // The source tries again after a full budget, so it must still be stopped.
        else if (status === "failed") sink.failed(error!, error!.code === "QUOTA_EXCEEDED");
        else if (status === "live")
          this.open(node.path, sealedData).then(
            (data) => {
              if (state !== newest) return;
              record.accept({ data, stat: stat! }, false);
              show();
            },
            (fault) => state === newest && sink.invalid(fault),
          );
      });
      return () => {
        newest++;
        stop();
      };
    };
    const store: LiveStore<T> = new LiveStore(initial, follow, this.#copse.clock, user, {
      faulted: () => source.fault(fixedReason),
      rejected: (error, mzxid) => {
        record.reject(mzxid, error);
        show();
      },
    });
    return store;
  }
}
