/** `WINDOW_SEEDS=300 npx vitest run e2e/window-judge` plays more seeds. */
import { expect, test } from 'vitest';
import { alertFlow } from '../../renderer/state/selectors/alert-flow.ts';
import { judge } from './judge.ts';

const seeds = Array.from({ length: Number(process.env['WINDOW_SEEDS'] ?? 13) }, (_, index) => index + 1);

test(`the window says nothing false in ${seeds.length} seeds`, { timeout: seeds.length * 60_000 }, async () => {
  const verdicts = [];
  for (const seed of seeds) verdicts.push(await judge(seed));
  expect(verdicts.flatMap(({ untrue }) => untrue)).toEqual([]);
  // A claim that is never made can't be false.
  expect(verdicts.flatMap(({ kinds }) => [...kinds])).toEqual(
    expect.arrayContaining([
      'headline through',
      'headline blocked',
      'headline waiting',
      'headline stopped by paused',
      'headline stopped by task',
      'held',
      'doubled',
      'taken over',
    ]),
  );
});

test('the judge notices a headline that is calm while alerts are waiting', async () => {
  const found: string[] = [];
  for (const seed of seeds) {
    const { untrue } = await judge(seed, (...question) => {
      const flow = alertFlow(...question);
      return flow.kind === 'blocked' || flow.kind === 'waiting' ? { kind: 'idle', hasAlerts: true } : flow;
    });
    found.push(...untrue);
    if (found.some((text) => text.includes('the receiver is owed'))) break;
  }
  expect(found).toContainEqual(expect.stringContaining('does not warn, although the receiver is owed'));
});

test.each([
  ['paused', 'is calm, although the data is paused'],
  ['task', 'is calm, although the task is disabled'],
])('the judge notices a headline that knows nothing of the cause %s', async (cause, finding) => {
  const found: string[] = [];
  for (const seed of seeds) {
    const { untrue } = await judge(seed, (...question) => {
      const flow = alertFlow(...question);
      return flow.kind === 'stopped' && flow.stoppage.cause === cause ? { kind: 'idle', hasAlerts: true } : flow;
    });
    found.push(...untrue);
    if (found.some((text) => text.includes(finding))) break;
  }
  expect(found).toContainEqual(expect.stringContaining(finding));
});
