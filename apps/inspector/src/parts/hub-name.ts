/** The name that the hub has written into the page, such as "staging". Null if it has none. */
export const hubName: string | null =
  document.querySelector<HTMLMetaElement>('meta[name="application-name"]')?.content ?? null;
