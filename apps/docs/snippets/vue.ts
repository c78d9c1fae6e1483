/** Vue: a shallow ref that follows the store for as long as its caller's scope lives. */
import type { NodeStore } from "copse/client";
import { defineComponent, getCurrentInstance, h, onScopeDispose, shallowRef } from "vue";
import type { WebConfig } from "./web-config.ts";

export function useStore<T>(store: NodeStore<T>) {
  const value = shallowRef(store.get());
  // A server never ends a scope, so it doesn't subscribe.
  if (typeof window === "undefined") return value;
  const stop = store.subscribe((next) => (value.value = next));
  onScopeDispose(stop, true); // true: a route's guard has no scope, and that's fine
  const config = getCurrentInstance()?.appContext.config;
  if (config) config.errorHandler ??= (error) => reportError(error);
  return value;
}

export const Theme = defineComponent({
  props: { config: { type: Object as () => NodeStore<WebConfig>, required: true } },
  setup({ config }) {
    const web = useStore(config);
    return () => h("p", web.value.theme.toLowerCase());
  },
});
