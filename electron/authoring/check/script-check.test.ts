import { expect, test } from 'vitest';
import { checkScript } from './script-check.ts';

const check = (script: string, part: Partial<Parameters<typeof checkScript>[0]> = {}) =>
  checkScript({ script, vars: {}, isTemplate: false, ...part });

test('reports the position of an error', () => {
  expect(check('stream\n    |from()\n    |alrt()')).toEqual({
    result: 'error',
    text: expect.stringMatching(/^The script does not compile: line 3 char 6: .*alrt/),
  });
});

test('a task needs a value for each of its variables, a template does not', () => {
  const script = 'var limit float\nstream\n    |from()\n    |alert()\n        .crit(lambda: "idle" < limit)';
  expect(check(script)).toMatchObject({ result: 'error', text: expect.stringContaining('limit') });
  expect(check(script, { vars: { limit: { type: 'float', value: 5 } } })).toMatchObject({ result: 'good' });
  expect(check(script, { isTemplate: true })).toMatchObject({ result: 'good' });
});

test('does not guess whether the members have a user-defined function', () => {
  expect(check("stream\n    |from()\n    @movingAvg()\n        .field('é')\n    |alert()")).toEqual({
    result: 'unknown',
    text: expect.stringContaining('@movingAvg.'),
  });
  expect(check('stream|from()@movingAvg()|alrt()')).toMatchObject({
    result: 'error',
    text: expect.stringContaining('alrt'),
  });
});
