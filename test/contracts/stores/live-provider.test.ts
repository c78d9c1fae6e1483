/** The server component of `@copse/react`. `runtimes/next-example` renders it in Next.js. */
import { LiveProvider } from "@copse/react/server";
import { expect, it, onTestFinished, vi } from "vitest";

it("refuses to guess the hub's URL in production", async () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv("NODE_ENV", "production").stubEnv("COPSE_URL", "");
  await expect(LiveProvider({ read: [] })).rejects.toThrow("set COPSE_URL, or pass url");
});
