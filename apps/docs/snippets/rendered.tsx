/** React on a page that a server has rendered: it has read `hydrated`, and passes it on. */
import type { HydratedValue } from "copse/client";
import { CopseProvider, useNode } from "copse/react";
import type { ReactElement } from "react";
import { Web } from "./web-config.ts";

interface Props {
  readonly url: string;
  /** On the server: `await liveValues(url).read(Web)`. */
  readonly hydrated: HydratedValue;
}

export function Page({ url, hydrated }: Props): ReactElement {
  return (
    <CopseProvider url={url} options={{ readOnly: true }}>
      <Limit hydrated={hydrated} />
    </CopseProvider>
  );
}

function Limit({ hydrated }: Pick<Props, "hydrated">): ReactElement {
  const { value } = useNode(Web, { hydrated });
  return <p>{value?.limit}</p>;
}
