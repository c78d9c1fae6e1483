/**
 * With the locale C, WebKit reports the language "C", and some systems report "en-US@posix". uPlot
 * passes the language to `Intl` while it is imported, which throws. Import this module before it.
 */
try {
  Intl.getCanonicalLocales(navigator.language);
} catch {
  Object.defineProperty(navigator, "language", { value: "en" });
}
