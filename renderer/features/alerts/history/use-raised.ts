/** Reads the events that Chronograf's rules have written in some time, and keeps the newest of them up to date. */
import { useEffect, useState } from 'react';
import type { LabBridge } from '../../../../electron/contract/bridge.ts';
import type { RaisedEvent, RaisedQuestion } from '../../../../electron/contract/raised-alerts.ts';
import { parseLongDuration } from '../../../../member/base/time/duration.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { useLab } from '../../../shared/app/lab-context.tsx';
import { useSharedInflux } from '../../../shared/backtest/influx-choice.tsx';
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
/** An event has the time of its data, and is written later. So this much is read again. */
const lateMs = 15 * 60_000;

/** With a null `time`, nothing is read. `raised` stays if a later attempt fails. */
export function useRaised(time: HistoryFilter['time'] | null): {
  readonly raised: Raised | null;
  readonly error: string | null;
} {
  const { bridge } = useLab();
  const access = useSharedInflux();
  const [known, setKnown] = useState({ time, access, raised: null as Raised | null, error: null as string | null });
  useEffect(() => {
    if (time === null) return undefined;
    let [isOver, raised]: [boolean, Raised | null] = [false, null];
    const refresh = async (): Promise<void> => {
      const read = await readRaised(bridge, time, raised, () => isOver);
      if (isOver) return;
      if (read.ok) raised = read.value;
      setKnown({ time, access, raised, error: read.ok ? null : read.error });
      timer = setTimeout(() => void refresh(), everyMs);
    };
    // Somebody may still be typing the time.
    let timer = setTimeout(() => void refresh(), 250);
    return () => {
      isOver = true;
      clearTimeout(timer);
    };
  }, [access, bridge, time]);
  return known.time === time && known.access === access ? known : { raised: null, error: null };
}

async function readRaised(
  bridge: LabBridge,
  time: HistoryFilter['time'],
  before: Raised | null,
  hasLeft: () => boolean,
): Promise<Result<Raised, string>> {
  const untilMs = typeof time === 'string' ? Math.ceil(wallNow()) : Math.min(time.to, Math.ceil(wallNow()));
  const fromMs = Math.max(
    0,
    typeof time === 'string' ? untilMs - Number(parseLongDuration(time) ?? 0n) / 1e6 : time.from,
  );
  const freshMs = Math.max(fromMs, (before?.untilMs ?? 0) - lateMs);
  const events: RaisedEvent[] = [];
  let next: RaisedQuestion | null = freshMs < untilMs ? { fromMs: freshMs, untilMs, offset: 0 } : null;
  for (let count = 0; next !== null && count < mostPieces && !hasLeft(); count++) {
    const question: RaisedQuestion = next;
    const piece = await bridge.request('connection.raised', question);
    if (!piece.ok) return err(piece.error.message);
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
