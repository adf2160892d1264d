/** Shows the rules that Chronograf has made by their names, wherever a text has their IDs. */
import { useCallback, useMemo, type ReactElement } from 'react';
import type { Result } from '../../../member/base/errors/result.ts';
import { mentionsRule, withRuleNames, namedTask, resolveTaskName } from '../../../member/base/rules/rule-name.ts';
import { withShownNames } from '../../state/selectors/short-names.ts';
import { useCatalogs } from '../api/catalog.ts';
import { useAnswering } from '../api/use-live.ts';
import { useWorldParts } from '../app/lab-context.tsx';
import { useConnectionMembers } from '../text/use-shown-names.ts';
import { factsOf } from './task-facts.ts';

const indexes = new WeakMap<readonly unknown[], ReadonlyMap<string, unknown>>();

function byId<T extends { readonly id: string }>(tasks: readonly T[]): ReadonlyMap<string, T> {
  const index = indexes.get(tasks) ?? new Map(tasks.map((task) => [task.id, task]));
  indexes.set(tasks, index);
  // The cast is safe, because the index was made from this list.
  return index as ReadonlyMap<string, T>;
}

/** Only its script knows such a name. So the scripts of a server that is not surveyed are read, if `isNeeded`. */
function useTaskLists(isNeeded: boolean) {
  const surveyed = useWorldParts(({ host }) => host?.members.flatMap(({ name, survey }) => (survey ? name : [])) ?? []);
  const surveys = useWorldParts(({ host }) => (isNeeded && host?.members.flatMap(({ survey }) => survey ?? [])) || []);
  const catalogs = useCatalogs(useAnswering().filter((name) => isNeeded && !surveyed.includes(name)));
  const lists = useMemo(() => [...catalogs.values()].map(({ tasks }) => tasks), [catalogs]);
  return { lists, surveys };
}

/** The ID of the task that has exactly this name. Any other text stays as it is, and an ambiguous name is an error. */
export function useResolvedTask(text: string): Result<string, string> {
  const { lists, surveys } = useTaskLists(text !== '' && !text.includes('*'));
  const tasks = useMemo(
    () => [...lists.flat().map(namedTask), ...surveys.flatMap((survey) => survey.tasks)],
    [lists, surveys],
  );
  return resolveTaskName(text, tasks);
}

/** Returns a function that replaces the IDs in a text with names. */
export function useRuleNames(isNeeded: boolean): (text: string) => string {
  const { lists, surveys } = useTaskLists(isNeeded);
  return useCallback(
    (text) =>
      withRuleNames(text, (id) => {
        const listed = lists.map((tasks) => byId(tasks).get(id)).find(Boolean);
        return listed ? factsOf(listed).name : surveys.map(({ tasks }) => byId(tasks).get(id)).find(Boolean)?.name;
      }),
    [lists, surveys],
  );
}

/** Shows rules and members by the names that people know. The text with the rules' IDs is its tooltip. */
export function Named({ text }: { readonly text: string }): ReactElement {
  return text.includes(' #') ? <WithMemberNames text={text} /> : <RuleText text={text} />;
}

function WithMemberNames({ text }: { readonly text: string }): ReactElement {
  return <RuleText text={withShownNames(text, useConnectionMembers())} />;
}

function RuleText({ text }: { readonly text: string }): ReactElement {
  return mentionsRule(text) ? <WithNames text={text} /> : <>{text}</>;
}

function WithNames({ text }: { readonly text: string }): ReactElement {
  const named = useRuleNames(true);
  return <span title={text}>{named(text)}</span>;
}
