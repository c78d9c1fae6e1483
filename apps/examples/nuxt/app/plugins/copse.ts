import type { HydratedValue } from "copse/client";
import { canaries } from "copse/client/canary";
import { defineNode, openReader } from "copse/client/reader";

const Shop = defineNode<{ banner: string }>("/config/shop");
const initial = { banner: "Welcome" };

export default defineNuxtPlugin(async (nuxt) => {
  const url = useRuntimeConfig().public.copseUrl;
  const rendered = useState<HydratedValue | undefined>("shop");
  if (import.meta.server) {
    const { liveValues } = await import("copse/client/server");
    rendered.value = await liveValues(url).read(Shop, { initial });
  } else {
    // A rollout must also see what the error page and NuxtErrorBoundary catch.
    nuxt.hook("vue:error", (error) => reportError(error));
  }
  // A reader connects only for a listener, so the server's reader opens nothing.
  const reader = openReader(url);
  const shop = reader.store(Shop, { initial, hydrated: rendered.value, rollout: canaries() });
  return { provide: { shop } };
});
