/** Words for the list that only scripts and handlers have. They are read once, and only for the worst alerts. */
import { useMemo } from 'react';
import { stateFilters, type Firing } from '../../../../member/api/firing-account.ts';
import { getTask } from '../../../../member/api/routes/tasks.ts';
import { useHandlers } from '../../../shared/api/topics.ts';
import { useLivePaths } from '../../../shared/api/use-live.ts';
import { ruleOf } from '../../../shared/rules/rule-script.ts';
import { takeName } from '../../../shared/rules/rule-words.ts';
import { freshRule } from '../../../shared/rules/rule.ts';
import { useStable } from '../../../ui/use-stable.ts';
import { receiverLabel } from './alert-words.ts';

export interface FiringLabels {
  /** Such as `highest used_percent`. Empty unless the rule form understands the task's script. */
  readonly watched: (task: string) => string;
  /** The receiver that an alert has not reached. Empty if there is none. */
  readonly failingReceiver: (alert: Firing) => string;
}

const mostRead = 12;
const inBackground = { everyMs: 3_600_000, urgent: [] };

const getScript = (task: string) => getTask(task, ['script']);

export function useFiringLabels(alerts: readonly Firing[], member: string | null): FiringLabels {
  const tasks = useMemo(() => firstFew(alerts.flatMap(({ task }) => task || [])), [alerts]);
  const topics = useMemo(() => firstFew(alerts.filter(stateFilters.failing).map(({ topic }) => topic)), [alerts]);

  const requests = useMemo(() => tasks.map(getScript), [tasks]);
  const scripts = useLivePaths(member, requests, inBackground);
  const handlers = useHandlers(member, topics, inBackground);

  const texts = useStable(tasks.map((task) => scripts.get(getScript(task).path)?.value?.script ?? ''));
  const values = useMemo(() => texts.map(watchedValue), [texts]);

  return {
    watched: (task) => values[tasks.indexOf(task)] ?? '',
    failingReceiver: ({ topic, failure }) => receiverLabel(failure?.handler ?? '', handlers.get(topic)?.handlers ?? []),
  };
}

function firstFew(names: readonly string[]): readonly string[] {
  return [...new Set(names)].slice(0, mostRead);
}

function watchedValue(script: string): string {
  const rule = script === '' ? null : ruleOf(script, freshRule);
  if (rule === null) return '';
  if (rule.kind === 'deadman') return `missing ${rule.measurement}`;

  const value = `${takeName(rule.take)} ${rule.field}`;
  return rule.kind === 'relative' ? `change in ${value}` : value;
}
