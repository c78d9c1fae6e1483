import { defineFlags, flagValue } from "copse/openfeature/values";
import { CopseProvider, useNode } from "copse/react";
import type { ReactNode } from "react";

const Flags = defineFlags("/config/flags");

function Checkout() {
  const isNew = flagValue(useNode(Flags).value, "new-checkout", false);
  return <h1>{isNew ? "new" : "old"} checkout</h1>;
}

export default function App({ children }: { children?: ReactNode }) {
  return (
    <CopseProvider url={import.meta.env.VITE_COPSE_URL} options={{ readOnly: true }}>
      <Checkout />
      {children}
    </CopseProvider>
  );
}
