/** React: hooks below a provider. */
import type { Copse } from "copse/client";
import { CopseProvider, useNode } from "copse/react";
import type { ReactElement } from "react";
import { Web } from "./web-config.ts";

export function App({ copse }: { copse: Copse }): ReactElement {
  return (
    <CopseProvider value={copse}>
      <Theme />
    </CopseProvider>
  );
}

function Theme(): ReactElement {
  const { value } = useNode(Web, { initial: { theme: "light", limit: 20 } });
  return <p>{value.theme}</p>;
}
