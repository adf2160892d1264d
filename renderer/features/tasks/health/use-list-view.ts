/** How the user has left the task list of each cluster, so that Back from a task restores it. */
import { useState } from 'react';
import type { LabBridge } from '../../../../electron/contract/bridge.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { useLab } from '../../../shared/app/lab-context.tsx';
import { useWantedSearch } from '../../../shared/app/session.ts';
import type { Facet } from '../../../ui/filter.tsx';
import { problems } from './diagnosis.ts';
import type { HealthRow } from './health-rows.ts';
import { lastSections, noTaskFilter, taskOrders, type Section, type TaskFilter } from './task-sections.ts';

interface ListState extends TaskFilter {
  readonly folded: readonly Section[];
  /** The key of the row that the keyboard is on. */
  readonly chosen: string | null;
}

export interface ListView extends ListState {
  readonly change: (part: Partial<ListState>) => void;
  readonly top: number;
  readonly onScroll: (top: number) => void;
}

const freshList: ListState = { ...noTaskFilter, folded: lastSections, chosen: null };
const lists = new WeakMap<LabBridge, ListState>();
const scrollTops = new WeakMap<LabBridge, number>();

export function useListView(): ListView {
  const { bridge } = useLab();

  // Another screen may have asked for a search, which replaces the remembered list.
  const text = useWantedSearch();
  if (text !== '') lists.set(bridge, { ...freshList, text, folded: [] });
  const [state, setState] = useState(lists.get(bridge) ?? freshList);

  const change = (part: Partial<ListState>): void => {
    const next = { ...(lists.get(bridge) ?? freshList), ...part };
    lists.set(bridge, next);
    setState(next);
  };

  return { ...state, change, top: scrollTops.get(bridge) ?? 0, onScroll: (top) => void scrollTops.set(bridge, top) };
}

/** The menus of the list's filter. Only the problems that some task has are offered, and the chosen one. */
export function taskFacets(rows: readonly HealthRow[], view: ListView): readonly Facet<string>[] {
  const facet = (name: string, key: keyof TaskFilter, options: Facet<string>['options']): Facet<string> => ({
    name,
    options,
    value: view[key],
    defaultValue: noTaskFilter[key],
    onChange: (value) => view.change({ [key]: value }),
  });

  const countTasksWith = (problem: string): number =>
    rows.filter(({ diagnoses }) => diagnoses.some(({ kind }) => kind === problem)).length;
  const problemOptions = Object.entries(problems).map(([value, name]) => ({
    value,
    name,
    count: countTasksWith(value),
  }));

  const sources = Array.from(
    grouped(rows, ({ source }) => source),
    ([name, tasks]) => ({ value: name, name, count: tasks.length }),
  );
  const any = { value: '', name: 'Any' };

  return [
    facet('Problem', 'problem', [
      any,
      ...problemOptions.filter(({ value, count }) => count > 0 || value === view.problem),
    ]),
    facet('Source', 'source', [any, ...sources.sort((a, b) => a.name.localeCompare(b.name))]),
    facet(
      'Sort by',
      'order',
      Object.keys(taskOrders).map((name) => ({ value: name, name })),
    ),
  ];
}
