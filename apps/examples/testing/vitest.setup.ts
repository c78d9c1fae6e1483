import { startHub } from "copse/hub";
import { afterAll } from "vitest";

const hub = await startHub({ apply: "config" });
process.env.COPSE_URL = process.env.VITE_COPSE_URL = hub.url;
afterAll(() => hub.close());
