import react from "@vitejs/plugin-react";
import { startHub } from "copse/hub";
import { defineConfig } from "vite";

export default defineConfig(async ({ command, isPreview, mode }) => {
  // Under `copse dev` or Playwright, and after a restart of Vite, there is a hub already.
  if (command === "serve" && !isPreview && !process.env.VITE_COPSE_URL) {
    const data = mode === "test" ? undefined : ".copse/dev"; // Vitest gets temporary data
    const hub = await startHub({ data, apply: "config" });
    process.env.VITE_COPSE_URL = hub.url;
  }
  return { plugins: [react()] };
});
