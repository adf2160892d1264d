import { expect, test } from 'vitest';
import type { TaskDetail } from '../../shared/api/tasks.ts';
import { ScriptNodes } from './editor/script-nodes.ts';
import { memberFigures } from './line-figures.ts';
import { pipelineOf, rateOf, shortTime, passedOn, withSample, type Sample } from './pipeline-figures.ts';

const dot = (count: number): string => `digraph t {
graph [throughput="2.00 points/s"];

stream0 [avg_exec_time_ns="0s" errors="0" working_cardinality="0" ];
stream0 -> from1 [processed="${count}"];

from1 [avg_exec_time_ns="1µs" errors="0" working_cardinality="0" ];
from1 -> http_out3 [processed="${count}"];
from1 -> alert2 [processed="${count}"];

alert2 [errors="0" ];

http_out3 [errors="0" ];
}`;

const detail = (count: number, ns: number, series: number): TaskDetail => ({
  id: 't',
  type: 'stream',
  dbrps: [],
  script: '',
  status: 'enabled',
  executing: true,
  error: '',
  vars: {},
  'template-id': '',
  dot: dot(count),
  stats: {
    'node-stats': {
      stream0: { collected: count, emitted: count },
      from1: { collected: count, emitted: 2 * count, avg_exec_time_ns: ns, working_cardinality: series },
      alert2: { collected: count, alerts_triggered: 1 },
      http_out3: { collected: count },
    },
  },
});

test('shows the figures of one member as they are', () => {
  const { nodes, edges } = pipelineOf([detail(10, 1_000, 3)]);
  expect(nodes.map(({ title }) => title)).toEqual(['stream', 'from', 'alert', 'httpOut']);
  expect(nodes.map(passedOn)).toEqual([10, 10, 1, 10]);
  expect(edges.map(({ from, to, processed }) => [from, to, processed])).toEqual([
    ['stream0', 'from1', 10],
    ['from1', 'http_out3', 10],
    ['from1', 'alert2', 10],
  ]);
});

test('a line of the script counts each point once, even if its node has two children', () => {
  const script = "var data = stream\n|from()\ndata|alert().crit(lambda: TRUE)\ndata|httpOut('a')";
  const notes = memberFigures(pipelineOf([detail(10, 1_000, 3)]), new ScriptNodes(script, new Map()));
  expect(notes.get(2)).toEqual({ figure: '10', text: 'out' });
});

test('adds up the counts of several members, and averages their times', () => {
  const { nodes, edges } = pipelineOf([detail(10, 1_000, 3), detail(30, 2_000, 5)]);
  expect(nodes[1]?.stats).toEqual({ collected: 40, emitted: 80, avg_exec_time_ns: 1_750, working_cardinality: 5 });
  expect(edges[0]?.processed).toBe(40);
});

test('calculates rates over the last seconds, and begins again after a restart', () => {
  const at = (atMs: number, processed: number): Sample => ({ atMs, edges: [{ from: 'a', to: 'b', processed }] });
  const samples = [at(0, 0), at(1_000, 10), at(2_000, 40)].reduce(withSample, [] as readonly Sample[]);
  expect(rateOf(samples, 'a', 'b')).toBe(20);
  expect(rateOf(withSample(samples, at(3_000, 5)), 'a', 'b')).toBeNull();
});

test('writes times with one unit', () => {
  expect([0, 840, 3_100, 14_300, 2_100_000].map(shortTime)).toEqual(['0 ns', '840 ns', '3.1 µs', '14 µs', '2.1 ms']);
});
