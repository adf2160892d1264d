/** Reads what the members have recorded about one rule. */
import { useMemo } from 'react';
import { ofOtherTasks } from '../../../member/api/firing-account.ts';
import { getHistory } from '../../../member/api/routes/alerts.ts';
import { useFiring } from '../alerts/use-firing.ts';
import type { ListedTask } from '../api/tasks.ts';
import { useAnswering, useLive } from '../api/use-live.ts';
import { useHasOriginalApi, useHost } from '../app/lab-context.tsx';
import { factsOf } from '../tasks/task-facts.ts';
import { changesIn, type NamedChange, type RuleRecord } from './record.ts';

export type RecordedTask = Pick<ListedTask, 'id' | 'script' | 'vars' | 'modified' | 'last-enabled'>;

/** A task's open alerts and latest changes. Null if they are not known, or if none is open and none can be. */
export function useRecord(task: RecordedTask | undefined, isDisabled: boolean): RuleRecord | null {
  const { alerts, isWhole, lists } = useFiring();
  const history = useChanges(task?.id);
  const membersStartedMs = useMembersStart();

  return useMemo(() => {
    if (task === undefined || alerts === null) return null;

    const { topics, hasHandlers, outline } = factsOf(task);
    const mayBeOfTask = (alert: Pick<NamedChange, 'task' | 'topic'>): boolean =>
      alert.task === undefined ? topics.includes(alert.topic) : alert.task === task.id;
    const open = alerts.flatMap((alert) => [alert, ...ofOtherTasks(alert)].find(mayBeOfTask) ?? []);

    // A member keeps no level for an alert that has neither a topic nor a handler.
    const isUnrecorded = outline.known !== 'nothing' && topics.length === 0 && !hasHandlers;
    if (open.length === 0 && (isDisabled || isUnrecorded || !isWhole)) return null;

    const seen = [...lists.values()].flatMap((list) => list.seen.filter(mayBeOfTask));
    const changes = [...history, ...seen.map((change) => ({ ...change, atMs: change.at }))].sort(
      (a, b) => b.atMs - a.atMs,
    );
    const times = [task.modified, task['last-enabled']].map((time) => Date.parse(time ?? '') || 0);
    return { open, changes, isDisabled, startedMs: Math.max(membersStartedMs, ...times) };
  }, [task, isDisabled, alerts, isWhole, lists, history, membersStartedMs]);
}

/** The latest page of a task's history. An original keeps none. */
export function useChanges(task: string | undefined): readonly NamedChange[] {
  const [member = null] = useAnswering();
  const isAsked = !useHasOriginalApi() && task !== undefined;
  const { value } = useLive(isAsked ? member : null, getHistory({ task: task ?? '', since: '6h' }), {
    everyMs: 5_000,
  });
  return useMemo(() => changesIn(value?.entries ?? []), [value]);
}

/** When the member started that has run longest, because it has seen the most. 0 if that is not known. */
function useMembersStart(): number {
  const answering = useAnswering();

  return useHost(({ members }) => {
    const running = members.filter(({ name }) => answering.includes(name));
    const starts = running.map(({ report, survey }) => survey?.server?.startedAt ?? report?.startedAt ?? 0);
    return starts.length === 0 ? 0 : Math.min(...starts);
  });
}
