/** Connects arriving points to the member's tasks, its recordings and its memory limits. */
import type { LineProtocolParser } from '../influx/line-protocol/parse.ts';
import { policiesFedBy } from '../pipeline/default-policy.ts';
import { createDataNotices } from '../io/intake/data-notices.ts';
import { Intake } from '../io/intake/intake.ts';
import { WriteQueue } from '../io/intake/write-queue.ts';
import { tableBytesLimit } from '../io/heap/heap.ts';
import { systemClock } from '../io/clock/system-clock.ts';
import type { TaskRunner } from '../tasks/task-runner.ts';
import type { Member } from './compose/member.ts';
import type { Recordings } from './recordings.ts';

const sampleMs = 1_000;

interface IntakeParts {
  readonly parser: LineProtocolParser;
  readonly member: Member;
  readonly runner: TaskRunner;
  readonly recordings: Recordings;
  readonly settled: () => void;
}

export function startIntake({ parser, member, runner, recordings, settled }: IntakeParts) {
  const notices = createDataNotices((observation) => member.observations.add(observation));
  const intake = new Intake({
    runner,
    now: systemClock.nowMs,
    wallMs: member.clock.wallMs,
    received: notices.count,
    written: (db, rp, body) => member.tasks.dataArrived(db, rp, body),
    tap: recordings.take,
    settled,
  });
  const isRead = (db: string, rp: string, measurement: string): boolean =>
    policiesFedBy(rp).some((policy) => runner.isRead(db, policy, measurement)) ||
    recordings.recordings.isRecordingStream;
  const writes = new WriteQueue({
    parser,
    intake,
    isRead,
    onGap(db, rp) {
      for (const policy of policiesFedBy(rp)) member.tasks.dataRefused(db, policy);
    },
    nowMs: systemClock.nowMs,
    nowNs: member.clock.wallNs,
    mustWait: () => member.clock.isCheckingStep(),
    // That holds two reports from each host of the largest fleet that fits in the heap.
    waitingBytesLimit: 3 * tableBytesLimit(),
    resentBytesLimit: tableBytesLimit(),
  });
  return { intake, writes, notices, isRead };
}

/** Tells the queue how busy the main thread is. Time in which it waits for a CPU counts as busy. */
export function watchEventLoop(writes: WriteQueue): { dispose(): void } {
  let before = performance.eventLoopUtilization();
  const timer = setInterval(() => {
    const now = performance.eventLoopUtilization();
    writes.sample(now.active - before.active, now.idle - before.idle);
    before = now;
  }, sampleMs);
  return { dispose: () => clearInterval(timer) };
}
