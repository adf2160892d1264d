/** Has the host replay a rule on InfluxDB's points, and keeps the result fresh while it is visible. */
import { useState } from 'react';
import type { TaskContent } from '../../../electron/contract/rule-change.ts';
import type { ScriptVersion } from '../../../electron/contract/jobs/backtest.ts';
import type { ViewAnswer, ViewQuestion } from '../../../member/base/rules/rule-view.ts';
import { useStable } from '../../ui/use-stable.ts';
import { useIsLab, useIsPast, useLab } from '../app/lab-context.tsx';
import { useSession } from '../app/session.ts';
import { useQuestion } from '../query/use-question.ts';
import { haltAfter, permitReading, useConsents, useHalt } from './read-permits.ts';
import { useAccess, type Access } from './use-access.ts';
import { newReader, viewQuestion } from './view-question.ts';
import { findTrouble, type ViewTrouble } from './view-trouble.ts';

/** The answer that has a replay. */
export type Seen = Extract<ViewAnswer, { kind: 'seen' }>;

/** As `everyMs`, it takes the points that another view has read, and never refreshes them. */
export const onlyOnce = null;

export interface ViewState {
  /** The last replay. It stays while a later one fails. */
  readonly seen: Seen | null;
  readonly trouble: ViewTrouble | null;
  /** True until the latest question has its answer. */
  readonly isBusy: boolean;
  /** Agrees to the read that this consent names. With null, it only tries again. */
  readonly allow: (consent: string | null) => void;
}

export interface ViewRange {
  readonly lengthMs: number;
  /** Without it, the range ends now. */
  readonly toMs?: number;
  /** The tags of the one group to read. */
  readonly only?: Readonly<Record<string, string>>;
  /** The time between refreshes, or `onlyOnce`. By default, it is 2 s in a lab, and 30 s on a connection. */
  readonly everyMs?: number | typeof onlyOnce;
  /** For a question that comes from a backtest, which the user has started with this InfluxDB. */
  readonly backtest?: Access;
}

/** Keeps asking the host this question. If `asked` is null, nothing is read. */
export function useRuleView(asked: ViewQuestion<ScriptVersion> | null, wanted: ViewRange): ViewState {
  const { bridge } = useLab();
  const isLab = useIsLab();
  const cluster = useSession((state) => state.cluster);
  const question = useStable(useIsPast() ? null : asked);
  const range = useStable(wanted);
  const access = useAccess(range.backtest);

  const rule = JSON.stringify([cluster, asked?.draft.task]);
  const server = typeof access === 'string' ? '' : JSON.stringify(access);
  const consents = useConsents(rule);
  const halt = useHalt(server, rule);

  const [reader, setReader] = useState(newReader);
  const isOwnData = isLab || range.backtest !== undefined;
  const usualEveryMs = isLab ? 2_000 : 30_000;

  const replay =
    question === null || typeof access === 'string'
      ? null
      : viewQuestion({
          reader,
          question,
          job: { ...access, agreed: isOwnData ? 'all' : [...consents] },
          range,
          everyMs: range.everyMs === undefined ? usualEveryMs : range.everyMs,
          isHalted: halt !== undefined,
          onFailure: (failure) => {
            if (!isLab && halt === undefined) haltAfter(failure, server, rule);
          },
        });
  const { value } = useQuestion(bridge, replay, { keepsPrevious: true });

  // The last replay stays while a later one fails.
  const [seen, setSeen] = useState<Seen | null>(null);
  const last = value?.answer ?? null;
  if (last?.kind === 'seen' && last !== seen) setSeen(last);

  const allow = (consent: string | null): void => {
    setReader(newReader());
    permitReading(server, rule, consent);
  };

  return {
    seen,
    trouble: findTrouble(access, last, halt),
    isBusy: replay !== null && value?.question !== question,
    allow,
  };
}

/** What a replay needs of a task. */
export function versionOf({
  id,
  script,
  dbrps,
  vars,
}: Pick<TaskContent, 'id' | 'script' | 'dbrps' | 'vars'>): ScriptVersion {
  return { task: id, script, dbrps: dbrps.map(({ db, rp }) => ({ db, rp })), vars: vars ?? {} };
}
