/** The routes for recordings and replays (http-api.md#recordings). */
import { z } from 'zod';
import { recordingsPath, replaysPath } from '../paths.ts';
import { change, read, readItem } from './route.ts';
import { dbrp, unlimited } from './tasks.ts';

export const recordingBody = z.object({
  id: z.string(),
  type: z.enum(['stream', 'batch']),
  size: z.number(),
  date: z.string(),
  error: z.string(),
  status: z.enum(['running', 'finished', 'failed']),
});

export const recordedData = z.object({
  points: z.number(),
  from: z.string().nullable().default(null),
  to: z.string().nullable().default(null),
  dbrps: z.array(dbrp).default([]),
  writes: z.array(dbrp.extend({ lines: z.string() })),
  queries: z.array(z.string()),
});

const recordingList = z.object({ recordings: z.array(recordingBody) });
const recordingPath = (id: string): string => `${recordingsPath}/${encodeURIComponent(id)}`;

export const listRecordings = read(recordingsPath, recordingList, { limit: unlimited });

/** Reads a recording's first `limit` points. An original lacks this route. */
export const getRecordedData = (id: string, limit: number) =>
  readItem(`${recordingPath(id)}/data`, recordedData, { limit });

export function createRecording(kind: 'stream' | 'batch' | 'query' | 'points', recording: object) {
  return change('POST', `${recordingsPath}/${kind}`, recording);
}

export const stopRecording = (id: string) => change('POST', `${recordingsPath}/stop`, { id });
export const deleteRecording = (id: string) => change('DELETE', recordingPath(id));
export const createReplay = (replay: object) => change('POST', replaysPath, replay);

export type RecordingBody = z.output<typeof recordingBody>;
