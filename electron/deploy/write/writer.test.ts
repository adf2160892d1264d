import { expect, test } from 'vitest';
import { stubClient } from '../testing/stub-client.ts';
import { Writer } from './writer.ts';

const task = { id: 'cpu', type: 'stream', script: 'a', 'template-id': '', dbrps: [], status: 'disabled', vars: {} };
const step = { member: 'm', had: null, wanted: task };

test.for([
  ['still has the task', { tasks: [task] }, [step]],
  ['fails', 502, [step]],
  ['agrees', { tasks: [] }, []],
])('an undo gets a 404 for its DELETE, and the list %s', async ([, list, stuck]) => {
  const api = stubClient(({ method, path }) => {
    if (method === 'DELETE') return 404;
    return path.startsWith('/tasks?') ? list : task;
  });
  const writer = new Writer(() => api);
  await writer.write([step]);

  expect(await writer.undo()).toMatchObject({ kept: [], stuck });
});

test.for([
  ['its own version', task, []],
  ['another version', { ...task, script: 'b' }, [step]],
])('after a failed read-back, an undo finds %s', async ([, found, unread]) => {
  const reads = [502, found];
  const api = stubClient(({ method }) => (method === 'GET' ? reads.shift() : task));
  const writer = new Writer(() => api);
  await writer.write([step]);

  expect(await writer.undo()).toEqual({ kept: [], unread, stuck: [], errors: [] });
});
