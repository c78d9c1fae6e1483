/** The page never waits for an issuer; its last metadata stay valid while it does not answer. */
import type { Logger } from "pino";
import { RecurringFault } from "../fault.ts";
import type { IdentitySettings } from "./identity-file.ts";
import { discover, faultOf, isTrustedUrl } from "./key-set.ts";

export interface PageProvider {
  readonly issuer: string;
  readonly clientId: string;
  readonly scopes: readonly string[];
  readonly audience: readonly string[];
  readonly authorizationEndpoint: string;
  readonly tokenEndpoint: string;
}

const freshMs = 600_000;
const againMs = 5_000;
/** For an issuer that has never answered. Requests for the page must not flood it. */
const retryMs = 1_000;

export class PageLogins {
  readonly failure: RecurringFault = new RecurringFault();
  readonly #settings: () => IdentitySettings;
  #known: {
    readonly of: IdentitySettings;
    readonly at: number;
    readonly provider: PageProvider | null;
  } | null = null;
  #lastFetch: { readonly of: IdentitySettings; readonly at: number } | null = null;
  #fetching: Promise<void> | null = null;
  readonly #logger: Logger;
  /** The last logged one. */
  #fault: string | null = null;

  constructor(settings: () => IdentitySettings, logger: Logger) {
    this.#settings = settings;
    this.#logger = logger;
  }

  /** Null without a provider, "unknown" if its issuer does not answer. */
  async provider(): Promise<PageProvider | null | "unknown"> {
    const settings = this.#settings();
    if (settings.page === null) return null;
    const isFresh = this.#known?.of === settings && performance.now() - this.#known.at < freshMs;
    if (!isFresh) await this.#fetchEndpoints(settings);
    return this.#known?.of === settings ? this.#known.provider : "unknown";
  }

  get origins(): readonly string[] {
    const settings = this.#settings();
    if (settings.page === null) return [];
    if (this.#known?.of !== settings) void this.#fetchEndpoints(settings);
    const provider = this.#known?.of === settings ? this.#known.provider : null;
    const issuer = settings.issuers.find(({ name }) => name === settings.page?.issuer)!.issuer;
    const urls = provider === null ? [issuer] : [provider.tokenEndpoint];
    return urls.filter((url) => isTrustedUrl(url)).map((url) => new URL(url).origin);
  }

  #fetchEndpoints(settings: IdentitySettings): Promise<void> {
    if (this.#fetching !== null) return this.#fetching;
    const pauseMs = this.#known?.of === settings ? againMs : retryMs;
    const now = performance.now();
    if (this.#lastFetch?.of === settings && now - this.#lastFetch.at < pauseMs)
      return Promise.resolve();
    this.#lastFetch = { of: settings, at: now };
    this.#fetching = this.#fetch(settings).finally(() => {
      this.#fetching = null;
    });
    return this.#fetching;
  }

  async #fetch(settings: IdentitySettings): Promise<void> {
    const { page, issuers } = settings;
    const issuer = issuers.find(({ name }) => name === page?.issuer);
    if (page === null || issuer === undefined) return;
    try {
      const { authorization_endpoint: authorization, token_endpoint: token } = await discover(
        issuer.issuer,
      );
      if (!isTrustedUrl(String(authorization)) || !isTrustedUrl(String(token)))
        throw new Error("authorization_endpoint and token_endpoint must be https URLs");
      const { clientId, scopes } = page;
      const endpoints = {
        authorizationEndpoint: String(authorization),
        tokenEndpoint: String(token),
      };
      this.#known = {
        of: settings,
        at: performance.now(),
        provider: {
          issuer: issuer.name,
          clientId,
          scopes,
          audience: issuer.audience,
          ...endpoints,
        },
      };
      this.#fault = null;
      this.failure.end();
    } catch (error) {
      // The next request tries again.
      const fault = faultOf(error);
      const words = "the page can't offer login with this issuer";
      this.failure.note({
        subject: `Issuer ${issuer.name}: no login`,
        severity: "note",
        text: `${words}: ${fault}`,
        remedy: "Check that this member can reach the issuer.",
      });
      if (fault !== this.#fault) this.#logger.warn({ issuer: issuer.issuer, why: fault }, words);
      this.#fault = fault;
    }
  }
}
