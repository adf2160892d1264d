/**
 * Stubs the layout functions that jsdom lacks: every element has the same size, observers report nothing, and there is
 * no canvas.
 */
export interface WindowSize {
  readonly width: number;
  readonly height: number;
}

class StillObserver {
  observe(): void {}
  unobserve(): void {}
  disconnect(): void {}
}

export function giveLayout(windowSize: WindowSize = { width: 1440, height: 900 }): void {
  Object.assign(globalThis, { ResizeObserver: StillObserver, IntersectionObserver: StillObserver });
  for (const [name, value] of [
    ['clientWidth', windowSize.width],
    ['clientHeight', windowSize.height],
    ['offsetWidth', windowSize.width],
    ['offsetHeight', windowSize.height],
  ] as const) {
    Object.defineProperty(HTMLElement.prototype, name, { configurable: true, get: () => value });
  }
  // The editor needs this to measure its text.
  Range.prototype.getClientRects = (): DOMRectList => document.createElement('span').getClientRects();
  Element.prototype.scrollIntoView = (): void => {};
  Element.prototype.hasPointerCapture = (): boolean => false;
  Element.prototype.setPointerCapture = (): void => {};
}

// This runs on import, because the page's modules ask for a canvas context while they load. They get null, so the
// animated pulses are not drawn in tests.
HTMLCanvasElement.prototype.getContext = (): null => null;
