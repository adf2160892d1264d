/** Replays a rule in the page's worker, on pasted lines, a test's data or a recording. */
import { useEffect, useMemo, useState } from 'react';
import { csvHintsOf, type CsvHints } from '../../../../electron/authoring/script-tests/csv-hints.ts';
import type { ScriptVersion } from '../../../../electron/contract/jobs/backtest.ts';
import type { ViewAnswer, ViewQuestion } from '../../../../member/base/rules/rule-view.ts';
import type { WireValue } from '../../../../member/base/values/wire-value.ts';
import { definePipeline } from '../../../../member/pipeline/define.ts';
import { QueryNode } from '../../../../member/pipeline/nodes/query/query.ts';
import { jsonVars } from '../../../../member/tasks/json-vars.ts';
import { readAgain } from '../../../shared/api/read-again.ts';
import type { Seen, ViewState } from '../../../shared/rule-view/use-view.ts';
import { startSeeing } from '../../../shared/try-script/try-script.ts';
import { wallNow } from '../../../ui/clock.ts';
import { useStable } from '../../../ui/use-stable.ts';
import type { DataChoice } from './data-choice.ts';
import { useTryData, type TryData, type TrySource } from './try-data.ts';

const typingPauseMs = 250;

export interface SampleView extends ViewState {
  readonly data: TryData | null;
}

/** The worker's latest answer, with the question and the data that it is for. */
interface Answered {
  readonly answer: ViewAnswer;
  readonly question: unknown;
  readonly data: TryData;
  /** The last replay of this data that has succeeded. It stays on screen while a later one fails. */
  readonly lastSuccess: Seen | null;
}

/** Replays the script in `asked` on the chosen data. With null, nothing runs. */
export function useSampleView(asked: ViewQuestion<ScriptVersion> | null, choice: DataChoice): SampleView {
  const question = useStable(asked);
  const { hints, lagMs } = useMemo(() => scriptNeeds(question?.draft), [question]);
  const source = useStable(question && chosenSource(choice, hints));
  const { data, error } = useTryData(source);
  const [answered, setAnswered] = useState<Answered | null>(null);

  useEffect(() => {
    if (question === null || data === null) return undefined;

    // After pasted lines, the clock runs on until every query has read the last one.
    const restMs = choice.kind === 'lines' ? lagMs : 0;
    const input = replayInput(question, data, restMs);

    // The answer of a replay that has succeeded is of the kind `seen`.
    const show = (answer: ViewAnswer): void =>
      setAnswered((before) => {
        const earlierSuccess = before?.data === data ? before.lastSuccess : null;
        return { answer, question, data, lastSuccess: answer.kind === 'seen' ? answer : earlierSuccess };
      });

    let cancel = (): void => undefined;
    const timer = setTimeout(() => {
      cancel = startSeeing(input, show);
    }, typingPauseMs);

    return () => {
      clearTimeout(timer);
      cancel();
    };
  }, [question, data, lagMs, choice.kind]);

  // An answer for other data is not shown. One for an earlier question is, until the next one arrives.
  const current = answered?.data === data ? answered : null;
  const dataTrouble = error === null ? null : ({ kind: 'failed', cause: 'data', message: error.message } as const);
  const replayTrouble = current === null || current.answer.kind === 'seen' ? null : current.answer;

  return {
    data,
    seen: current?.lastSuccess ?? null,
    trouble: dataTrouble ?? replayTrouble,
    isBusy: source !== null && error === null && current?.question !== question,
    allow: readAgain,
  };
}

/** `restMs` is how long the clock runs on after the last point. */
function replayInput(question: ViewQuestion<ScriptVersion>, data: TryData, restMs: number) {
  // A test runs with its own vars.
  const { vars, ...settings } = data.settings ?? {};
  const withVars = (version: ScriptVersion): ScriptVersion => ({ ...version, vars: vars ?? version.vars });

  return {
    question: { ...question, draft: withVars(question.draft), saved: question.saved && withVars(question.saved) },
    sample: {
      writes: data.writes,
      ...(data.recorded && { recorded: data.recorded }),
      restNs: BigInt(restMs) * 1_000_000n,
      ...settings,
    },
    nowMs: wallNow(),
  };
}

function chosenSource({ kind, text, recording, test }: DataChoice, hints: CsvHints): TrySource | null {
  if (kind === 'lines') return text.trim() === '' ? null : { kind, text, hints };
  if (kind === 'test') return test && { kind, path: test.path };
  return kind === 'recording' && recording !== null ? { kind, ...recording } : null;
}

/** The hints for pasted CSV, and the time after a point by which every query has read it. */
function scriptNeeds(version: ScriptVersion | undefined): { readonly hints: CsvHints; readonly lagMs: number } {
  const vars = jsonVars(version?.vars as WireValue | undefined);
  const defined = vars.ok ? definePipeline(version?.script ?? '', { vars: vars.value }) : vars;
  if (!defined.ok) return { hints: csvHintsOf([]), lagMs: 0 };

  const definition = defined.value;
  const queries = definition.nodes.filter((node) => node instanceof QueryNode);
  return {
    hints: csvHintsOf([definition]),
    lagMs: Math.max(0, ...queries.map(({ everyNs, offsetNs }) => Number((everyNs + offsetNs) / 1_000_000n))),
  };
}
