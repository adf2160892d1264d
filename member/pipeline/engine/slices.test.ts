import { expect, test } from 'vitest';
import { RunningScript } from '../testing/run-script.ts';

const alert = `|alert().crit(lambda: "v" >= 0)`;
const lines = Array.from({ length: 1_200 }, (_, row) => `${row % 2 === 0 ? 'm' : 'other'} v=${row} ${row + 1}`);
const start = (nodes: string) =>
  new RunningScript(`stream|from().measurement('m')${nodes}|httpPost('http://collector/r')`);
const values = (script) => script.posted('r').map(({ series }) => series[0].values[0][1]);
const wanted = Array.from({ length: 600 }, (_, row) => 2 * row);

/** Gives the write to each script in turn, and to the last one until it is done. Returns the number of slices. */
function write(...scripts): number {
  const body = scripts[0].parse(new TextEncoder().encode(lines.join('\n')));
  const bookmark = { rest: [] };
  let slices = 0;
  do (scripts[slices++] ?? scripts.at(-1)).run.write(body, bookmark);
  while (bookmark.rest.length > 0);
  for (const { world } of scripts) world.answerAll();
  return slices;
}

test.for([
  [alert, 3],
  ['', 1],
])('a task with the nodes "%s" takes its 600 rows in %i slices, in order', ([nodes, slices]) => {
  const script = start(nodes);
  expect([write(script), values(script)]).toEqual([slices, wanted]);
});

test('a task that is reloaded in between goes on where it has stopped', () => {
  const [before, after] = [start(alert), start('')];
  write(before, after);
  expect([values(before), values(after)]).toEqual([wanted.slice(0, 250), wanted.slice(250)]);
});
