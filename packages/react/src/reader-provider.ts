/** The provider of a reader. A page with only this provider loads nothing of the full client. */
"use client";
import type { HydratedValue } from "@copse/client";
import { type CopseReader, openReader, type ReaderOptions } from "@copse/client/reader";
import { createElement, type ReactElement, type ReactNode } from "react";
import { storesContext, useProvided } from "./context.ts";
import { useRendered } from "./rendered.ts";

/** The props of `ReaderProvider`. */
export interface ReaderProviderProps {
  /** The hub's URL. The component opens a reader for it, and closes that reader. */
  readonly url?: string | readonly string[];
  /** The options of that reader. They are read again only when the URL changes. */
  readonly options?: ReaderOptions;
  /** Your own reader, which you must close. Pass null while you have none. */
  readonly value?: CopseReader | null;
  /** By path: what the server has read, for each `useNode` without its own `hydrated`. */
  readonly hydrated?: Readonly<Record<string, HydratedValue>>;
  /** The components whose hooks use the reader. */
  readonly children?: ReactNode;
}

/**
 * Provides a reader, the small client for public values, for `useNode` and `useStatus` below it.
 * @example const App = () => createElement(ReaderProvider, { url: "ws://127.0.0.1:7181" }, "…");
 */
export function ReaderProvider(props: ReaderProviderProps): ReactElement {
  const reader = useProvided("ReaderProvider", props, (url) => openReader(url, props.options));
  const inner = useRendered(reader, props);
  return createElement(storesContext.Provider, { value: reader }, inner);
}
