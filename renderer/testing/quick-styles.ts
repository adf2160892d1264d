/**
 * Replaces jsdom's `getComputedStyle`, which matches every rule of its default style sheet against the element and its
 * ancestors. Queries by role call it thousands of times, and it took over half of these tests' time. No style sheet of
 * ours is loaded here, so an element has only its own style and its tag's default `display`.
 */
type ComputeStyle = (element: Element) => CSSStyleDeclaration;

const inherited: Readonly<Record<string, string>> = { visibility: 'visible', 'pointer-events': 'auto' };

export function installQuickStyles(): void {
  if (globalThis.getComputedStyle.name === 'quickStyle') return;
  const displayOf = defaultDisplays(globalThis.getComputedStyle);
  const valueOf = (element: Element | null, name: string): string => {
    if (element === null) return inherited[name] ?? '';
    const own = styleOf(element).getPropertyValue(name);
    if (own !== '') return own;
    if (name === 'display') return displayOf(element);
    return name in inherited ? valueOf(element.parentElement, name) : '';
  };
  const quickStyle: ComputeStyle = (element) =>
    new Proxy(styleOf(element), {
      get(style, key) {
        if (key === 'getPropertyValue') return (name: string) => valueOf(element, name);
        if (key === 'pointerEvents') return valueOf(element, 'pointer-events');
        return key === 'display' || key === 'visibility' ? valueOf(element, key) : Reflect.get(style, key, style);
      },
    });
  globalThis.getComputedStyle = quickStyle;
  Object.assign(document.defaultView ?? {}, { getComputedStyle: quickStyle });
}

function styleOf(element: Element): CSSStyleDeclaration {
  return element instanceof HTMLElement || element instanceof SVGElement
    ? element.style
    : document.createElement('span').style;
}

function defaultDisplays(compute: ComputeStyle): (element: Element) => string {
  const displays = new Map<string, string>();
  return (element) => {
    const attributes = ['hidden', 'open', 'type'].filter((name) => element.hasAttribute(name));
    const key = [element.tagName, ...attributes.map((name) => `${name}=${element.getAttribute(name)}`)].join(' ');
    const known = displays.get(key);
    if (known !== undefined) return known;
    const plain = document.createElementNS(element.namespaceURI, element.localName);
    for (const name of attributes) plain.setAttribute(name, element.getAttribute(name) ?? '');
    const { display } = compute(plain);
    displays.set(key, display);
    return display;
  };
}
