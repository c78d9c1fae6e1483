/** Finds what the user would lose with the page: a dialog, an outcome, or a half-filled form. */

export function hasOpenWork(root: ParentNode): boolean {
  if (root.querySelector("dialog[open], [data-open]") !== null) return true;
  const fields = root.querySelectorAll<HTMLInputElement>("form[data-draft] :is(input, textarea)");
  return (
    [...fields].some(({ type, value }) => type !== "checkbox" && value !== "") ||
    [...root.querySelectorAll("*")].some(({ shadowRoot }) => shadowRoot && hasOpenWork(shadowRoot))
  );
}
