import { expect, test } from 'vitest';
import { parseResponse } from '../../../member/api/client.ts';
import { fetchReplayInput } from './replay-input.ts';

const body = JSON.stringify({ error: 'oops', points: 0, writes: [], queries: [], script: 'stream', dbrps: [] });

test.each([
  [{ a: 502, b: 200, task: 200 }, undefined],
  [{ a: 404, b: 404 }, 'no running member has a recording r; see kapacitor list recordings'],
  [{ a: 404, b: 502 }, 'the recording r could not be read. b: oops'],
  [{ a: 200, task: 404 }, 'a has the recording r, but no task t'],
  [{ a: 200, task: 502 }, 'the task t could not be read from a: oops'],
])('tells what is missing from what could not be read, with the statuses %j', async (statuses, error) => {
  const read = async (member, request) => {
    const status = request.path.startsWith('/tasks') ? statuses.task : statuses[member];
    return parseResponse(request, { status, body });
  };

  const input = await fetchReplayInput(['a', 'b'], { recording: 'r', task: 't' }, read);

  expect(input.error).toBe(error);
});
