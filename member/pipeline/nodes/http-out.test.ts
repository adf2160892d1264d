import { expect, test } from 'vitest';
import { present } from '../../base/errors/assert.ts';
import { resultPieces } from '../../influx/long-result.ts';
import { queryResultJson } from '../../influx/result-json.ts';
import { LineProtocolParser } from '../../influx/line-protocol/parse.ts';
import { definePipeline } from '../define.ts';
import { FakeWorld } from '../testing/fake-world.ts';
import { RunningScript } from '../testing/run-script.ts';
import { wholeOutput } from '../testing/whole-output.ts';

test('the result is null before the first group, and an empty list once all groups are deleted', () => {
  const world = new FakeWorld();
  const defined = definePipeline("stream|from()|barrier().idle(1s).delete(TRUE)|httpOut('o')");
  if (!defined.ok) throw new Error(defined.error.message);
  const started = defined.value.start(world.environment(), { dbrps: [{ db: 'd', rp: 'r' }] });
  if (!started.ok) throw new Error(started.error);
  const run = started.value;
  expect(wholeOutput(run, 'o')).toEqual({ series: null });
  const target = { database: 'd', retentionPolicy: 'r', precision: 's', nowNs: 0n } as const;
  const body = new LineProtocolParser().parse(new TextEncoder().encode('m v=1 1'), target);
  if (!body.ok) throw new Error(body.error);
  run.write(body.value);
  expect(wholeOutput(run, 'o')?.series).toHaveLength(1);
  world.nowMs = 1_000;
  run.wake(world.nowMs);
  expect(wholeOutput(run, 'o')).toEqual({ series: [] });
});

test('a long batch is shown in parts, which add up to its text', () => {
  const script = new RunningScript(
    "stream|from().groupBy('h')|window().periodCount(3000).everyCount(3000)|httpOut('o')",
  );
  script.write(...Array.from({ length: 6_000 }, (_, at) => `m,h=${at % 2} v=${at} ${at}`));
  const pieces = [...resultPieces(present(script.run.httpOutput('o'), 'output'))];
  expect(pieces).toHaveLength(8);
  expect(pieces.join('') === queryResultJson(present(wholeOutput(script.run, 'o'), 'output'))).toBe(true);
});
