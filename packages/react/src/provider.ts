/** The client of the hooks. */
"use client";
import { type ConnectOptions, type Copse, type HydratedValue, open } from "@copse/client";
import {
  createContext,
  createElement,
  type ReactElement,
  type ReactNode,
  useContext,
  useEffect,
  useState,
} from "react";
import { renderedContext, useRendered } from "./rendered.ts";
import { closeAfterRenewals } from "./renewals.ts";

const context = createContext<Copse | null>(null);
let hasWarned = false;

/** The props of `CopseProvider`. */
export interface CopseProviderProps {
  /** The hub's URL. The component opens a client for it, and closes that client. */
  readonly url?: string | readonly string[];
  /** The options of that client. They are read again only when the URL changes. */
  readonly options?: ConnectOptions;
  /** Your own client, which you must close. Pass null while you have none. */
  readonly value?: Copse | null;
  /** By path: what the server has read, for each `useNode` without its own `hydrated`. */
  readonly hydrated?: Readonly<Record<string, HydratedValue>>;
  /** The components whose hooks use the client. */
  readonly children?: ReactNode;
}

/**
 * Provides a client for all hooks below it.
 * @example const App = () => createElement(CopseProvider, { url: "ws://127.0.0.1:7181" }, "…");
 */
export function CopseProvider({
  url,
  options,
  value,
  hydrated,
  children,
}: CopseProviderProps): ReactElement {
  const [own, setOwn] = useState<Copse | null>(null);
  const urls = JSON.stringify(url);
  // biome-ignore lint/correctness/useExhaustiveDependencies: options are new in each render
  useEffect(() => {
    if (url === undefined) return;
    const copse = open(url, options);
    setOwn(copse);
    return () => {
      setOwn(null);
      closeAfterRenewals(copse);
    };
  }, [urls]);
  const hasNoHub = url === undefined && value === undefined;
  useEffect(() => {
    if (!hasNoHub || hasWarned) return;
    hasWarned = true;
    console.warn(
      "copse: CopseProvider has no url, so the page shows only defaults. Was a variable such as VITE_COPSE_URL missing in the build?",
    );
  }, [hasNoHub]);
  const client = url === undefined ? (value ?? null) : own;
  const rendered = useRendered(client, hydrated);
  return createElement(
    context.Provider,
    { value: client },
    createElement(renderedContext.Provider, { value: rendered }, children),
  );
}

/** Returns the client; null on the server and at first. */
export function useCopse(): Copse | null {
  return useContext(context);
}
