/**
 * Replays a recording through two versions of a task's script. The page runs the member's own engine on the recorded
 * points, so no task is created, nothing is sent, and the result is the same each time.
 */
import { useCallback, useMemo, useState } from 'react';
import type { PreviewAlert, PreviewOutcome, PreviewShown } from '../../../member/authoring/preview/outcome.ts';
import { firedEvents } from '../../../member/authoring/preview/fired-events.ts';
import { compareAlerts, longestWindow } from '../../../member/authoring/backtest/compare-alerts.ts';
import type { ListedTask } from '../../shared/api/tasks.ts';
import { useTryData, type TryData } from '../../shared/try/try-data.ts';
import { useTry, type TryRequest } from '../../shared/try/use-try.ts';
import { wallNow } from '../../ui/clock.ts';
import { useNow } from '../../ui/use-now.ts';
import type { Recorded } from './recorded.ts';
import type { Compared } from './replay-words.ts';

export type Speed = 'at once' | '10x' | 'real';

/**
 * Higher than the default preview limits, because a recording can be much longer than data pasted in by hand.
 * `pointsPerNode` is 0: the chart needs only the values that the alert nodes check, not each node's output points.
 */
const limits = {
  inputRows: 200_000,
  inputLength: 60_000_000,
  work: 20_000_000,
  timeMs: 4_500,
  pointsPerNode: 0,
  alerts: 5_000,
};

export interface Run {
  readonly outcome: PreviewOutcome | null;
  readonly shown: PreviewShown | null;
  readonly alerts: readonly PreviewAlert[];
}

export interface Replayed {
  readonly running: Run;
  /** The replay with the edited script. Null if there is no edited script to compare with. */
  readonly edited: Run | null;
  readonly rows: readonly Compared[];
  readonly isBusy: boolean;
  /** Why the recording could not be read. */
  readonly error: string | null;
}

export function useReplay(recorded: Recorded, task: ListedTask | null, draft: string | null): Replayed {
  const { member, id, status } = recorded;
  const { data, error } = useTryData(status === 'finished' ? { kind: 'recording', member, id } : null);
  const before = useRun(task, task?.script ?? null, data);
  const after = useRun(task, draft, data);
  const rows = useMemo(
    () =>
      draft === null || task === null || before.shown === null || after.shown === null
        ? []
        : compareAlerts(before.alerts, after.alerts, longestWindow(task.script, draft)),
    [draft, task, before, after],
  );
  return {
    running: before,
    edited: draft === null ? null : after,
    rows,
    isBusy: (data === null && error === null) || before.isRunning || (draft !== null && after.isRunning),
    error: error?.message ?? null,
  };
}

function useRun(task: ListedTask | null, script: string | null, data: TryData | null): Run & { isRunning: boolean } {
  const request = useMemo((): TryRequest | null => {
    if (task === null || script === null || data === null) return null;
    const { id, type, dbrps, vars } = task;
    return { script, type, taskId: id, dbrps, vars: vars ?? {}, limits, ...data };
  }, [task, script, data]);
  const { tried, isRunning } = useTry(request);
  const outcome = request === null ? null : (tried?.outcome ?? null);
  return useMemo(() => {
    const shown = outcome?.kind === 'shown' ? outcome : null;
    return { outcome, shown, alerts: shown === null ? [] : firedEvents(shown), isRunning };
  }, [outcome, isRunning]);
}

export interface Playhead {
  /** How much of the recording has been played. Infinity once playback is complete. */
  readonly playedMs: number;
  readonly isPlaying: boolean;
  readonly play: (speed: Speed) => void;
  readonly toggle: () => void;
}

interface Play {
  readonly rate: number;
  /**
   * The wall-clock time at which playback started. On resume, this time is shifted forward by the length of the pause.
   */
  readonly since: number;
  readonly pausedAtMs: number | null;
}

/** Alerts appear when the playhead reaches them. The `At once` option shows them all immediately. */
export function usePlayhead(lengthMs: number): Playhead {
  const [play, setPlay] = useState<Play | null>(null);
  const now = useNow(play === null ? 1000 : 100);
  const reached = play === null ? Infinity : (play.pausedAtMs ?? (now - play.since) * play.rate);
  const start = useCallback((speed: Speed): void => {
    setPlay(speed === 'at once' ? null : { rate: speed === 'real' ? 1 : 10, since: wallNow(), pausedAtMs: null });
  }, []);
  const isOver = reached >= lengthMs;
  return {
    playedMs: isOver ? Infinity : Math.max(0, reached),
    isPlaying: play !== null && !isOver && play.pausedAtMs === null,
    play: start,
    toggle: () => {
      if (play === null || isOver) return;
      if (play.pausedAtMs === null) setPlay({ ...play, pausedAtMs: reached });
      else setPlay({ ...play, since: wallNow() - play.pausedAtMs / play.rate, pausedAtMs: null });
    },
  };
}
