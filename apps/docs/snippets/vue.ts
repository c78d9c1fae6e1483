/** Vue: a shallow ref that the store sets, for as long as the component is there. */
import type { Store } from "copse/client";
import { defineComponent, h, onScopeDispose, shallowRef } from "vue";
import type { WebConfig } from "./web-config.ts";

function useStore<T>(store: Store<T>) {
  const value = shallowRef(store.get());
  onScopeDispose(
    store.subscribe((next) => {
      value.value = next;
    }),
  );
  return value;
}

export const Theme = defineComponent({
  props: { config: { type: Object as () => Store<WebConfig>, required: true } },
  setup({ config }) {
    const web = useStore(config);
    return () => h("p", web.value.theme);
  },
});
