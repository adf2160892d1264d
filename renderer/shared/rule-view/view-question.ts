/** The question that has the host replay a rule. It says itself when it is due again. */
import type { ScriptVersion } from '../../../electron/contract/jobs/backtest.ts';
import type { ViewJob } from '../../../electron/contract/jobs/rule-view.ts';
import { ok } from '../../../member/base/errors/result.ts';
import type { ViewAnswer, ViewQuestion } from '../../../member/base/rules/rule-view.ts';
import { wallNow } from '../../ui/clock.ts';
import type { Attempt, Question } from '../query/question.ts';
import type { ViewFailure } from './view-trouble.ts';

type AskedRange = Pick<ViewJob, 'lengthMs'> & { readonly toMs?: number; readonly only?: ViewJob['only'] };

/** One view's reading. It outlasts a question, so that an edit of the script doesn't read the points again. */
interface Reader {
  /** Views don't share a question, because each has its own `lastRead`. */
  readonly id: number;
  /** When the newest points of a range were last asked for, on the clock of `performance.now()`. */
  lastRead: { readonly range: AskedRange; readonly atMs: number } | null;
}

let readerCount = 0;

export const newReader = (): Reader => ({ id: ++readerCount, lastRead: null });

interface ViewOptions {
  readonly reader: Reader;
  readonly question: ViewQuestion<ScriptVersion>;
  readonly job: Omit<ViewJob, keyof ViewQuestion<ScriptVersion> | 'ticket' | 'lengthMs' | 'toMs' | 'isLive' | 'reads'>;
  /** Without `toMs`, it ends now. Only such a range is refreshed. */
  readonly range: AskedRange;
  /** Null never asks for the newest points. */
  readonly everyMs: number | null;
  /** If true, the host replays only the points that it has kept. */
  readonly isHalted: boolean;
  /** Called even for an answer that is no longer needed, because InfluxDB's failure concerns later questions too. */
  readonly onFailure: (failure: ViewFailure) => void;
}

interface Replayed {
  readonly question: ViewQuestion<ScriptVersion>;
  readonly answer: ViewAnswer;
  /** The pause until the next refresh. Infinite if there is none. */
  readonly pauseMs: number;
}

const typingPauseMs = 200;
/** The pause after a replay is at least this many times its duration, so a heavy rule is replayed less often. */
const backOffFactor = 4;

/** Several windows may share a host. */
const ticketPrefix = String(performance.timeOrigin);
let ticketCount = 0;

export function viewQuestion(options: ViewOptions): Question<Replayed> {
  const { reader, question, job, range, everyMs, isHalted, onFailure } = options;

  return {
    key: ['backtest.sight', reader.id, question, job, range, isHalted],
    settleMs: typingPauseMs,
    everyMs: (replayed) => replayed?.pauseMs ?? Infinity,
    afterChange: 'never',
    async read(attempt) {
      const startedMs = performance.now();
      const isNewRange = reader.lastRead?.range !== range;
      const wantsNewest = attempt.isRoutine || (isNewRange && everyMs !== null);
      if (wantsNewest) reader.lastRead = { range, atMs: startedMs };

      const reads = wantsNewest ? 'newest' : 'missing';
      const answer = await replay(attempt, options, isHalted ? 'nothing' : reads);
      if (answer.kind === 'failed') onFailure(answer);
      if (range.toMs !== undefined || isHalted || everyMs === null) return ok({ question, answer, pauseMs: Infinity });

      const nowMs = performance.now();
      const dueMs = (reader.lastRead?.atMs ?? -Infinity) + everyMs;
      // An interval of 0 would switch the refreshes off.
      return ok({ question, answer, pauseMs: Math.max(1, dueMs - nowMs, backOffFactor * (nowMs - startedMs)) });
    },
  };
}

async function replay(
  { target, signal }: Attempt<Replayed>,
  { question, job, range }: ViewOptions,
  reads: ViewJob['reads'],
): Promise<ViewAnswer> {
  const ticket = `${ticketPrefix} ${++ticketCount}`;
  signal.addEventListener('abort', () => void target.request('backtest.withdraw', { ticket }));

  const answer = await target.request('backtest.sight', {
    ticket,
    ...question,
    ...job,
    ...(range.only && { only: range.only }),
    lengthMs: Math.round(range.lengthMs),
    toMs: Math.floor(range.toMs ?? wallNow()),
    isLive: range.toMs === undefined,
    reads,
  });

  return answer.ok ? answer.value : { kind: 'failed', cause: 'unreachable', message: answer.error.message };
}
