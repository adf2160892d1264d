/**
 * Checks that every rule can be parsed back from its script, and that the script fires in the real engine when the rule
 * says it should.
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseScript } from '../../../member/tick/syntax/parser.ts';
import { preview } from '../../../electron/authoring/preview/preview.ts';
import type { PreviewAlert } from '../../../electron/authoring/preview/outcome.ts';
import {
  calculations,
  comparisons,
  followingLimits,
  freshRule,
  withKind,
  type Comparison,
  type Limit,
  type Rule,
} from './rule.ts';
import { ruleOf, scriptOf, textProblem } from './rule-script.ts';

const cpu: Rule = {
  ...freshRule,
  title: 'Warns when web hosts run out of CPU',
  measurement: 'cpu',
  field: 'usage_idle',
  only: { tag: 'cpu', value: 'cpu-total' },
  each: ['host'],
  limits: { warn: { is: '<', value: 20 }, crit: { is: '<', value: 10 } },
  topic: 'cpu-alerts',
};

describe('the script of a rule', () => {
  test('declares how long its data may pause', () => {
    const script = scriptOf({ ...cpu, expectData: '15m' });
    expect(script).toContain('var expect_data = 15m\n');
    expect(ruleOf(script, freshRule).expectData).toBe('15m');
  });

  test('is one that somebody could have typed', () => {
    expect(scriptOf(cpu)).toBe(`// Warns when web hosts run out of CPU
var warn = 20.0
var crit = 10.0

stream
    |from()
        .database('telegraf')
        .retentionPolicy('autogen')
        .measurement('cpu')
        .where(lambda: "cpu" == 'cpu-total')
        .groupBy('host')
    |window()
        .period(10s)
        .every(5s)
        .align()
    |mean('usage_idle')
        .as('value')
    |eval(lambda: floor(float("value") * 100.0 + 0.5) / 100.0, lambda: if("value" < crit, crit, warn))
        .as('rounded', 'limit')
        .keep()
    |alert()
        .id('{{ .TaskName }}:{{ index .Tags "host" }}')
        .message('{{ .ID }} is {{ .Level }}: {{ index .Fields "rounded" }} (limit {{ index .Fields "limit" }})')
        .warn(lambda: "value" < warn)
        .crit(lambda: "value" < crit)
        .stateChangesOnly()
        .topic('cpu-alerts')
`);
  });

  test('opens as a form after changes that the form can show', () => {
    const typed = scriptOf(cpu)
      .replace('var warn = 20.0\n', 'var warn = 25\n\n')
      .replace('"value" < crit)', '"value" <= crit)')
      .replace(`.groupBy('host')`, `.groupBy('host', 'region')`)
      .replace(':{{ index .Tags "host" }}', ':{{ index .Tags "host" }}:{{ index .Tags "region" }}');
    expect(ruleOf(typed, freshRule)).toEqual({
      ...cpu,
      each: ['host', 'region'],
      limits: { warn: { is: '<', value: 25 }, crit: { is: '<=', value: 10 } },
    });
  });

  test('keeps a window that is not aligned, and a missing message', () => {
    const typed = scriptOf({ ...cpu, message: 'm' }).replace(/ +\.(align|message)\(.*\)\n/g, '');
    const rule = ruleOf(typed, freshRule);
    expect(rule).toEqual({ ...cpu, isAligned: false, message: '' });
    expect(rule && scriptOf(rule)).toBe(typed);
  });

  test.each([
    ['another node', (script: string) => script.replace('    |alert()', '    |log()\n    |alert()')],
    ['another condition', (script: string) => script.replace('"value" < warn', '"value" < warn AND "value" > 1.0')],
    ['a handler', (script: string) => `${script}        .slack()\n`],
    ['a comment inside', (script: string) => script.replace('    |window()', '    // half a minute\n    |window()')],
    ['a syntax error', (script: string) => `${script}(`],
    ['another kind of task', () => `batch|query('SELECT mean(x) FROM a.b.c').period(10s).every(10s)|alert()`],
    ['nothing', () => ''],
  ])('does not open as a form with %s', (_what, change) => {
    expect(ruleOf(change(scriptOf(cpu)), freshRule)).toBeNull();
  });
});

const text = fc.oneof(fc.constantFrom('cpu', "it's", 'a "b"', 'ü ☃', 'a.b/c'), fc.string({ minLength: 1 }));
/**
 * Leaves out text that TICKscript can't quote. For example, a "field name" can't end with a backslash, and a
 * triple-quoted string can't contain triple quotes.
 */
const safe = text.filter((value) => !/\\$|\\["']|'''|'$|\n|\r/.test(value));
const duration = fc
  .tuple(fc.integer({ min: 1, max: 999 }), fc.constantFrom('ms', 's', 'm', 'h'))
  .map(([count, unit]) => `${count}${unit}`);
const number = fc.oneof(
  fc.integer({ min: -1_000, max: 1_000 }),
  fc.double({ noNaN: true, noDefaultInfinity: true, min: -1e9, max: 1e9 }),
);
const positive = number.map((value) => Math.abs(value));
const limit: fc.Arbitrary<Limit> = fc.record({ is: fc.constantFrom(...comparisons), value: fc.option(number) });
const levelsOf = <T>(one: fc.Arbitrary<T>): fc.Arbitrary<{ readonly warn: T; readonly crit: T }> =>
  fc.record({ warn: one, crit: one });

const rules: fc.Arbitrary<Rule> = fc.record({
  kind: fc.constantFrom('threshold', 'relative', 'deadman'),
  title: fc.constantFrom('', 'One line', 'Two\nlines'),
  db: safe,
  rp: safe,
  measurement: safe,
  only: fc.option(fc.record({ tag: safe, value: safe, isNot: fc.constant(true) }, { requiredKeys: ['tag', 'value'] })),
  each: fc.uniqueArray(safe, { maxLength: 3 }),
  field: safe,
  take: fc.constantFrom(...calculations),
  whole: safe,
  isCounter: fc.boolean(),
  over: duration,
  every: duration,
  isAligned: fc.boolean(),
  limits: levelsOf(limit).map(followingLimits),
  hold: fc.oneof(fc.constant(''), duration),
  recovery: fc.option(number),
  changes: levelsOf(fc.option(positive)),
  direction: fc.constantFrom('either', 'up', 'down'),
  isPercent: fc.boolean(),
  ago: duration,
  silence: duration,
  expectData: fc.oneof(fc.constant(''), duration),
  onlyChanges: fc.boolean(),
  message: fc.oneof(fc.constantFrom('', freshRule.message), safe),
  topic: fc.oneof(fc.constant(''), safe),
});

describe('any rule', () => {
  test('comes back from its own script', async () => {
    await fc.assert(
      fc.property(rules, (rule) => {
        const script = scriptOf(rule);
        expect(parseScript(script)).toMatchObject({ ok: true });
        expect(ruleOf(script, rule)).toEqual(rule);
        // Parse the script again without passing in the original rule. The result must still generate the same script.
        const read = ruleOf(script, freshRule);
        expect(read === null ? null : scriptOf(read)).toBe(script);
      }),
      { numRuns: 300 },
    );
  });
});

const startNs = 1_600_000_000_000_000_000n;

/**
 * Runs the rule on test data and returns the alerts that it fires. The data has one point per second for each series.
 * `valueAt` supplies the values for the host `web`, or undefined to leave a gap.
 */
function firedBy(
  rule: Rule,
  seconds: number,
  valueAt: (second: number) => number | undefined,
): readonly PreviewAlert[] {
  const lines = Array.from({ length: seconds }, (_, second) => {
    const value = valueAt(second);
    const at = startNs + BigInt(second) * 1_000_000_000n;
    // Points from a second host keep the task's clock advancing. That host's values never change, so it never triggers
    // the rule.
    const others = `cpu,cpu=cpu-total,host=calm usage_idle=50 ${at}\ncpu,cpu=cpu0,host=web usage_idle=-5000 ${at}\n`;
    return others + (value === undefined ? '' : `cpu,cpu=cpu-total,host=web usage_idle=${value} ${at}\n`);
  });
  const place = { db: 'telegraf', rp: 'autogen' };
  const outcome = preview(
    {
      script: scriptOf(rule),
      type: null,
      taskId: 'idle',
      wallNs: startNs,
      dbrps: [place],
      writes: [{ place, points: lines.join('') }],
      ending: 'open',
    },
    () => 0,
  );
  if (outcome.kind === 'refused') throw new Error(outcome.message);
  expect(outcome).toMatchObject({ taskError: null, isComplete: true });
  return outcome.alerts.filter(({ id }) => id === 'idle:web');
}

const holds: Readonly<Record<Comparison, (a: number, b: number) => boolean>> = {
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
};

describe('in the real engine', () => {
  test('a threshold rule fires at the level whose limit the value breaks', async () => {
    const few = fc.integer({ min: -3, max: 3 });
    const near = levelsOf(fc.record({ is: fc.constantFrom(...comparisons), value: fc.option(few) }));
    const steady = fc.constantFrom('mean', 'median', 'max', 'min', 'last' as const);
    await fc.assert(
      fc.property(near, few, steady, (limits, value, take) => {
        const isBroken = (one: Limit): boolean => one.value !== null && holds[one.is](value, one.value);
        const level = isBroken(limits.crit) ? 'CRITICAL' : isBroken(limits.warn) ? 'WARNING' : null;
        const fired = firedBy({ ...cpu, limits, take }, 22, () => value);
        expect(fired.map((alert) => alert.level)).toEqual(level === null ? [] : [level]);
      }),
      { numRuns: 60 },
    );
  });

  const onlyCrit = (is, value) => ({ warn: { is, value: null }, crit: { is, value } });

  test.each([
    ['sum', { limits: onlyCrit('<', 15) }, () => 1],
    ['count', { limits: onlyCrit('!=', 20) }, () => 1],
    ['max', { limits: onlyCrit('<', 5) }, (second) => (second % 20 === 15 ? 9 : 1)],
    ['min', { limits: onlyCrit('>', 5) }, (second) => (second % 20 === 15 ? 1 : 9)],
    ['sum', { kind: 'relative', ago: '20s' }, () => 1],
  ])('the %s of half a window raises no alert for %j', (take, part, valueAt) => {
    expect(firedBy({ ...cpu, take, over: '20s', every: '10s', ...part }, 90, valueAt)).toEqual([]);
  });

  test('a sum that is too low fires after a full window, and a burst in the first points fires too', () => {
    const sum = { ...cpu, take: 'sum', over: '20s', every: '10s' };
    expect(firedBy({ ...sum, limits: onlyCrit('<', 25) }, 40, () => 1)).toMatchObject([
      { message: 'idle:web is CRITICAL: 20 (limit 25)' },
    ]);
    const burst = firedBy({ ...sum, limits: onlyCrit('>', 50) }, 12, (second) => (second === 0 ? 99 : 0));
    expect(burst).toMatchObject([{ level: 'CRITICAL' }]);
  });

  test('a sum that 0.11.0 has written still opens as a form', () => {
    const script = scriptOf({ ...cpu, take: 'sum' }).replace('        .fillPeriod()\n', '');
    expect(ruleOf(script, freshRule)).toEqual({ ...cpu, take: 'sum' });
  });

  const above = { warn: { is: '>', value: 80 }, crit: { is: '>', value: 90 } };
  const band = { warn: { is: '<', value: 10 }, crit: { is: '>', value: 90 } };

  test.each([
    ['a short peak raises nothing', { hold: '2s' }, [95, 95, 50, 95, 95, 50], []],
    ['each level waits for itself', { hold: '2s' }, [85, 85, 95, 95, 95, 85, 50], ['2 W', '4 C', '5 W', '6 O']],
    [
      'a band has no OK between its sides',
      { hold: '2s', limits: band },
      [95, 95, 95, 5, 5, 5, 50],
      ['2 C', '5 W', '6 O'],
    ],
    ['a warning lasts until the recovery', { recovery: 70 }, [85, 75, 85, 71, 70, 75], ['0 W', '4 O']],
    ['so does a page', { recovery: 70 }, [95, 75, 85, 75, 60], ['0 C', '2 W', '4 O']],
    ['both', { hold: '1s', recovery: 30, limits: onlyCrit('<', 10) }, [5, 5, 20, 5, 29, 30], ['1 C', '5 O']],
  ])('with a hold or a recovery threshold: %s', (_, part, values, expected) => {
    const fired = firedBy({ ...cpu, take: 'point', limits: above, ...part }, values.length, (second) => values[second]);
    expect(fired.map(({ timeNs, level }) => `${(timeNs - startNs) / 1_000_000_000n} ${level[0]}`)).toEqual(expected);
  });

  test('a relative rule fires when the value has changed enough, in the direction that was asked for', async () => {
    const amount = fc.integer({ min: 1, max: 200 });
    const direction = fc.constantFrom('either', 'up', 'down' as const);
    await fc.assert(
      fc.property(amount, amount, direction, fc.boolean(), (before, now, direct, isPercent) => {
        const rule: Rule = {
          ...cpu,
          kind: 'relative',
          changes: { warn: null, crit: 50 },
          direction: direct,
          isPercent,
          ago: '20s',
        };
        const rise = isPercent ? (100 * (now - before)) / before : now - before;
        const change = direct === 'either' ? Math.abs(rise) : direct === 'up' ? rise : -rise;
        const fired = firedBy(rule, 45, (second) => (second < 20 ? before : now));
        expect(fired.some(({ level }) => level === 'CRITICAL')).toBe(change > 50);
      }),
      { numRuns: 60 },
    );
  });

  // Each second, each of two workers serves 10 requests, of which 2 fail. The second one's counters are far ahead.
  const served = (isCounter, second, worker) => {
    const n = isCounter ? second + 1_000 * worker : 1;
    return `http,host=web,worker=${worker} failed=${2 * n}i,all=${10 * n}i`;
  };

  function valuesOf(part, lineAt) {
    const limits = { warn: { is: '>', value: null }, crit: { is: '>', value: -1e9 } };
    const message = '{{ index .Fields "value" }}';
    const rule = { ...cpu, measurement: 'http', only: null, field: 'failed', whole: 'all', limits, message, ...part };
    const points = Array.from(
      { length: 80 },
      (_, i) => `${lineAt(i >> 1, i % 2)} ${1_600_000_000 + (i >> 1)}000000000`,
    );
    const script = scriptOf({ ...rule, onlyChanges: false });
    const writes = [{ place: rule, points: points.join('\n') }];
    const outcome = preview({ script, type: null, wallNs: startNs, dbrps: [rule], writes, ending: 'open' }, () => 0);
    expect(outcome.nodes.filter(({ errors }) => errors > 0)).toEqual([]);
    return [...new Set(outcome.alerts.map((alert) => Number(alert.message)))];
  }

  test.for([false, true])('a rate and a ratio add up the series of a group; counters: %s', (isCounter) => {
    const lineAt = (second, worker) => served(isCounter, second, worker);
    for (const each of [['host'], []]) {
      expect(valuesOf({ take: 'rate', isCounter, each }, lineAt)).toEqual([4]);
      expect(valuesOf({ take: 'ratio', isCounter, each }, lineAt)).toEqual([20]);
    }
  });

  test('a counter that is reset loses only that step, and a ratio of nothing has no value', () => {
    const lineAt = (second, worker) => served(true, second % 22, worker);
    expect(valuesOf({ take: 'rate', isCounter: true }, lineAt)).toEqual([4, 3.6]);
    expect(valuesOf({ take: 'ratio' }, () => 'http,host=web failed=0i,all=0i')).toEqual([]);
  });

  test('a ratio exceeds any usual limit if only its divisor is 0', () => {
    const [value] = valuesOf({ take: 'ratio' }, () => 'http,host=web failed=1i,all=0i');
    expect(value).toBeGreaterThan(1e6);
    expect(value).toBeLessThan(Infinity);
  });

  test('a ratio that 0.6.0 has written still opens as a form', () => {
    const script = scriptOf({ ...cpu, take: 'ratio', whole: 'all' })
      .replace('float("part.value") != 0.0 OR ', '')
      .replace('if(float("whole.value") == 0.0, 0.000001, float("whole.value"))', 'float("whole.value")');
    expect(ruleOf(script, freshRule)).toMatchObject({ take: 'ratio', whole: 'all' });
  });

  test('the message has a rounded value, and the limit of its level', () => {
    const messageAt = (value, limits = cpu.limits) => firedBy({ ...cpu, limits }, 12, () => value)[0].message;
    expect(messageAt(50 / 3)).toBe('idle:web is WARNING: 16.67 (limit 20)');
    expect(messageAt(4)).toBe('idle:web is CRITICAL: 4 (limit 10)');
    const small = { warn: { is: '>', value: null }, crit: { is: '>', value: 0.002 } };
    expect(messageAt(1 / 300, small)).toBe('idle:web is CRITICAL: 0.00333 (limit 0.002)');
  });

  test('a deadman rule fires for a host that has fallen silent, and again when it returns', () => {
    const rule = withKind({ ...cpu, silence: '5s' }, 'deadman');
    const fired = firedBy(rule, 40, (second) => (second >= 10 && second < 25 ? undefined : 1));
    expect(fired.map(({ level, message }) => [level, message])).toEqual([
      ['CRITICAL', 'idle:web is silent'],
      ['OK', 'idle:web is sending again'],
    ]);
    expect(firedBy(rule, 40, () => 1)).toEqual([]);
  });
});

describe("a user's text", () => {
  const pieces = ["'", "''", '\\', '"', '\n', '\r', '//', ')', "|exec('x')", '{{', '$&', ' ', 'a', 'é', '😀'];
  const text = fc.string({ unit: fc.constantFrom(...pieces), minLength: 1, maxLength: 8 });
  const places = [
    ...['db', 'rp', 'measurement', 'field', 'whole', 'message', 'topic'].map((key) => (value) => ({ [key]: value })),
    (value) => ({ each: [value] }),
    (value) => ({ only: { tag: value, value: 'v' } }),
    (value) => ({ only: { tag: 't', value } }),
  ];

  test('stays text wherever it stands, or is refused for the backslash at its end', async () => {
    const property = fc.property(text, fc.constantFrom(...places), (value, place) => {
      const rule = { ...cpu, take: 'ratio', whole: 'all', isCounter: true, ...place(value) };
      const parsed = ruleOf(scriptOf(rule), rule);
      const problem = textProblem(rule);

      expect(parsed).not.toBeNull();
      expect([rule, `TICKscript can’t hold “${value}”, because it ends with a backslash.`]).toContainEqual(
        problem ?? parsed,
      );
    });
    await fc.assert(property, { numRuns: 300 });
  });

  test.for(["Clean up 'C:\\temp'", 'C:\\', "\\ ''').exec('x"])('%s is a message', (message) => {
    expect(ruleOf(scriptOf({ ...cpu, message }), freshRule).message).toBe(message);
  });
});
