/** Batch tasks and recordings. Their queries go to the stand-in, and a replay runs them without waiting for the clock. */
import { z } from 'zod';
import { dbrps, type Setting, type Subject, type WideCase } from './case.ts';
import { firstSecond } from './points.ts';

const hosts = 200;
const timeAt = (second: number): string => new Date(1_000 * (firstSecond + second)).toISOString();
const range = { start: timeAt(0), stop: timeAt(100) };
const job = z.object({ status: z.string(), error: z.string() });

async function finish(subject: Subject, path: string): Promise<void> {
  for (;;) {
    await subject.rest();
    const { status, error } = job.parse(await subject.call('GET', path));
    if (status === 'failed') throw new Error(error);
    if (status === 'finished') return;
  }
}

const influxQl = (name: string): string =>
  `query('SELECT v, w FROM "bench"."autogen".${name}').period(20s).groupBy('host')`;
const flux = (name: string): string => `queryFlux('from(bucket: "${name}") |> range(start: -20s)').period(20s)`;

async function replay(subject: Subject, id: string): Promise<void> {
  await subject.call('POST', '/replays/batch', { id, task: id, ...range, 'recording-time': true });
  await finish(subject, `/replays/${id}`);
}

function caseOf(name: string, run: typeof replay, queryOf = influxQl): WideCase {
  async function prepare({ subject, scale }: Setting) {
    const id = `size-${scale}`;
    const query = `${queryOf(`hosts${hosts * scale}`)}.every(20s)`;
    await subject.call('POST', '/tasks', {
      id,
      type: 'batch',
      dbrps,
      script: `batch|${query}|mean('v')|httpOut('out')`,
    });
    return { perform: () => run(subject, id), result: () => Promise.resolve(null) };
  }
  return { name, isOursOnly: queryOf === flux, prepare };
}

export const queryCases: readonly WideCase[] = [
  caseOf('node: query', replay),
  caseOf('node: queryFlux', replay, flux),
  caseOf('input: a recording of batches, and its replay', async (subject, id) => {
    await subject.call('POST', '/recordings/batch', { id, task: id, ...range });
    await finish(subject, `/recordings/${id}`);
    await subject.call('POST', '/replays', { id, task: id, recording: id, 'recording-time': true });
    await finish(subject, `/replays/${id}`);
  }),
];
