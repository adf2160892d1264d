import { describe, expect, test } from 'vitest';
import { verdictText } from '../../contract/stir.ts';
import { anAlert } from '../../contract/testing/states.ts';
import { drawFaults, drawLevels } from './draw.ts';
import { judgeStir, type StirRecord } from './verdict.ts';

const members = ['a', 'b', 'c'];

describe('the draw', () => {
  test('is the same for the same seed, and different for another', () => {
    expect([drawFaults(7, members), drawLevels(7)]).toEqual([drawFaults(7, members), drawLevels(7)]);
    expect(drawFaults(8, members)).not.toEqual(drawFaults(7, members));
  });

  test('breaks members, links and the inbox, each only while it is whole, and heals all within a minute', () => {
    for (let seed = 0; seed < 200; seed++) {
      const steps = drawFaults(seed, members);
      const broken = new Set<string>();
      for (const { name, input } of steps.map(({ change }) => change)) {
        const isBegun = input.fault === undefined ? !/start|thaw/.test(name) : input.fault !== null;
        for (const target of input.links?.map(({ from, to }) => from + to) ?? [input.name ?? 'inbox']) {
          if (broken.has(target) === isBegun)
            throw new Error(`seed ${seed}: ${name} of ${target} comes at the wrong time`);
          if (!broken.delete(target)) broken.add(target);
        }
      }
      expect([
        broken.size,
        new Set(steps.map(({ change }) => change.name)).size,
        steps.at(-1).afterMs <= 60_000,
      ]).toEqual([0, 7, true]);
    }
  });
});

describe('the verdict', () => {
  const levels = ['WARNING', 'CRITICAL', 'OK'];
  const eventOf = (number: number) => ({ topic: 'lab-stir', event: 'stir:db', level: levels[number] });
  const timeOf = (number: number): string => new Date(1_000 * (number + 1)).toISOString();
  /** Member a has published three changes. The inbox has got those with the given numbers. */
  const verdictOn = (numbers: readonly number[], part: Partial<StirRecord> = {}) =>
    judgeStir({
      startedAt: 0,
      levels: [{ host: 'db', changes: levels.map((level, number) => ({ afterMs: 1_000 * (number + 1), level })) }],
      faults: [],
      noticed: levels.map((_, number) => ({
        member: 'a',
        observation: {
          kind: 'published',
          ...eventOf(number),
          eventTime: timeOf(number),
          owners: ['a'],
          at: 1_000 * (number + 1),
        },
      })),
      deliveries: numbers.map((number, index) => ({
        ...eventOf(number),
        time: timeOf(number),
        member: 'a',
        at: 5_000 + index,
      })),
      alerts: [],
      ...part,
    });
  const problems = (...run: Parameters<typeof verdictOn>) =>
    verdictOn(...run)
      .violations.map(({ invariant, text }) => `${invariant}: ${text}`)
      .join();
  const faults = (kind: string) => ({ faults: [{ id: kind, kind, members: ['b'], from: 500, to: 4_000 }] });

  test('is good if every change has arrived once and in order', () => {
    expect(verdictOn([0, 1, 2])).toEqual({ changes: 3, deliveries: 3, repeats: 0, violations: [] });
    expect(verdictText(verdictOn([0, 1, 2]))).toContain('No change was lost.');
  });

  test('is bad if a change is lost, whatever has failed', () => {
    expect(problems([0, 2], faults('crash'))).toMatch(/^8: .* change 1 to CRITICAL at 2000 was never accepted/);
  });

  test('allows a repeat after the fault of a member, but not after that of the inbox', () => {
    expect(verdictOn([0, 0, 1, 2], faults('freeze'))).toMatchObject({ repeats: 1, violations: [] });
    expect(problems([0, 0, 1, 2], faults('inbox-503'))).toMatch(/^8: .* change 0 was accepted after change 0/);
  });

  test('allows a repeat if a busy owner did not answer in time', () => {
    const tookOver = { kind: 'owner-took-over', ...eventOf(0), eventTime: timeOf(0), at: 4_000, waitedMs: 3_000 };
    const noticed = (silent: readonly string[]) => [{ member: 'b', observation: { ...tookOver, silent } }];
    expect(problems([0, 0, 1, 2], { noticed: noticed(['a']) })).toBe('');
    expect(problems([0, 0, 1, 2], { noticed: noticed([]) })).toMatch(/^8: /);
  });

  test('allows a change to be dropped if its owner got it only after it had begun to send a later one', () => {
    const by = (number: number, part: object) => ({
      member: 'c',
      observation: { ...eventOf(number), eventTime: timeOf(number), ...part },
    });
    const noticed = (durationMs: number) => [
      by(1, { kind: 'publication-received', at: 4_600 }),
      by(2, { kind: 'handler-attempt', at: 5_000, durationMs, error: null }),
    ];
    expect(problems([0, 2], { ...faults('crash'), noticed: noticed(900) })).toBe('');
    expect(verdictText(verdictOn([0, 0, 2], { ...faults('crash'), noticed: noticed(900) }))).toContain(
      '3 changes of level led to 3 deliveries, 1 of them repeated. One change never arrived,',
    );
    expect(problems([0, 2], { ...faults('crash'), noticed: noticed(100) })).toMatch(/change 1 .* never accepted/);
  });

  test('is bad if the inbox ends on an old level', () => {
    expect(problems([0, 2, 1], faults('freeze'))).toMatch(/^8: .* the true level is OK/);
  });

  test('is bad if a duplicate has no cause on record', () => {
    const alerts = [anAlert({ ...eventOf(0), at: 1_000, deliveries: [{ at: 1 }, { at: 2 }], cause: null })];
    expect(problems([0, 1, 2], { alerts })).toMatch(/^7: WARNING stir:db/);
    const correction = anAlert({ ...eventOf(0), at: 1_000, key: 'correction', deliveries: [] });
    expect(problems([0, 1, 2], { alerts: [...alerts, correction] })).toBe('');
  });
});
