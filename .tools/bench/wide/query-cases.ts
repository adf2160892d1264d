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

function caseOf(name: string, run: (subject: Subject, id: string) => Promise<void>): WideCase {
  async function prepare({ subject, scale }: Setting) {
    const id = `size-${scale}`;
    const query = `query('SELECT v, w FROM "bench"."autogen".hosts${hosts * scale}').period(20s).every(20s).groupBy('host')`;
    await subject.call('POST', '/tasks', {
      id,
      type: 'batch',
      dbrps,
      script: `batch|${query}|mean('v')|httpOut('out')`,
    });
    return { perform: () => run(subject, id), result: () => Promise.resolve(null) };
  }
  return { name, prepare };
}

export const queryCases: readonly WideCase[] = [
  caseOf('node: query', async (subject, id) => {
    await subject.call('POST', '/replays/batch', { id, task: id, ...range, 'recording-time': true });
    await finish(subject, `/replays/${id}`);
  }),
  caseOf('input: a recording of batches, and its replay', async (subject, id) => {
    await subject.call('POST', '/recordings/batch', { id, task: id, ...range });
    await finish(subject, `/recordings/${id}`);
    await subject.call('POST', '/replays', { id, task: id, recording: id, 'recording-time': true });
    await finish(subject, `/replays/${id}`);
  }),
];
