"use client";
import { CopseProvider } from "copse/react";
import type { ReactNode } from "react";

/** One WebSocket for all values and flags of the page. */
export function Live({ url, children }: { url: string; children: ReactNode }) {
  return (
    <CopseProvider url={url} options={{ readOnly: true }}>
      {children}
    </CopseProvider>
  );
}
