import { expect, test } from 'vitest';
import { LineProtocolParser } from '../../influx/line-protocol/parse.ts';
import { DataGaps } from './data-gaps.ts';

const source = { db: 'd', rp: 'r' };

/** A member that has had a write each second, and has then not run for 20 s. The other member has not answered yet. */
function afterStall() {
  const member = { nowMs: 0, timer: () => undefined, gapCount: 0 };
  const clock = {
    nowMs: () => member.nowMs,
    afterPendingIo: (run) => run(),
    startTimer: (_delayMs, run) => ((member.timer = run), { cancel: () => undefined }),
  };
  const peers = { list: () => ['other'], delayMs: () => 10_000, call: () => undefined };
  const gaps = new DataGaps(peers, clock, () => member.gapCount++);
  gaps.watch(source);

  const write = () => {
    const request = { database: 'd', retentionPolicy: 'r', precision: 'n', nowNs: 1n };
    gaps.arrived('d', 'r', new LineProtocolParser().parse(new TextEncoder().encode('m v=1'), request).value);
  };
  for (; member.nowMs < 5_000; member.nowMs += 1_000) write();
  member.nowMs += 20_000;
  return { member, gaps, write };
}

test('after a stall that its timer notices, a member asks before a change, but keeps its own state', () => {
  const { member, gaps, write } = afterStall();
  member.timer();
  write();
  expect([gaps.followsGap([source], 0), member.gapCount]).toEqual([true, 0]);
});

test('a write that has waited through the whole stall makes the tasks warm up again', () => {
  const { member, gaps, write } = afterStall();
  write();
  expect([gaps.followsGap([source], 0), member.gapCount]).toEqual([true, 1]);
});
