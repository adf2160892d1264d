/** F6 moves the focus round the visible parts of the window, which are marked with `data-region`. */

export function focusNextRegion(step: 1 | -1): void {
  const marked = [...document.querySelectorAll<HTMLElement>('[data-region]:not([data-region="main"])')];
  const regions = marked.filter((region) => region.offsetParent !== null || region.getClientRects().length > 0);

  const focusedIndex = regions.findLastIndex((region) => region.contains(document.activeElement));
  const next = regions[(focusedIndex + step + regions.length) % regions.length];
  if (next === undefined) return;

  const firstControl = next.querySelector<HTMLElement>('[tabindex="0"], button:not([tabindex="-1"]), a[href], input');
  if (firstControl !== null) return firstControl.focus();

  next.tabIndex = -1;
  next.focus();
}
