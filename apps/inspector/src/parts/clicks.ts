/** The second click of a double click may land on a button that the first one made appear. */
export function onlyFirstClick(event: MouseEvent): void {
  if (event.detail > 1) event.preventDefault();
}
