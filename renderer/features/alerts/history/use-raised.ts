/** Reads the events that Chronograf's rules have written in some time, and keeps the newest of them up to date. */
import type { Answer } from '../../../../electron/contract/bridge.ts';
import type { RaisedEvent, RaisedQuestion } from '../../../../electron/contract/raised-alerts.ts';
import { parseLongDuration } from '../../../../member/base/time/duration.ts';
import { ok } from '../../../../member/base/errors/result.ts';
import { useLab } from '../../../shared/app/lab-context.tsx';
import { useSharedInflux } from '../../../shared/backtest/influx-choice.tsx';
import type { Attempt } from '../../../shared/query/question.ts';
import { useQuestion } from '../../../shared/query/use-question.ts';
import { wallNow } from '../../../ui/clock.ts';
import type { HistoryFilter } from './history-filter.ts';

export interface Raised {
  /** Newest first. */
  readonly events: readonly RaisedEvent[];
  /** False if there were too many, so that the oldest are missing. */
  readonly isWhole: boolean;
  readonly fromMs: number;
  readonly untilMs: number;
}

const [mostPieces, mostEvents] = [20, 20_000];
const everyMs = 15_000;
/** Somebody may still be typing the time. */
const settleMs = 250;
/** An event has the time of its data, and is written later. So this much is read again. */
const lateMs = 15 * 60_000;

/** With a null `time`, nothing is read. `raised` stays if a later attempt fails. */
export function useRaised(time: HistoryFilter['time'] | null): {
  readonly raised: Raised | null;
  readonly error: string | null;
} {
  const { bridge } = useLab();
  const access = useSharedInflux();
  const { value, error } = useQuestion<Raised>(
    bridge,
    time === null
      ? null
      : {
          key: ['raised', time, access],
          read: (attempt) => readRaised(attempt, time),
          everyMs,
          settleMs,
          afterChange: 'never',
        },
  );
  return { raised: value, error: error?.message ?? null };
}

async function readRaised(
  { target, before: { value: before }, signal }: Attempt<Raised>,
  time: HistoryFilter['time'],
): Promise<Answer<Raised>> {
  const untilMs = typeof time === 'string' ? Math.ceil(wallNow()) : Math.min(time.to, Math.ceil(wallNow()));
  const fromMs = Math.max(
    0,
    typeof time === 'string' ? untilMs - Number(parseLongDuration(time) ?? 0n) / 1e6 : time.from,
  );
  const freshMs = Math.max(fromMs, (before?.untilMs ?? 0) - lateMs);
  const events: RaisedEvent[] = [];
  let next: RaisedQuestion | null = freshMs < untilMs ? { fromMs: freshMs, untilMs, offset: 0 } : null;
  for (let count = 0; next !== null && count < mostPieces && !signal.aborted; count++) {
    const question: RaisedQuestion = next;
    const piece = await target.request('connection.raised', question);
    if (!piece.ok) return piece;
    events.push(...piece.value.events);
    next = piece.value.next;
  }
  const all = [
    ...events,
    ...((next === null && before?.events.filter(({ at }) => at >= fromMs && at < freshMs)) || []),
  ];
  const isWhole = next === null && before?.isWhole !== false && all.length <= mostEvents;
  return ok({ events: all.slice(0, mostEvents), isWhole, fromMs, untilMs });
}
