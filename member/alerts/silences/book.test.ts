import { expect, test } from 'vitest';
import { B, Bench, sends } from '../testing/bench.ts';

test.for(['first', 'last'])(
  'an acknowledgement expires for all, if the copy from a member of 0.3.0 comes %s',
  (when) => {
    const bench = new Bench();
    bench.join();
    const { wallMs } = bench.state;
    const acknowledgement = { topic: 't', event: 'a', level: 'CRITICAL', timeNs: '1' };
    const old = { id: 'abcdef012345', author: 'ada', createdMs: wallMs, endedMs: null, silence: null, acknowledgement };
    const own = { ...old, acknowledgement: { ...acknowledgement, untilMs: wallMs + 30_000 } };
    for (const record of when === 'first' ? [old, own] : [own, old]) {
      const message = { kind: 'completions', completions: [], progress: [], silences: [record] };
      bench.step({ kind: 'request', from: B, token: 1, message });
    }
    bench.pass(29_000);
    expect(bench.state.silences.acknowledged.size).toBe(1);
    const outputs = bench.pass(1_000);
    expect(bench.state.silences.acknowledged.size).toBe(0);
    // Such a member knows no expiry, and must be told of the end.
    const told = sends(outputs).flatMap(({ to, message }) => (to === B ? (message.silences ?? []) : []));
    expect(told).toMatchObject([{ id: old.id, endedMs: wallMs + 30_000 }]);
  },
);

test.for([
  ['project: backup', 'ada', true],
  ['project: backup', 'ci (project: backup)', false],
  ['ada', 'ada', false],
] as const)('a weekly silence of %s that %s ended long ago is kept: %s', ([author, endedBy, isKept]) => {
  const bench = new Bench();
  bench.join();
  const endedMs = bench.state.wallMs - 31 * 86_400_000;
  const weekly = { days: [0], from: 0, to: 60, zone: 'UTC' };
  const silence = { match: { topic: 't', id: '', task: '', tags: {} }, startMs: 0, endMs: null, weekly, reason: 'r' };
  const record = { id: 'abcdef012345', author, createdMs: 0, endedMs, endedBy, silence, acknowledgement: null };
  const message = { kind: 'completions', completions: [], progress: [], silences: [record] };
  bench.step({ kind: 'request', from: B, token: 1, message });
  expect(bench.state.silences.records.has(record.id)).toBe(isKept);
});
