/** Angular: one client for the application, and a signal for each value that a component shows. */
import {
  DestroyRef,
  InjectionToken,
  inject,
  type Provider,
  type Signal,
  signal,
} from "@angular/core";
import { type Copse, open } from "copse/client";
import { type WebConfig, webConfig } from "./web-config.ts";

const COPSE = new InjectionToken<Copse>("copse");

/** For the `providers` of `bootstrapApplication`. */
export function provideCopse(url: string): Provider {
  const useFactory = (): Copse => {
    const copse = open(url, { readOnly: true });
    inject(DestroyRef).onDestroy(() => void copse.close());
    return copse;
  };
  return { provide: COPSE, useFactory };
}

/** In a component: `web = injectWebConfig()`, and `web().theme` in its template. */
export function injectWebConfig(): Signal<WebConfig> {
  const store = webConfig(inject(COPSE));
  const value = signal(store.get());
  inject(DestroyRef).onDestroy(store.subscribe((next) => value.set(next)));
  return value.asReadonly();
}
