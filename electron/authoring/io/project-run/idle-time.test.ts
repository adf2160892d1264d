import { afterEach, expect, test, vi } from 'vitest';
import { stringify } from 'yaml';
import { runTestsIn } from '../script-tests/test-folder.ts';
import { projectFolder } from '../../../../member/io/testing/project-folder.ts';
import { Scheduler } from '../../../../member/daemon/compose/virtual/scheduler.ts';
import { runProjectTest } from './run-project-test.ts';

const [startMs, day] = [Date.parse('2026-03-02T10:00:00Z'), 86_400];
const point = (second: number, v: number, series = 'm,host=a'): string =>
  `${series} v=${v} ${startMs / 1_000 + second}000000000\n`;
const rule = (measurement: string, more: string): string => `dbrp "d"."r"
stream|from().measurement('${measurement}').groupBy('host')|alert().crit(lambda: "v" > 5.0).stateChangesOnly()${more}`;

afterEach(() => vi.restoreAllMocks());

/** What the pager behind a group gets, and how many events the virtual clock has gone through. */
async function played(data: string, options: object, settings: object) {
  const scheduled = vi.spyOn(Scheduler.prototype, 'at');
  const dir = projectFolder({
    'tasks/m.tick': rule('m', ".category('m').topic('t')"),
    'tasks/down.tick': rule('down', ".inhibit('m', 'host')"),
    'handlers/all.yaml': stringify({ topic: 't', id: 'all', kind: 'group', options: { topic: 'pages', ...options } }),
    'handlers/pager.yaml': stringify({ topic: 'pages', id: 'pager', kind: 'slack' }),
    'tests/d.lp': data,
    'tests/t.test.yml': stringify({ data: 'd.lp', handlers: { 'pages/pager': [] }, ...settings }),
  });
  const { value: ran } = await runTestsIn(dir, expect.unreachable, { runProjectTest }).next();
  const sent = ran.result.value.unexpected.map(({ time, level }) => `${(Date.parse(time) - startMs) / 1_000} ${level}`);
  return { sent, events: scheduled.mock.calls.length };
}

test('61 quiet days take a few events an hour, and every reminder is on time', async () => {
  const { sent, events } = await played(point(0, 9), { remind: '24h' }, { rest: '61d' });
  const [opened, stale, ...reminders] = sent;
  expect([opened, stale]).toEqual(['30 CRITICAL', '904 CRITICAL']);
  expect(reminders).toEqual(Array.from({ length: 60 }, (_, index) => `${904 + (index + 1) * day} CRITICAL`));
  expect(events).toBeLessThan(61 * 24 * 5);
});

test('so does a silence of 30 days, which ends on time', async () => {
  const silences = [{ match: { tags: { host: 'a' } }, for: '30d' }];
  const { sent, events } = await played(point(0, 9), { wait: '0s' }, { silences, rest: '31d' });
  expect(sent).toEqual([`${30 * day} CRITICAL`]);
  expect(events).toBeLessThan(31 * 24 * 5);
});

test('a group notices within a second that an inhibitor has ended, though its topic gets no event', async () => {
  const data = point(0, 9) + point(5, 9, 'down,host=a') + point(45, 1, 'down,host=a');
  expect((await played(data, {}, { rest: '10s' })).sent).toEqual(['45 CRITICAL']);
});

test('and that an inhibitor has gone stale, though no data arrives at all', async () => {
  const data = point(0, 9) + point(5, 9, 'down,host=a') + point(600, 9);
  expect((await played(data, {}, { rest: '10m' })).sent).toEqual(['905 CRITICAL']);
});

test('a paused wait starts anew after a quiet time', async () => {
  const data = point(0, 9) + point(20, 1) + point(1_000, 9);
  expect((await played(data, {}, { rest: '40s' })).sent).toEqual(['1030 CRITICAL']);
});
