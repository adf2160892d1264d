/** Such as `a, b, c and 2 more`. */
export function fewNames(names: readonly string[], mostNamed = 3): string {
  const rest = names.length > mostNamed ? ` and ${names.length - mostNamed} more` : '';
  return names.slice(0, mostNamed).join(', ') + rest;
}
