/** Folds the alerts of each group under it, so that the list has one row for each thing that is wrong. */
import { severity, type Firing } from '../../api/firing-account.ts';
import type { ClusterFacts } from './facts.ts';

export interface Problem {
  readonly alert: Firing;
  /** With those of the groups among them. */
  readonly folded: readonly Firing[];
}

/** In the order of `firing`. An alert stays in sight if its own delivery fails, or if it is worse than its group. */
export function problemsOf({ firing, grouped }: Pick<ClusterFacts, 'firing' | 'grouped'>): readonly Problem[] {
  const foldedUnder = (group: Firing): ReadonlySet<Firing> => {
    const all = new Set([group]);
    for (const { key } of all)
      for (const one of grouped.get(key) ?? [])
        if (one.delivery !== 'failing' && severity[one.level] <= severity[group.level]) all.add(one);
    all.delete(group);
    return all;
  };
  const groups = new Map(firing.filter(({ key }) => grouped.has(key)).map((group) => [group, foldedUnder(group)]));
  // Two groups that report each other must not both vanish.
  const hidden = new Set(
    [...groups].flatMap(([group, folded]) => [...folded].filter((one) => groups.get(one)?.has(group) !== true)),
  );
  return firing
    .filter((alert) => !hidden.has(alert))
    .map((alert) => ({ alert, folded: [...(groups.get(alert) ?? [])] }));
}
