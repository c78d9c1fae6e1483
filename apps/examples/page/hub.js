/** The hub's members: from `?hub=`, or as `npm run demo` has written them into the page. */
export const members = (
  new URLSearchParams(location.search).get("hub") ??
  document.documentElement.dataset.members ??
  `ws://${location.hostname}:7181`
).split(",");
