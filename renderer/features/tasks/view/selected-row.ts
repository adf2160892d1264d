/** Decides which group of a rule's view comes first, and which is selected. This module has no side effects. */
import { traceFinder, type RuleView, type Trace } from '../../../../member/base/rules/rule-view.ts';
import type { Claim } from '../../../shared/rule-view/claims.ts';
import type { RuleRecord } from '../../../shared/rule-view/record.ts';

export type RowOrder = 'changed' | 'last-fired' | 'nearest';

interface Situation {
  readonly isEdited: boolean;
  /** The key of the group that has fired last. */
  readonly lastFired: string | undefined;
}

/** The claims begin with those that a draft changes, or that fire. Without any, the group that has fired last leads. */
export function orderRows(
  claims: readonly Claim[],
  { isEdited, lastFired }: Situation,
): { readonly rows: readonly Claim[]; readonly order: RowOrder } {
  if (isEdited) return { rows: claims, order: 'changed' };

  const isFiring = claims.some(({ level }) => level !== undefined);
  const last = claims.find(({ key }) => key === lastFired);
  if (isFiring || last === undefined) return { rows: claims, order: 'nearest' };

  return { rows: [last, ...claims.filter((claim) => claim !== last)], order: 'last-fired' };
}

/** The row that the user has clicked, or else the first that matches the search. */
export function selectedRow(rows: readonly Claim[], clicked: string | undefined, search: string): Claim | undefined {
  return rows.find(({ key }) => key === clicked) ?? rows.find((row) => matchesSearch(row, search));
}

/** The group that has fired last in the view's range: by the members' record, or else in the replay. */
export function lastFiredGroup(view: RuleView, record: RuleRecord | null): Pick<Trace, 'key'> | undefined {
  const recorded = record && lastRecordedFiring(view, record);
  if (recorded) return recorded.group;

  const firings = view.groups.flatMap((group) => group.spells.map(({ fromMs }) => ({ group, fromMs })));
  return firings.sort((a, b) => b.fromMs - a.fromMs)[0]?.group;
}

/** When the members last raised an alert in the view's range, and for which group. */
export function lastRecordedFiring({ running, fromMs }: RuleView, { changes }: RuleRecord) {
  // Finds the replayed groups that a recorded change belongs to. The changes come newest first.
  const findGroups = traceFinder(running.traces);

  for (const change of changes) {
    if (change.level === 'OK' || change.atMs < fromMs) continue;

    const [group] = findGroups(change);
    if (group !== undefined) return { group, atMs: change.atMs };
  }

  return undefined;
}

export function matchesSearch({ name, key }: Claim, search: string): boolean {
  return `${name} ${key}`.toLowerCase().includes(search.trim().toLowerCase());
}
