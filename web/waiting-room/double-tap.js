// @ts-check
// Ignores the second tap of a double tap after the page has changed, because it was meant for a control that is gone.

const IGNORE_FOR_MS = 1_000;

/** Returns the function to call whenever a control may have taken another's place. */
export function guardAgainstDoubleTaps() {
  let changedAt = 0;

  document.addEventListener(
    "click",
    (event) => {
      if (event.detail < 2 || Date.now() - changedAt > IGNORE_FOR_MS) return;
      event.preventDefault();
      event.stopPropagation();
    },
    { capture: true },
  );
  return () => (changedAt = Date.now());
}
