/** Gives the record of the member's load its readings and its timer. */
import type { LoadHistoryApi } from '../http/routes/load-history.ts';
import { systemClock } from '../io/clock/system-clock.ts';
import { keptLoadMs, LoadRecorder, sampleEveryMs, type LoadReading } from '../services/load-history/load-recorder.ts';
import type { Parts } from './services.ts';

export function startLoadHistory(parts: Parts): LoadHistoryApi & { dispose(): void } {
  const { member, tasks, enduring } = parts;
  const recorder = new LoadRecorder({
    read: () => readLoad(parts),
    busyTimes: () => tasks.view.runner.busyTimes(),
    store: enduring,
  });
  const timer = setInterval(() => recorder.record(), sampleEveryMs);

  const starts = (): string[] =>
    member.status
      .events(wallMs(parts) - keptLoadMs, Infinity)
      .events.filter(({ member: id, kind }) => id === member.memberId && (kind === 'started' || kind === 'restarted'))
      .map(({ time }) => time)
      .reverse();

  return {
    history: () => ({ samples: recorder.samples(), starts: starts() }),
    costs: () => ({ tasks: recorder.costs() }),
    dispose() {
      clearInterval(timer);
      recorder.save();
    },
  };
}

const wallMs = ({ member }: Parts): number => Number(member.clock.wallNs() / 1_000_000n);

function readLoad(parts: Parts): LoadReading {
  const { user, system } = process.cpuUsage();
  return {
    nowMs: systemClock.nowMs(),
    wallMs: wallMs(parts),
    points: parts.intake.arrived('write_points'),
    cpuMs: (user + system) / 1_000,
    memoryBytes: process.memoryUsage.rss(),
    waitingAlerts: parts.member.topics.handlerBacklogs().reduce((sum, { waiting }) => sum + waiting, 0),
  };
}
