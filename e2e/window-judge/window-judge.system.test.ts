import { expect, test } from 'vitest';
import { verdictOf } from '../../electron/contract/verdict/verdict.ts';
import { alertFlow } from '../../renderer/state/selectors/alert-flow.ts';
import { judge } from './judge.ts';

test.each([
  ['the only owner has never answered', 1099],
  ['a thawed member sends an old level', 1255],
  ['an old event reaches its owner', 2133],
  ['a member misses the answer of the inbox', 2149],
  ['an event is published again', 2174],
  ['a request has arrived, and its retry is refused', 8090],
  ['a late alert is not the first in its queue', 8235],
])('the window says nothing false when %s', async (_when, seed) => {
  expect((await judge(seed)).untrue).toEqual([]);
});

/** A verdict that overlooks the warnings with these codes. */
const blindTo = (...codes: string[]) => ({
  verdict: ({ members, topics }) =>
    verdictOf({
      topics,
      members: members.map(({ report, ...member }) => ({
        ...member,
        report: report && {
          ...report,
          tasks: { running: 1, fed: 1, heard: 1 },
          warnings: report.warnings.filter(({ code }) => !codes.includes(code)),
        },
      })),
    }),
});

function calmHeadline(host, now) {
  const flow = alertFlow(host, now);
  return flow.kind === 'waiting' ? { kind: 'idle' } : flow;
}

const controls = new Map();

// `playTrouble` in `judge.ts` says which trouble a seed plays.
test.each([
  ['does not warn, although the receiver is owed', 1, { headline: calmHeadline }],
  ['is green, although the receiver is owed', 11, blindTo('alerts-refused', 'alerts-late', 'handler-behind')],
  ['is green, although no member gets data', 1, blindTo('no-data', 'data-awaited')],
  ['is green, although the task is disabled', 2, blindTo('topic-unfed')],
  ['is green, although a field is renamed', 1, blindTo('task-failing')],
])('the judge notices a window that %s, in seed %i', async (finding, seed, planted) => {
  expect((await judge(seed, planted)).untrue).toContainEqual(expect.stringContaining(finding));
  if (!controls.has(seed)) controls.set(seed, (await judge(seed)).untrue);
  expect(controls.get(seed)).toEqual([]);
});
