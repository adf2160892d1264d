/** Points with few fields in common come in short blocks, whose columns share their arrays. No node may notice that. */
import { expect, test } from 'vitest';
import { RunningScript } from '../testing/run-script.ts';
import { RowsCollector } from './rows-collector.ts';
import { ungrouped } from './rows.ts';

const lines = Array.from({ length: 600 }, (_, row) => {
  const fields = `f${row % 5}=${row}.5,g${(row * 7) % 211}=${row % 3}i,h${(row * 11) % 199}=${-row}`;
  return `m,host=h${row % 3} ${fields} ${1_700_000_000 + row}000000000`;
});

test.for([
  '',
  `|window().period(100s).every(50s)`,
  `|window().period(100s).every(50s)|sum('f1')`,
  `|window().periodCount(70).everyCount(70)|top(2, 'f2')`,
  `|default().field('f1', 0.0).field('g7', 9)`,
  `|where(lambda: isPresent("g7"))`,
  `|eval(lambda: "f1" * 2.0).as('twice').keep().quiet()`,
  `|eval(lambda: 100 / "g7").as('share').quiet()`,
  `|derivative('f3').quiet()`,
  `|stateCount(lambda: "f4" > 100).quiet()`,
  `|cumulativeSum('f0').quiet()`,
])('sparse points give the same results in one write as in many, with from()%s', (nodes) => {
  const script = `stream|from().groupBy('host')${nodes}|httpPost('http://collector/out')`;
  const [together, singly] = [new RunningScript(script), new RunningScript(script)];
  together.write(...lines);
  for (const line of lines) singly.write(line);

  expect(together.posted('out').length).toBeGreaterThan(0);
  expect(together.posted('out')).toEqual(singly.posted('out'));
});

test('copies of sparse points take room only for their values', () => {
  const body = new RunningScript('stream|from()').parse(new TextEncoder().encode(lines.join('\n')));
  const copies = new RowsCollector();
  for (const block of body.blocks) for (let row = 0; row < block.length; row++) copies.add(ungrouped(block), row, 0);

  const cells = copies.take().reduce((sum, { rows }) => sum + rows.length * rows.fields.length, 0);
  expect(cells).toBeLessThan(20 * 3 * lines.length);
});
