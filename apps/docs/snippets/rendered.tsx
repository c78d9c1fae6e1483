/** React, rendered on a server. */
import type { HydratedValue } from "copse/client";
import { ReaderProvider, useNode } from "copse/react";
import type { ReactElement } from "react";
import { Web } from "./web-config.ts";

interface Props {
  readonly url: string;
  /** On the server: `await liveValues(url).read(Web, { initial })`. */
  readonly hydrated: HydratedValue;
}

export function Page({ url, hydrated }: Props): ReactElement {
  return (
    <ReaderProvider url={url}>
      <Limit hydrated={hydrated} />
    </ReaderProvider>
  );
}

function Limit({ hydrated }: Pick<Props, "hydrated">): ReactElement {
  const { value } = useNode(Web, { hydrated });
  return <p>{value?.limit}</p>;
}
