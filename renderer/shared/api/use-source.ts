/** Reads a source from several members, once for all components that show it. */
import { useMemo } from 'react';
import { useStable } from '../../ui/use-stable.ts';
import { useLab } from '../app/lab-context.tsx';
import { isUnread, type Live } from '../query/live.ts';
import type { Asking } from '../query/question.ts';
import { onlyValue, useQuestions, wholeLive } from '../query/use-question.ts';
import { sourceQuestion, type Source } from './source.ts';

/** What a component needs of a source. `everyMs` replaces the source's own pause. */
interface Needs extends Pick<Asking<unknown>, 'isBackground' | 'isPassive'> {
  readonly everyMs?: number;
}

/** What `pick` takes from each member's reading. The component renders when one of those has changed. */
export function usePicked<T, Item>(
  source: Source<T>,
  members: readonly string[],
  pick: (live: Live<T>) => Item,
  needs: Needs = {},
): ReadonlyMap<string, Item> {
  const wanted = useStable({ members, needs });
  const questions = useMemo(
    () => wanted.members.map((member) => ({ ...sourceQuestion(source, member), ...wanted.needs })),
    [source, wanted],
  );
  const items = useQuestions(useLab().bridge, questions, pick);
  return useMemo(() => new Map(items.map((item, at) => [wanted.members[at] ?? '', item])), [items, wanted]);
}

/** The members' readings with their age and errors. The component renders after each reading. */
export function useLives<T>(
  source: Source<T>,
  members: readonly string[],
  needs?: Needs,
): ReadonlyMap<string, Live<T>> {
  return usePicked(source, members, wholeLive<T>, needs);
}

/** The members whose first reading has neither come nor failed. Nothing may be claimed about them yet. */
export function useUnread<T>(source: Source<T>, members: readonly string[]): readonly string[] {
  const areUnread = usePicked(source, members, isUnread);
  return useMemo(() => [...areUnread].flatMap(([member, isWaiting]) => (isWaiting ? member : [])), [areUnread]);
}

/** The values of the members that have been read. The component renders only when one of them has changed. */
export function useValues<T>(source: Source<T>, members: readonly string[]): ReadonlyMap<string, T> {
  const values = usePicked(source, members, onlyValue<T>);
  return useMemo(
    () => new Map([...values].flatMap(([member, value]) => (value === null ? [] : [[member, value] as const]))),
    [values],
  );
}
