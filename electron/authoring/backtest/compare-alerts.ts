/** Compares the alerts that two versions of a script raise when they run on the same recording. */
import type { PreviewAlert } from '../preview/outcome.ts';
import type { Node, StatementNode } from '../../../member/tick/syntax/node.ts';
import { parseScript } from '../../../member/tick/syntax/parser.ts';

export interface RaisedAlert {
  readonly id: string;
  readonly level: PreviewAlert['level'];
  readonly timeNs: bigint;
}

/** `before` is null for a new alert, and `after` is null for one that is no longer raised. */
export type ComparedAlerts<A> =
  | { readonly change: 'same' | 'moved'; readonly before: A; readonly after: A }
  | { readonly change: 'lost'; readonly before: A; readonly after: null }
  | { readonly change: 'gained'; readonly before: null; readonly after: A };

/**
 * Two alerts match if they have the same ID and level, are closest to each other in time, and are at most `windowNs`
 * apart. Each alert belongs to at most one pair. The result is sorted by time.
 */
export function compareAlerts<A extends RaisedAlert>(
  before: readonly A[],
  after: readonly A[],
  windowNs: bigint,
): readonly ComparedAlerts<A>[] {
  const partners = nearest(before, after, windowNs);
  const gained = new Set(after);
  const rows = before.map((alert): ComparedAlerts<A> => {
    const partner = partners.get(alert);
    if (partner === undefined) return { change: 'lost', before: alert, after: null };
    gained.delete(partner);
    return { change: partner.timeNs === alert.timeNs ? 'same' : 'moved', before: alert, after: partner };
  });
  for (const alert of gained) rows.push({ change: 'gained', before: null, after: alert });
  return rows.sort((a, b) => {
    const difference = timeOf(a) - timeOf(b);
    return difference < 0n ? -1 : difference > 0n ? 1 : 0;
  });
}

function timeOf({ before, after }: ComparedAlerts<RaisedAlert>): bigint {
  if (before === null) return after.timeNs;
  return after === null || before.timeNs < after.timeNs ? before.timeNs : after.timeNs;
}

function nearest<A extends RaisedAlert>(
  before: readonly A[],
  after: readonly A[],
  windowNs: bigint,
): ReadonlyMap<A, A> {
  const candidates = new Map<string, A[]>();
  for (const to of after) {
    const known = candidates.get(keyOf(to));
    if (known === undefined) candidates.set(keyOf(to), [to]);
    else known.push(to);
  }
  const pairs: { readonly from: A; readonly to: A; readonly apart: number }[] = [];
  for (const from of before)
    for (const to of candidates.get(keyOf(from)) ?? []) {
      const apart = from.timeNs < to.timeNs ? to.timeNs - from.timeNs : from.timeNs - to.timeNs;
      if (apart <= windowNs) pairs.push({ from, to, apart: Number(apart) });
    }
  const partners = new Map<A, A>();
  const taken = new Set<A>();
  for (const { from, to } of pairs.sort((a, b) => a.apart - b.apart)) {
    if (partners.has(from) || taken.has(to)) continue;
    partners.set(from, to);
    taken.add(to);
  }
  return partners;
}

function keyOf({ id, level }: RaisedAlert): string {
  return `${level} ${id}`;
}

const shortestNs = 10_000_000_000n;

/**
 * Returns the longest `.period()` or `.every()` duration in these scripts, but at least 10 s. The minimum is for
 * scripts without a `window` node, which react to single points that may be a few seconds apart.
 */
export function longestWindow(...scripts: readonly string[]): bigint {
  let longest = shortestNs;
  const see = (node: Node | undefined): void => {
    if (node?.kind === 'duration' && node.value > longest) longest = node.value;
  };
  for (const script of scripts) {
    const parsed = parseScript(script);
    if (!parsed.ok) continue;
    const { statements } = parsed.value;
    const declared = new Map(
      statements.flatMap((one) => (one.kind === 'declaration' ? [[one.name.name, one.value] as const] : [])),
    );
    const visit = (node: StatementNode): void => {
      if (node.kind === 'declaration') visit(node.value);
      if (node.kind === 'chain') {
        visit(node.left);
        visit(node.right);
      }
      if (node.kind !== 'call' || (node.name !== 'period' && node.name !== 'every')) return;
      const [length] = node.args;
      see(length?.kind === 'identifier' ? declared.get(length.name) : length);
    };
    statements.forEach(visit);
  }
  return longest;
}
