import type { ReactElement } from 'react';

const id = 'overlays';

/**
 * The container for menus and tooltips. It is inside the page's `main` landmark, but the zoom for the user's text size
 * does not apply to it. Menus and tooltips can therefore be positioned in viewport pixels, and they zoom their own
 * content.
 */
export function Overlays(): ReactElement {
  return <div id={id} className="unzoomed" />;
}

export function overlayPlace(): HTMLElement | null {
  return document.getElementById(id);
}
