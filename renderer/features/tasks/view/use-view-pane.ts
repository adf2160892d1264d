/** The state of a rule's view: what the user has chosen, the replay, and the members' record. */
import { useId, useMemo, useState } from 'react';
import { levelRank } from '../../../../member/alerts/model/level.ts';
import type { ScriptVersion } from '../../../../electron/contract/jobs/backtest.ts';
import type { AlertName, RuleView, ViewGroup } from '../../../../member/base/rules/rule-view.ts';
import { claimsOf, type Claim } from '../../../shared/rule-view/claims.ts';
import type { RuleRecord } from '../../../shared/rule-view/record.ts';
import { useRecord } from '../../../shared/rule-view/use-record.ts';
import { useRuleView, versionOf, type ViewState } from '../../../shared/rule-view/use-view.ts';
import { isAboutScript } from '../../../shared/rule-view/view-trouble.ts';
import { hasHiddenScript } from '../../../shared/tasks/task-facts.ts';
import type { HealthRow } from '../health/health-rows.ts';
import { alertSubject } from '../../../../member/health/routes/consequences.ts';
import type { TaskRow } from '../task-rows.ts';
import { useChoiceFor, type DataChoice } from './data-choice.ts';
import type { TryData } from './try-data.ts';
import { useSampleView } from './use-sample-view.ts';

/** The rule that a view is about. */
export interface ViewSubject {
  readonly draft: ScriptVersion;
  /** The task as the members have it. */
  readonly row: (TaskRow & Partial<Pick<HealthRow, 'firing'>>) | undefined;
  /** Set if the rule is not finished. The draft then has stand-ins, or is empty. */
  readonly unfinished?: string | undefined;
  /** True if the edit changes the rule's handler. */
  readonly isRedirected?: boolean;
}

export interface ViewPaneState extends ViewState {
  readonly subject: ViewSubject;
  readonly choice: DataChoice;
  /** The data, unless it comes from InfluxDB. */
  readonly sample: TryData | null;
  readonly isEdited: boolean;
  /** What the members have really raised. Null until it is known, and unless live data is shown. */
  readonly record: RuleRecord | null;
  /** For each group: its level on the members, its value in the replay, and whether the two agree. */
  readonly claims: readonly Claim[];
  readonly chosen: GroupChoice | null;
  readonly choose: (group: GroupChoice) => void;
  /** If there was too much data to replay all groups over the whole range: a whole replay of only the chosen group. */
  readonly chosenAlone: RuleView | undefined;
  /** Chooses which of the rule's tested values is charted, by its index. */
  readonly setChart: (chart: number) => void;
  /** The node whose details are open. */
  readonly step: string | null;
  readonly openStep: (node: string | null) => void;
}

export type GroupChoice = Pick<ViewGroup, 'id' | 'key' | 'tags'>;

const mostDrawnAlerts = 12;

export function useViewPane(subject: ViewSubject): ViewPaneState {
  const { draft, row } = subject;

  // A new rule's name changes while it is typed, so its choice of data is kept under a fixed ID.
  const newRuleId = useId();
  const choice = useChoiceFor(draft.task, row?.id ?? newRuleId);
  const [chosen, choose] = useState<GroupChoice | null>(null);
  const [chart, setChart] = useState(0);
  const [step, openStep] = useState<string | null>(null);

  const saved = row === undefined ? null : versionOf(row.model);
  const isEdited = saved !== null && !isSameVersion(saved, draft);
  const isHidden = row !== undefined && hasHiddenScript(row.model);
  const isLive = choice.kind === 'recent';
  const isDisabled = row?.enabledOn.length === 0;
  const record = useRecord(isLive ? row?.model : undefined, isDisabled);

  const wanted = groupsToDraw(chosen, record);
  const canReplay = !isHidden && draft.script.trim() !== '';
  const question = canReplay ? { draft, saved: isEdited ? saved : null, chart, wanted, step: step ?? undefined } : null;

  const { replay, sample, chosenAlone } = useReplay(question, choice, chosen);

  // `seen` is the last replay that has succeeded, with its result in `sight`. `trouble` says why the latest has failed.
  const lastSeen = canReplay ? replay.seen : null;
  const replayTrouble = canReplay ? replay.trouble : null;

  // The last replay stays while the script is broken or unfinished, but only its curves still mean something.
  const hasOnlyCurves = isAboutScript(replay.trouble) || subject.unfinished !== undefined;
  const seen = useMemo(
    () => (lastSeen && hasOnlyCurves ? { ...lastSeen, sight: onlyCurves(lastSeen.sight) } : lastSeen),
    [lastSeen, hasOnlyCurves],
  );
  const claims = useMemo(() => claimsOf(seen?.sight, record, alertSubject), [seen, record]);

  return {
    ...replay,
    seen,
    trouble: isHidden ? { kind: 'hidden' } : replayTrouble,
    subject,
    choice,
    sample,
    isEdited,
    record,
    claims,
    chosen,
    choose,
    chosenAlone,
    setChart,
    step,
    openStep,
  };
}

/** The host replays live data, and the page's worker any other. A hook that gets no question does nothing. */
function useReplay(question: Parameters<typeof useSampleView>[0], choice: DataChoice, chosen: GroupChoice | null) {
  const { lengthMs } = choice;
  const isLive = choice.kind === 'recent';
  const live = useRuleView(isLive ? question : null, { lengthMs });
  const sampled = useSampleView(isLive ? null : question, choice);

  // If the range was shortened for all groups, the chosen one is read again by itself, provided that its own points
  // are enough to replay it.
  const gainsByIsolating = live.seen?.read.isShortened === true && live.seen.sight.canIsolate;
  const readsAlone = isLive && chosen !== null && gainsByIsolating;
  const alone = useRuleView(readsAlone ? question : null, { lengthMs, only: chosen?.tags ?? {} }).seen?.sight;
  const hasChosenAlone = readsAlone && alone?.groups.some(({ key }) => key === chosen.key) === true;

  if (!isLive) return { replay: sampled, sample: sampled.data, chosenAlone: undefined };
  return { replay: live, sample: null, chosenAlone: hasChosenAlone ? alone : undefined };
}

/** The groups that get a curve whatever their rank: the chosen one, those with the worst open alerts, and the last to fire. */
function groupsToDraw(chosen: GroupChoice | null, record: RuleRecord | null): AlertName[] {
  const worstFirst = (record?.open ?? []).toSorted((a, b) => levelRank(b.level) - levelRank(a.level));
  const lastFired = record?.changes.find(({ level }) => level !== 'OK');
  const alerts = [...worstFirst.slice(0, mostDrawnAlerts), ...(lastFired ? [lastFired] : [])];
  return (chosen ? [chosen, ...alerts] : alerts).map(({ id, tags }) => ({ id, tags }));
}

/** A draft whose script names its databases has none in `dbrps`, so they are compared only if it has some. */
function isSameVersion(saved: ScriptVersion, draft: ScriptVersion): boolean {
  const hasSamePlaces = draft.dbrps.length === 0 || JSON.stringify(saved.dbrps) === JSON.stringify(draft.dbrps);
  return saved.script === draft.script && hasSamePlaces && JSON.stringify(saved.vars) === JSON.stringify(draft.vars);
}

/** Strips the levels and errors from a replay that has run with a stand-in threshold, or with an earlier draft. */
function onlyCurves(view: RuleView): RuleView {
  const unjudged = { standing: { kind: 'unknown' }, spells: [], raised: null, reset: null, change: null } as const;
  const untroubled = { stop: null, error: null, remarks: [] };

  return {
    ...view,
    ...untroubled,
    groups: view.groups.map((group) => ({ ...group, ...unjudged })),
    running: { ...view.running, hasLevels: false },
    events: [],
    eventCount: 0,
    changes: null,
    steps: view.steps.map((step) => ({ ...step, errors: 0, lastError: null })),
  };
}
