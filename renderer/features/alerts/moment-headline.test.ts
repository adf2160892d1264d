import { expect, test } from 'vitest';
import { seeSample } from '../../../electron/authoring/rule-view/see-sample.ts';
import { groupOf } from '../../../member/base/rules/rule-view.ts';
import { lacksChange, momentHeadline } from './moment-headline.ts';

const place = { db: 'telegraf', rp: 'autogen' };
const atMs = new Date(2027, 0, 4, 14, 6).getTime();
const script = `stream|from().measurement('cpu').groupBy('host')|alert().crit(lambda: "v" > 92 OR "w" > 92).topic('t')`;
const points = [-60_000, 0, 60_000].flatMap((ms) =>
  ['hot v=91,w=99', 'calm v=70,w=1'].map((rest) => `cpu,host=${rest} ${atMs + ms}000000\n`),
);

function headlineOf(host, tested) {
  const alert = { id: `cpu:host=${host}`, tags: { host } };
  const question = {
    draft: { task: 't', script, dbrps: [place], vars: {} },
    saved: null,
    wanted: [alert],
    firedMs: atMs,
  };
  const { sight: view } = seeSample(question, { writes: [{ place, points: points.join('') }], wallNs: 0n }, () => 0);

  const { title, text } = momentHeadline({ atMs, level: 'CRITICAL', tested }, [], view, groupOf(view, alert));
  return `${title} ${text}`.trim();
}

test('names the value that has fired the alert', () => {
  const tested = [
    { name: 'v', value: 91 },
    { name: 'w', value: 99 },
  ];

  expect(headlineOf('hot', tested)).toBe('It fired at 14:06:00 with w 99. v was 91.');
  expect(headlineOf('hot')).toBe('It fired at 14:06:00 with about 99, replayed.');
});

test('gives no replayed value that speaks against the record', () => {
  expect(headlineOf('calm')).toMatch(/^It fired at 14:06:00\. The replay doesn’t have this level\./);
});

test('a version whose replay lacks the change has not raised it, unless the replay does not reach that time', () => {
  const replay = { fromMs: 0, toMs: 900_000, running: { hasLevels: true } };
  const raising = { spells: [{ level: 'CRITICAL', fromMs: 500_000, toMs: null }] };
  const change = { atMs: 501_000, level: 'CRITICAL' };

  expect([raising, { spells: [] }, undefined].map((one) => lacksChange(change, replay, one))).toEqual([
    false,
    true,
    true,
  ]);
  expect(lacksChange({ ...change, atMs: 1_000_000 }, replay, { spells: [] })).toBe(false);
});
