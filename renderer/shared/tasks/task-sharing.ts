/** Which tasks and templates a save changes on all members at once, because they have `[cluster] share-tasks`. */
import { useMemo } from 'react';
import { getSharedTasks } from '../../../member/api/routes/cluster.ts';
import { type SharedTasksView } from '../../../member/api/shared-tasks.ts';
import { ok } from '../../../member/base/errors/result.ts';
import { useCatalogs } from '../api/catalog.ts';
import type { Source } from '../api/source.ts';
import { useAnswering } from '../api/use-live.ts';
import { useValues } from '../api/use-source.ts';
import { presentHost, useHasOriginalApi, useLab, useMemberNames } from '../app/lab-context.tsx';

/** What counts for a server that has no such route. */
const unshared: SharedTasksView = {
  enabled: false,
  active: false,
  shared: { tasks: [], templates: [] },
  loaded: { tasks: [], templates: [] },
};

const sharedLists: Source<SharedTasksView> = {
  name: 'shared-tasks',
  async read({ get }) {
    const list = await get(getSharedTasks);
    return !list.ok && list.error.code === 'not-found' ? ok(unshared) : list;
  },
  everyMs: (value) => (value?.enabled === false ? 30_000 : 3_000 + 5 * (value?.shared.tasks.length ?? 0)),
};

export interface Definition {
  readonly id: string;
  readonly isTemplate?: boolean;
  readonly templateId?: string;
}

export interface TaskSharing {
  /** True if the cluster keeps it the same on all members. */
  readonly isShared: (definition: Definition) => boolean;
  /** True if a save on one member changes all of them. That also goes for a new or a still unshared definition. */
  readonly isSavedOnce: (definition: Definition) => boolean;
  /** The members that have the option in force. If there are others, each member is still written by itself. */
  readonly sharers: readonly string[];
  /** Those of `members` that must get a request. A shared change goes to the one that reaches most of the others. */
  readonly writersOf: (definition: Definition, members: readonly string[]) => readonly string[];
  /** Where a shared change that this member has taken is in force, such as `all members`. */
  readonly placeOf: (writer: string) => string;
}

const keyOf = ({ id, isTemplate }: Definition): string => `${isTemplate === true ? 'template' : 'task'} ${id}`;
const keysIn = ({ tasks, templates }: SharedTasksView['shared']): readonly string[] => [
  ...tasks.map((id) => keyOf({ id })),
  ...templates.map((id) => keyOf({ id, isTemplate: true })),
];

/** While it is unknown, definitions count as local. Writing a shared one to each member does no harm. */
export function useTaskSharing(isNeeded = true): TaskSharing {
  const [all, answering, areOriginals, { feed }] = [useMemberNames(), useAnswering(), useHasOriginalApi(), useLab()];
  const lists = useValues(sharedLists, isNeeded && !areOriginals ? all : []);
  const isActive =
    answering.length > 0 &&
    answering.every((name) => lists.get(name)?.active === true) &&
    [...lists.values()].every(({ enabled }) => enabled);
  const catalogs = useCatalogs(isActive ? answering : []);
  return useMemo(() => {
    const reports = isActive ? answering.flatMap((name) => lists.get(name) ?? []) : [];
    const shared = new Set(reports.flatMap((report) => keysIn(report.shared)));
    const placed = [...catalogs.values()].flatMap(({ tasks }) => tasks.filter(({ members }) => members?.length));
    const local = new Set([...reports.flatMap(({ loaded }) => keysIn(loaded)), ...placed.map(keyOf)]);
    const isLocal = (one: Definition): boolean =>
      local.has(keyOf(one)) || local.has(keyOf({ id: one.templateId ?? '', isTemplate: true }));
    const isShared = (one: Definition): boolean => shared.has(keyOf(one)) && !isLocal(one);
    const isSavedOnce = (one: Definition): boolean =>
      isShared(one) || (isActive && catalogs.size === answering.length && !isLocal(one));
    /** How many of the other members it sees alive. */
    const reachOf = (name: string): number => {
      const member = presentHost(feed.store.getState()).members.find((one) => one.name === name);
      return member?.process === 'running'
        ? member.views.filter((view) => view.status === 'alive' && view.member !== name).length
        : -1;
    };
    return {
      isShared,
      isSavedOnce,
      placeOf: (writer) =>
        answering.length === all.length && reachOf(writer) >= all.length - 1
          ? 'all members'
          : `${writer}, and the other members follow once they are reached`,
      sharers: [...lists].flatMap(([name, { active }]) => (active ? name : [])),
      writersOf: (one, members) =>
        isSavedOnce(one) ? members.toSorted((a, b) => reachOf(b) - reachOf(a)).slice(0, 1) : members,
    };
  }, [all, answering, catalogs, feed, isActive, lists]);
}

export const everywhere = 'The members share their tasks, so a save changes all of them at once.';
