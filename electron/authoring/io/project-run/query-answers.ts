/** What the batch tasks get in a project's test: the answers in its files, or those that their queries find in its points. */
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { LineProtocolParser } from '../../../../member/influx/line-protocol/parse.ts';
import type { QueriedBatch } from '../../../../member/influx/queried-batch.ts';
import { ScheduledQueryNode } from '../../../../member/pipeline/nodes/query/scheduled-query.ts';
import { answersFromPoints } from '../../preview/answers-from-points.ts';
import { readRecorded } from '../../preview/sample.ts';
import { PointStore } from '../../influxql-select/point-store.ts';
import type { RunnableTask } from '../project/runnable-project.ts';
import type { ProjectTestContent } from '../script-tests/test-folder.ts';
import type { ProjectTest } from '../../script-tests/project-test.ts';
import { testLimits } from '../../script-tests/run-test.ts';
import type { TimedWrite } from '../../script-tests/timed-writes.ts';

interface Answer {
  readonly task: RunnableTask;
  readonly query: number;
  readonly stopMs: number;
  readonly batch: QueriedBatch;
}

const nsPerMs = 1_000_000n;

export function writtenAnswers({ answers, project }: ProjectTestContent): Result<readonly Answer[], string> {
  const all: Answer[] = [];
  for (const [id, texts] of Object.entries(answers)) {
    const task = project.tasks.find((one) => one.id === id && one.definition.type === 'batch');
    if (task === undefined) return err(`answers: the project has no enabled batch task ${id}`);
    if (texts.length === 0) continue;
    const count = task.definition.nodes.filter((node) => node instanceof ScheduledQueryNode).length;
    const read = readRecorded(texts, count, testLimits);
    if (!read.ok) return err(`answers for ${id}: ${read.error}`);
    for (const { timeNs, load } of read.value.slices)
      if (load.kind === 'batch') all.push({ task, ...load, stopMs: Number(timeNs / nsPerMs) });
  }
  return ok(all);
}

/** The batch tasks whose queries read the test's points. Written answers always win. */
export function queryingTasks(test: ProjectTest, { answers, project }: ProjectTestContent): readonly RunnableTask[] {
  return project.tasks.filter(
    ({ id, definition }) => test.runsQueries && definition.type === 'batch' && !Object.hasOwn(answers, id),
  );
}

export function computedAnswers(
  tasks: readonly RunnableTask[],
  writes: readonly TimedWrite[],
  startMs: number,
  endMs: number,
): Result<readonly Answer[], string> {
  if (tasks.length === 0) return ok([]);
  const [store, parser] = [new PointStore(), new LineProtocolParser({ seriesLimit: testLimits.groups })];
  for (const { place, lines } of writes) {
    const request = { database: place.db, retentionPolicy: place.rp, precision: 'n', nowNs: 0n } as const;
    const body = parser.parse(new TextEncoder().encode(lines.join('\n')), request);
    if (!body.ok) return body;
    store.add(body.value, 0n);
  }
  const span = { startNs: BigInt(startMs) * nsPerMs, endNs: BigInt(endMs) * nsPerMs };
  const all: Answer[] = [];
  for (const task of tasks) {
    const found = answersFromPoints(store, task.definition, span, testLimits.inputRows);
    if (!found.ok)
      return err(
        `the task ${task.id}: ${found.error}. To give it answers yourself, or none, write answers: { ${task.id}: [] }`,
      );
    for (const { query, stopNs, batches } of found.value)
      for (const batch of batches) all.push({ task, query, stopMs: Number(stopNs / nsPerMs), batch });
  }
  return ok(all);
}
