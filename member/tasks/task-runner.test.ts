import { expect, test } from 'vitest';
import { never } from '../base/time/deadline.ts';
import { err, ok } from '../base/errors/result.ts';
import type { WriteBody } from '../influx/block.ts';
import type { PipelineDefinition } from '../pipeline/definition.ts';
import type { PipelineEnvironment } from '../pipeline/environment.ts';
import type { PipelineRun } from '../pipeline/run.ts';
import { TaskRunner } from './task-runner.ts';

/** A run that a test controls manually. */
interface Puppet {
  deadline: number;
  failure: string | null;
  readonly written: WriteBody[];
  readonly woken: number[];
  isClosed: boolean;
}

function puppet(own: Partial<PipelineRun> = {}): { readonly state: Puppet; readonly definition: PipelineDefinition } {
  const state: Puppet = { deadline: never, failure: null, written: [], woken: [], isClosed: false };
  const run: PipelineRun = {
    write: (body) => void state.written.push(body),
    collectBatch: () => undefined,
    queryCount: 0,
    finish: () => undefined,
    wake: (now) => void state.woken.push(now),
    nextDeadline: () => state.deadline,
    backlog: () => 0,
    error: () => state.failure,
    abandon(reason) {
      state.failure ??= reason;
    },
    stats: () => ({ throughput: 0, nodes: [], edges: [] }),
    dot: () => '',
    httpOutputNames: () => [],
    httpOutput: () => undefined,
    prepareSnapshot: (done) => done(),
    snapshot: () => null,
    close() {
      state.isClosed = true;
    },
    ...own,
  };
  const definition: PipelineDefinition = {
    type: 'stream',
    dbrps: [],
    declaredVars: new Map(),
    places: new Map(),
    watched: [],
    nodeNames: [],
    nodes: [],
    measurements: [],
    planQueries: () => ok([]),
    dot: () => '',
    start: () => ok(run),
  };
  return { state, definition };
}

/** An empty object is enough, because the fake pipelines in these tests never use their environment. */
const environment = {} as PipelineEnvironment;
const body: WriteBody = { blocks: [], runs: [], rowCount: 1 };

function started(runner: TaskRunner, id: string, dbs: readonly string[]): Puppet {
  const { state, definition } = puppet();
  const result = runner.start({ id, dbrps: dbs.map((db) => ({ db, rp: 'r' })) }, definition, environment, null);
  expect(result.ok).toBe(true);
  return state;
}

test('a body goes once to each task that reads its database and retention policy', () => {
  const runner = new TaskRunner();
  started(runner, 'a', ['x', 'x', 'y']);
  started(runner, 'b', ['y']);
  expect([runner.targets('x', 'r'), runner.targets('y', 'r'), runner.targets('x', 's')]).toEqual([
    ['a'],
    ['a', 'b'],
    [],
  ]);
  const handedOut = runner.targets('y', 'r');
  started(runner, 'c', ['y']);
  runner.stop('a');
  expect([handedOut, runner.targets('y', 'r')]).toEqual([
    ['a', 'b'],
    ['b', 'c'],
  ]);
});

test('a failing task does not affect others: it is closed, reported once, and gets no more data', () => {
  const runner = new TaskRunner();
  const bad = started(runner, 'bad', ['x']);
  const good = started(runner, 'good', ['x']);
  bad.failure = 'eval2: boom';
  for (const id of runner.targets('x', 'r')) runner.deliver(id, body);
  expect(runner.takeFailures()).toEqual([{ task: 'bad', error: 'eval2: boom' }]);
  expect(runner.takeFailures()).toEqual([]);
  expect([bad.isClosed, runner.isExecuting('bad'), runner.targets('x', 'r'), good.written.length]).toEqual([
    true,
    false,
    ['good'],
    1,
  ]);
});

test('the next deadline is the earliest of all runs, and only runs that are due are woken', () => {
  const runner = new TaskRunner();
  const early = started(runner, 'early', ['x']);
  const late = started(runner, 'late', ['x']);
  late.deadline = 50;
  early.deadline = 10;
  runner.deliver('late', body);
  runner.deliver('early', body);
  expect(runner.nextDeadline()).toBe(10);
  early.deadline = 90;
  runner.wake(10);
  expect([early.woken, late.woken, runner.nextDeadline()]).toEqual([[10], [], 50]);
  runner.stop('late');
  expect(runner.nextDeadline()).toBe(90);
  runner.stopAll();
  expect([runner.nextDeadline(), early.isClosed]).toEqual([never, true]);
});

test('only the task whose node throws is stopped, whatever the node was doing', () => {
  const runner = new TaskRunner();
  const calm = started(runner, 'calm', ['x']);
  const broken = (): never => {
    throw new RangeError('Invalid array length');
  };
  const works: Record<string, { readonly run: Partial<PipelineRun>; readonly work: (id: string) => void }> = {
    write: { run: { write: broken }, work: (id) => runner.deliver(id, body) },
    wake: { run: { wake: broken, nextDeadline: () => 1 }, work: () => runner.wake(1) },
    finish: { run: { finish: broken }, work: (id) => runner.finish(id) },
    answer: { run: {}, work: (id) => runner.runInTask(id, broken) },
    stats: { run: { stats: broken }, work: (id) => [runner.stats(id), runner.deliver(id, body)] },
    snapshot: { run: { prepareSnapshot: broken }, work: (id) => [runner.prepareSnapshot(id, broken), runner.wake(1)] },
    close: { run: { close: broken }, work: (id) => runner.stop(id) },
    'answer after its end': { run: {}, work: (id) => [runner.stop(id), runner.runInTask(id, broken)] },
  };
  for (const [id, { run, work }] of Object.entries(works)) {
    const { definition } = puppet(run);
    runner.start({ id, dbrps: [{ db: 'x', rp: 'r' }] }, definition, environment, null);
    work(id);
    const [failure] = runner.takeFailures();
    expect([id, failure?.task, failure?.error]).toEqual([id, id, 'RangeError: Invalid array length']);
    expect(failure?.stack).toContain('task-runner.test.ts');
    expect(runner.executingIds()).toEqual(['calm']);
  }
  runner.deliver('calm', body);
  expect(calm.written).toHaveLength(1);
});

test('a definition that fails to start leaves nothing running', () => {
  const runner = new TaskRunner();
  const { definition } = puppet();
  const refused = runner.start(
    { id: 'a', dbrps: [] },
    { ...definition, start: () => err('no such InfluxDB config x') },
    environment,
    null,
  );
  expect([refused, runner.executingIds()]).toEqual([{ ok: false, error: 'no such InfluxDB config x' }, []]);
});

test('counts received points by database, policy and measurement, whether a task reads them or not', () => {
  const runner = new TaskRunner();
  const block = (name: string, length: number) => ({ name, length }) as WriteBody['blocks'][number];
  runner.countIngress({ ...body, blocks: [block('cpu', 2), block('mem', 1)] }, 'd', 'r');
  runner.countIngress({ ...body, blocks: [block('cpu', 3)] }, 'd', 'r');
  expect(runner.ingress()).toEqual([
    { db: 'd', rp: 'r', measurement: 'cpu', points: 5 },
    { db: 'd', rp: 'r', measurement: 'mem', points: 1 },
  ]);
});
