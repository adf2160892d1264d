/** Finds what looks special in a silence's pattern, where only `*` is. */

/** What regular expressions and shells treat as special. `.*` counts only where no name has a dot, unlike in `10.0.*`. */
const foreignSyntax = /[|?[{]|^[~=^!]|\$$|(?:^|[-_])\.[*+]|\\[d.w]/;
const listSyntax = /,|^\s|\s$/;

export function findOddSyntax(pattern: string, mayBeList = false): string | undefined {
  const found = foreignSyntax.exec(pattern) ?? (mayBeList ? null : listSyntax.exec(pattern));
  return found?.[0];
}
