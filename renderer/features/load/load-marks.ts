/** What may explain a change of the load: starts of members, and saves of rules. This module has no side effects. */
import { grouped } from '../../../member/base/values/grouped.ts';
import { fewNames } from '../../../member/base/text/few-names.ts';

export interface Happening {
  readonly kind: 'start' | 'save';
  readonly atMs: number;
  /** The member's or the rule's name. */
  readonly name: string;
}

export interface LoadMark extends Omit<Happening, 'name'> {
  readonly text: string;
}

const minuteMs = 60_000;

/** Newest first. A rollout saves many rules on many members, so each minute has one mark of each kind. */
export function marksOf(happenings: readonly Happening[], fromMs: number): readonly LoadMark[] {
  const inRange = happenings.filter(({ atMs }) => atMs >= fromMs).sort((a, b) => b.atMs - a.atMs);
  const byMinute = grouped(inRange, ({ kind, atMs }) => `${kind} ${Math.floor(atMs / minuteMs)}`);

  return Array.from(byMinute.values(), (same) => {
    const [{ kind, atMs }] = same;
    const names = fewNames([...new Set(same.map(({ name }) => name))], 3);
    return { kind, atMs, text: kind === 'start' ? `${names} started` : `Saved ${names}` };
  });
}
