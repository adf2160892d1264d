const mostNamed = 3;

/** Such as `a, b, c and 2 more`. */
export function fewNames(names: readonly string[]): string {
  const rest = names.length > mostNamed ? ` and ${names.length - mostNamed} more` : '';
  return names.slice(0, mostNamed).join(', ') + rest;
}
