/** React: hooks below a provider. */
import type { CopseReader } from "copse/client/reader";
import { ReaderProvider, useNode } from "copse/react";
import type { ReactElement } from "react";
import { Web } from "./web-config.ts";

export function App({ reader }: { reader: CopseReader }): ReactElement {
  return (
    <ReaderProvider value={reader}>
      <Theme />
    </ReaderProvider>
  );
}

function Theme(): ReactElement {
  const { value } = useNode(Web, { initial: { theme: "light", limit: 20 } });
  return <p>{value.theme}</p>;
}
