/** Joins names for a sentence. Every list in a text comes from here. */

interface ListStyle {
  /** A longer list is shortened, and ends in `N more`. */
  readonly most?: number;
  /** How many names a shortened list keeps. The default is `most`. */
  readonly kept?: number;
  readonly separator?: string;
  readonly beforeLast?: string;
  /** What stands before `N more`. The default is `beforeLast`. */
  readonly beforeMore?: string;
  readonly formatCount?: (count: number) => string;
}

/** Such as `a`, `a and b` or `a, b and c`. */
export function listed(names: readonly string[], style: ListStyle = {}): string {
  const { most = Infinity, kept = most, formatCount = String } = style;
  const { separator = ', ', beforeLast = ' and ', beforeMore = beforeLast } = style;

  if (names.length > most) {
    return `${names.slice(0, kept).join(separator)}${beforeMore}${formatCount(names.length - kept)} more`;
  }

  if (names.length < 2) return names.join('');
  return `${names.slice(0, -1).join(separator)}${beforeLast}${names.at(-1)}`;
}

/** Such as `a, b, c`, or `a, b, c and 2 more`. */
export function fewNames(names: readonly string[], most = 3): string {
  return listed(names, { most, beforeLast: ', ', beforeMore: ' and ' });
}
