/** Vue: a shallow ref that follows the store for as long as the component is mounted. */
import type { NodeStore } from "copse/client";
import { defineComponent, h, onErrorCaptured, onScopeDispose, shallowRef } from "vue";
import type { WebConfig } from "./web-config.ts";

export function useStore<T>(store: NodeStore<T>) {
  const value = shallowRef(store.get());
  onScopeDispose(
    store.subscribe((next) => {
      value.value = next;
    }),
  );
  // Vue catches render errors. This hook gets those of child components, so use the value there.
  onErrorCaptured((error) => store.reject(error, value.value));
  return value;
}

const Name = ({ theme }: { theme: string }) => h("p", theme.toLowerCase());

export const Theme = defineComponent({
  props: { config: { type: Object as () => NodeStore<WebConfig>, required: true } },
  setup({ config }) {
    const web = useStore(config);
    return () => h(Name, { theme: web.value.theme });
  },
});
