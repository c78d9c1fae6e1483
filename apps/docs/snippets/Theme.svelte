<script lang="ts">
// Svelte: a store has subscribe, which calls at once and returns a function that ends it. So `$config` works as it is.
import type { Store } from "copse/client";
import type { WebConfig } from "./web-config.ts";

const { config }: { config: Store<WebConfig> } = $props();
</script>

<p>{$config.theme}</p>
