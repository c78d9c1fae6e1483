<script lang="ts">
// Svelte: a copse store is also a Svelte store, so `$config` works as it is.
import type { NodeStore } from "copse/client";
import type { WebConfig } from "./web-config.ts";

const { config }: { config: NodeStore<WebConfig> } = $props();

// If rendering throws, reject the value and render again with the last good value.
function onerror(error: unknown, reset: () => void): void {
  const bad = config.get();
  setTimeout(() => {
    config.reject(error, bad);
    if (config.get() !== bad) reset();
  });
}
</script>

<svelte:boundary {onerror}>
  <p>{$config.theme.toLowerCase()}</p>
</svelte:boundary>
