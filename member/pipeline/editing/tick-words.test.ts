import { expect, test } from 'vitest';
import { namesIn } from './data-names.ts';
import { findProblems } from '../../../electron/authoring/check/check-script.ts';
import { formatScript } from './format-script.ts';
import { wordAt, wordsAtEnd } from './tick-words.ts';

const names = namesIn([
  {
    db: 'telegraf',
    rp: 'autogen',
    lines:
      'cpu,cpu=cpu-total,host=web-03 usage_idle=80.5 1\ncpu,cpu=cpu0,host=web-04 usage_user=2 1\nmem,host=a used=1i 1',
  },
]);

const start = "stream\n    |from()\n        .database('telegraf')\n        .measurement('cpu')\n    ";

const at = (text: string): readonly string[] => (wordsAtEnd(text, names)?.words ?? []).map(({ name }) => name);

test('offers the nodes that can follow, and the properties of the node before', () => {
  expect(at(`${start}|win`)).toEqual(expect.arrayContaining(['window', 'mean', 'alert']));
  expect(at(`${start}|window()\n        .`)).toEqual(expect.arrayContaining(['period', 'every', 'align']));
  expect(at(`${start}|window()\n        .`)).not.toContain('measurement');
  expect(at(`${start}|alert()\n        .slack()\n        .`)).toEqual(expect.arrayContaining(['channel', 'crit']));
  expect(at('batch\n    |')).toEqual(expect.arrayContaining(['query']));
});

test('after a complete text or call, words are offered only on request', () => {
  const isUnasked = (text: string): boolean => wordsAtEnd(text, names)?.isUnasked ?? false;
  for (const end of ["|alert().message('hot'", '|alert()\n', '|alert().crit(lambda: "x" '])
    expect(isUnasked(start + end)).toBe(true);
  for (const end of ['|', '|al', '|alert().', "|mean('", '|alert().crit(lambda: ab'])
    expect(isUnasked(start + end)).toBe(false);
});

test('offers names from the data where they fit', () => {
  expect(at("stream|from().measurement('")).toEqual(['cpu', 'mem']);
  expect(at(`${start}    .groupBy('`)).toEqual(['cpu', 'host']);
  expect(at(`${start}|mean('`)).toEqual(['usage_idle', 'usage_user']);
  expect(at(`${start}    .where(lambda: "`)).toEqual(['usage_idle', 'usage_user', 'cpu', 'host']);
  expect(at(`${start}    .where(lambda: "host" == '`)).toEqual(['web-03', 'web-04']);
  expect(at(`${start}|mean('usage_idle').as('idle')|alert().crit(lambda: "`)[0]).toBe('idle');
});

test('offers functions in lambdas, and variables everywhere but in comments and texts', () => {
  const script = `var limit = 3.0\n${start}`;
  expect(at(`${script}|where(lambda: ab`)).toEqual(expect.arrayContaining(['abs', 'limit', 'AND']));
  expect(at(`${script}|where(lambda: abs("x") > 1)\n`)).not.toContain('abs');
  expect(at(`${script}// a comment with |`)).toEqual([]);
  expect(at(`${script}|alert().message('a text with |`)).toEqual([]);
});

test('explains nodes, properties and functions', () => {
  const script = `${start}|window()\n        .period(10s)\n    |where(lambda: abs("x") > 1.0)\n`;
  const explain = (word: string) => {
    const from = script.indexOf(word);
    return wordAt(script, from, from + word.length);
  };
  expect(explain('window')?.help?.[0]).toMatch(/^Collects points/);
  expect(explain('period')).toMatchObject({
    detail: '(duration)',
    help: ['How much time each window covers.', '.period(10s)'],
  });
  expect(explain('abs')).toMatchObject({ detail: '(float) → float' });
  expect(explain('telegraf')).toBeNull();
});

const problemIn = (script: string) =>
  findProblems(script, {}).map(({ from, to, message }) => [script.slice(from, to), message]);

test('finds an error where kapacitor define would, in plain words', () => {
  expect(problemIn("stream\n    |from()\n        .measurment('cpu')\n    |log()\n")).toEqual([
    ['measurment', 'from() has no property or node named measurment.'],
  ]);
  expect(problemIn("// 🙂\nstream|from().measurement('größe 🙂')|frm()")[0]?.[0]).toBe('frm');
  expect(problemIn('// nothing yet\nvar x = 1\n')).toEqual([
    ['var', 'A script must start from either stream or batch.'],
  ]);
  expect(problemIn('')).toEqual([]);
});

test('leaves user-defined functions to the member', () => {
  expect(problemIn('stream\n    |from()\n    @forecast()\n        .days(3)\n')).toEqual([]);
});

test('formats a script, and refuses one with an error', () => {
  expect(formatScript("stream|from().measurement('cpu')").value).toBe(
    "stream\n    |from()\n        .measurement('cpu')\n",
  );
  expect(formatScript('stream|from(').ok).toBe(false);
});
