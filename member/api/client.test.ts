import { expect, it } from 'vitest';
import { err, ok } from '../base/errors/result.ts';
import { ApiClient } from './client.ts';
import { getCluster } from './routes/cluster.ts';
import { createTask, getTask, listTasks } from './routes/tasks.ts';

function clientWith(...responses: [status: number, body: string][]): ApiClient {
  const transport = async () => {
    const next = responses.shift();
    return next === undefined ? err('closed') : ok({ status: next[0], body: next[1] });
  };
  return new ApiClient('member', transport, { remembersRoutes: true });
}

it('asks for some fields, and checks only those', async () => {
  const request = listTasks({ fields: ['status', 'script'], limit: 5 });
  const client = clientWith([200, '{"tasks":[{"id":"a","status":"enabled","script":"s","executing":"new"}]}']);

  expect(request.path).toBe('/tasks?limit=5&script-format=raw&fields=status&fields=script');
  expect(request.response).toBe(listTasks({ fields: ['status', 'script'] }).response);
  expect(await client.send(request)).toEqual(ok({ tasks: [{ id: 'a', status: 'enabled', script: 's' }] }));
});

it.each([
  [404, '{"error":"Not Found"}', 'not-found', 'Not Found'],
  [401, '', 'forbidden', 'HTTP status 401'],
  [403, 'blocked\n', 'forbidden', 'blocked'],
  [502, 'Bad Gateway', 'refused', 'Bad Gateway'],
  [200, '<html>', 'malformed', 'GET /cluster returned an unexpected response'],
])('tells status %i apart from other failures', async (status, body, code, message) => {
  expect(await clientWith([status, body]).send(getCluster(['report']))).toMatchObject(err({ code, message }));
});

it('reports a missing response', async () => {
  expect(await clientWith().send(getCluster([]))).toMatchObject(err({ code: 'unreachable', message: 'closed' }));
});

it.each([
  [getCluster([]), 404, 'refused'],
  [getCluster([]), 403, 'refused'],
  [getTask('a', []), 403, 'refused'],
  [getTask('a', []), 404, 'not-found'],
])('does not take a route for missing once it has answered (%#)', async (request, status, code) => {
  const client = clientWith([200, '{}'], [status, '']);

  await client.send(request);

  expect(await client.send(request)).toMatchObject(err({ code }));
});

it('keeps secrets out of an error that quotes them', async () => {
  const hidden = { options: [], texts: ['hunter2hunter2'] };
  const result = await clientWith([400, 'invalid hunter2hunter2']).send(createTask({}), { hidden });

  expect(result).toMatchObject(err({ message: expect.stringMatching(/^invalid (?!hunter)/) }));
});
