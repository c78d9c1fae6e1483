/**
 * Keeps a click from reaching an action that the user has not aimed at. Lists are live, so a row
 * that goes, comes or is sorted again puts another row's button under a resting pointer.
 *
 * Invariant: such a button takes no click for a moment, and shows that. The keyboard needs no such
 * care, because rows have keys and so keep their focus.
 */
const pauseMs = 700;

/** The row whose button the pointer was last on, and where that button was. */
let aim: { readonly row: Element; readonly box: DOMRect } | null = null;

function onPointer(event: PointerEvent): void {
  const elements = event.composedPath().filter((one) => one instanceof HTMLElement);
  const [button, row] = ["button", "tr, li"].map((kind) =>
    elements.find((one) => one.matches(kind)),
  );
  const before = aim;
  aim = button && row ? { row, box: button.getBoundingClientRect() } : null;
  if (before === null || aim === null || before.row === row) return;
  const { left, right, top, bottom } = before.box;
  if (event.x <= left || event.x >= right || event.y <= top || event.y >= bottom) return;
  // The pointer is then released on another element, which makes no click.
  const { style } = button!;
  Object.assign(style, { pointerEvents: "none", opacity: "0.4" });
  setTimeout(() => Object.assign(style, { pointerEvents: "", opacity: "" }), pauseMs);
}

for (const type of ["pointermove", "pointerdown"] as const) addEventListener(type, onPointer, true);
// Whoever scrolls, types or opens another view moves the rows on purpose.
for (const type of ["wheel", "pointercancel", "keydown", "hashchange"])
  addEventListener(type, () => (aim = null), true);
