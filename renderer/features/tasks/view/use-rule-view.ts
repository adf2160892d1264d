/** The state of a rule's view: what the user has chosen, the replay, and the members' record. */
import { useMemo, useState } from 'react';
import { levelRank } from '../../../../member/alerts/model/level.ts';
import type { ScriptVersion } from '../../../../member/api/backtest.ts';
import type { Sight, SightGroup } from '../../../../member/base/sight.ts';
import { taskOfTopic } from '../../../../member/base/script-topic.ts';
import { useFiring } from '../../../shared/alerts/use-firing.ts';
import { useSight, versionOf, type SightState } from '../../../shared/sight/use-sight.ts';
import { factsOf, hasHiddenScript } from '../../../shared/tasks/task-facts.ts';
import type { HealthRow } from '../health/use-health.ts';
import type { TaskRow } from '../task-rows.ts';
import { useChoiceFor, type DataChoice } from './data-choice.ts';
import type { TryData } from './try-data.ts';
import { useSampleSight } from './use-sample-sight.ts';
import type { Firing } from '../../../../member/api/firing-account.ts';

export interface ViewSubject {
  readonly draft: ScriptVersion;
  /** The task as the members have it. */
  readonly row: (TaskRow & Partial<Pick<HealthRow, 'firing'>>) | undefined;
  /** Set if the rule is not finished. The draft then has stand-ins, or is empty. */
  readonly unfinished?: string | undefined;
  /** True if the edit changes the rule's handler. */
  readonly isRedirected?: boolean;
}

export interface RuleViewState extends SightState {
  readonly subject: ViewSubject;
  readonly choice: DataChoice;
  /** The data, unless it comes from InfluxDB. */
  readonly sample: TryData | null;
  readonly isEdited: boolean;
  /** The members' open alerts. Null unless they are known, and are about the data that is shown. */
  readonly open: readonly Firing[] | null;
  readonly chosen: GroupChoice | null;
  readonly choose: (group: GroupChoice) => void;
  /** The chosen group over the whole range, if that was shortened for all. */
  readonly alone: Sight | undefined;
  readonly setChart: (chart: number) => void;
  readonly step: string | null;
  readonly openStep: (node: string | null) => void;
}

export type GroupChoice = Pick<SightGroup, 'id' | 'key' | 'tags'>;

const mostDrawnAlerts = 12;

export function useRuleView(subject: ViewSubject): RuleViewState {
  const { draft, row } = subject;
  const choice = useChoiceFor(draft.task);
  const [chosen, choose] = useState<GroupChoice | null>(null);
  const [chart, setChart] = useState(0);
  const [step, openStep] = useState<string | null>(null);

  const saved = row === undefined ? null : versionOf(row.model);
  const isEdited = saved !== null && !isSameVersion(saved, draft);
  const isHidden = row !== undefined && hasHiddenScript(row.model);
  const isLive = choice.kind === 'recent';
  const alerts = useOpenAlerts(row);

  const wanted = [...(chosen ? [chosen] : []), ...(isLive ? (alerts ?? []) : []).slice(0, mostDrawnAlerts)].map(
    ({ id, tags }) => ({ id, tags }),
  );
  const question =
    isHidden || draft.script.trim() === ''
      ? null
      : { draft, saved: isEdited ? saved : null, chart, wanted, step: step ?? undefined };
  const { lengthMs } = choice;
  const live = useSight(isLive ? question : null, { lengthMs });
  const sample = useSampleSight(isLive ? null : question, choice);

  const needsMore = isLive && chosen !== null && live.seen?.read.isShortened === true && live.seen.sight.canIsolate;
  const alone = useSight(needsMore ? question : null, { lengthMs, only: chosen?.tags ?? {} }).seen?.sight;

  const state = isLive ? live : sample;
  const seen = question === null ? null : state.seen;
  return {
    ...state,
    seen,
    trouble: isHidden ? { kind: 'hidden' } : question && state.trouble,
    subject,
    choice,
    sample: isLive ? null : sample.data,
    isEdited,
    open: isLive ? ownAlerts(alerts, row, seen?.sight) : null,
    chosen,
    choose,
    alone: needsMore && alone?.groups.some(({ key }) => key === chosen.key) ? alone : undefined,
    setChart,
    step,
    openStep,
  };
}

/** A script that names its databases is saved without any. */
function isSameVersion(saved: ScriptVersion, draft: ScriptVersion): boolean {
  const hasSamePlaces = draft.dbrps.length === 0 || JSON.stringify(saved.dbrps) === JSON.stringify(draft.dbrps);
  return saved.script === draft.script && hasSamePlaces && JSON.stringify(saved.vars) === JSON.stringify(draft.vars);
}

/** An original doesn't say which task has raised an alert, so for it these are all in the task's topics. */
function useOpenAlerts(row: ViewSubject['row']): readonly Firing[] | null {
  const { alerts, isWhole } = useFiring();
  const model = row?.model;

  return useMemo(() => {
    if (model === undefined || alerts === null) return null;

    const { topics } = factsOf(model);
    const own = alerts.filter(({ task, topic }) =>
      task === undefined ? topics.includes(topic) || taskOfTopic(topic) === model.id : task === model.id,
    );
    return own.length > 0 || isWhole ? own.toSorted((a, b) => levelRank(b.level) - levelRank(a.level)) : null;
  }, [alerts, isWhole, model]);
}

/** In a topic that several of an original's tasks share, only the replay's IDs tell whose an alert is. */
function ownAlerts(
  alerts: readonly Firing[] | null,
  row: ViewSubject['row'],
  sight: Sight | undefined,
): readonly Firing[] | null {
  const ids = new Set(sight?.groups.map(({ id }) => id));
  const isOwn = ({ task, topic, id }: Firing): boolean =>
    task !== undefined || taskOfTopic(topic) === row?.id || ids.has(id);
  return alerts && [...new Map(alerts.filter(isOwn).map((alert) => [alert.id, alert])).values()];
}
