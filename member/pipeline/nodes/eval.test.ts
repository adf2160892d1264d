import { expect, test } from 'vitest';
import { postedRows } from '../testing/random-series.ts';
import { RunningScript } from '../testing/run-script.ts';
import { wholeOutput } from '../testing/whole-output.ts';

function outcome(nodes: string, line: string) {
  const script = new RunningScript(`stream|from().measurement('m')${nodes}|httpOut('kept')`);
  script.write(line);
  const series = wholeOutput(script.run, 'kept')?.series ?? [];
  return {
    kept: series.map((row) => ({ columns: row?.columns, values: row?.values.map((value) => value.slice(1)) })),
    errors: script.run.stats().nodes.find(({ name }) => name === 'eval2')?.values.errors,
  };
}

test('if a lambda checks for a field that is missing, the point is kept without that field', () => {
  const nodes = `|eval(lambda: isPresent("u")).as('r').keep('r', 'u')`;
  expect(outcome(nodes, 'm v=1 1')).toEqual({ kept: [{ columns: ['time', 'r'], values: [[false]] }], errors: 0 });
  expect(outcome(nodes, 'm u=2 1')).toEqual({
    kept: [{ columns: ['time', 'r', 'u'], values: [[true, 2]] }],
    errors: 0,
  });
});

test('if a field to keep is missing and no lambda checks for it, the point is dropped', () => {
  const nodes = `|eval(lambda: isPresent("u")).as('r').keep('r', 'w')`;
  expect(outcome(nodes, 'm v=1 1')).toEqual({ kept: [], errors: 1 });
});

test('rand() draws anew for each call, below its limit', () => {
  const script = new RunningScript(
    `stream|from()|eval(lambda: rand("n"), lambda: rand() != rand() AND rand() >= 0).as('a', 'b')|httpPost('http://collector/o')`,
  );
  script.write(...Array.from({ length: 50 }, (_, time) => `m n=3i ${time}`), 'm n=0i 50', 'm n=-1i 51');
  const rows = postedRows(script.posted('o')).flat();
  expect(new Set(rows.map(({ values }) => [values['a'], values['b']].join(' ')))).toEqual(
    new Set(['0 true', '1 true', '2 true']),
  );
  expect(script.stat('eval2', 'errors')).toBe(1);
});

test('duration() knows ns in a string', () => {
  const script = new RunningScript(
    `stream|from()|where(lambda: duration("d", 1s) == 5u)|httpPost('http://collector/o')`,
  );
  script.write('m d="4u1000ns" 1');
  expect(script.posted('o')).toHaveLength(1);
});
