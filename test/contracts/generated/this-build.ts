/** The client and the recipes in one module, which `previousClient` bundles for that release. */
export * from "@copse/client";
export * from "@copse/recipes/cron";
export * from "@copse/recipes/election";
export * from "@copse/recipes/lock";
export * from "@copse/recipes/multi-lock";
export * from "@copse/recipes/own";
export * from "@copse/recipes/read-write-lock";
export * from "@copse/recipes/semaphore";
export * from "@copse/recipes/service";
export * from "@copse/recipes/work-queue";
