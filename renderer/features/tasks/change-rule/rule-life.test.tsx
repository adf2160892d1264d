import { act, fireEvent, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { readAgain } from '../../../shared/api/read-again.ts';
import { FakeApiError } from '../../../testing/fake-api.ts';
import { renderLab } from '../../../testing/render-lab.tsx';
// This screen is lazy-loaded. Importing it here makes it open immediately.
import '../tasks-screen.tsx';

const topic = '/alerts/topics/cpu-alerts';
const id = 'cpu_high:web-03';
const handler = { id: 'rule-cpu_high', kind: 'slack', match: "taskName() == 'cpu_high'", options: {} };
const alert = {
  topic: 'cpu-alerts',
  id,
  level: 'CRITICAL',
  message: '',
  since: '2020-01-01T00:00:00Z',
  task: 'cpu_high',
  tags: { host: 'web-03' },
  delivery: 'delivered',
};

const backlog = {
  topic: 'cpu-alerts',
  handler: handler.id,
  kind: 'slack',
  waiting: 1,
  failing: true,
  'last-error': 'status 503',
  'last-error-time': null,
  'oldest-event': id,
  'oldest-ms': 1,
  'given-up': 0,
};

const noGlobals = { 'GET /cluster/handler-checks': () => ({ problem: null, gaps: null, globals: [] }) };

const failWith = (status: number) => () => {
  throw new FakeApiError(status, 'no');
};

/** The page of a rule with its own handler and one open alert. */
async function firingRule(scene = 'topology', answers = {}) {
  const lab = await renderLab(scene, { screen: 'tasks', task: 'cpu_high' });
  const state = { alerts: [alert], handlers: [handler], backlogs: [], refusals: [] };
  Object.assign(lab.host.options.api, {
    'GET /alerts/firing': () => ({ alerts: state.alerts, 'refused-recoveries': state.refusals }),
    ...noGlobals,
    'GET /cluster/topics': () => ({ topics: [], backlogs: state.backlogs }),
    [`GET ${topic}/handlers`]: () => ({ handlers: state.handlers }),
    [`POST ${topic}/handlers`]: ({ json }) => void state.handlers.push(json),
    [`DELETE ${topic}/handlers/${handler.id}`]: () => void state.handlers.shift(),
    [`DELETE ${topic}/events/${encodeURIComponent(id)}`]: () => void (state.alerts = []),
    ...answers,
  });
  act(readAgain);
  await lab.pass(200);

  const press = async (text: string, ms = 1_200): Promise<void> => {
    fireEvent.click(screen.getAllByText(text).at(-1));
    await lab.pass(ms);
  };
  const askToDelete = (): Promise<void> => {
    fireEvent.keyDown(screen.getByLabelText('Actions for cpu_high'), { key: 'Enter' });
    return press('Delete');
  };
  const changes = () => lab.host.asked.filter(({ name }) => name === 'api.change').map(({ input }) => input);
  const steps = () => [...new Set(changes().map(({ method, path }) => `${method} ${path.split('/').at(-2)}`))];
  const rename = (name: string): Promise<void> => {
    fireEvent.click(screen.getByLabelText('Rename'));
    fireEvent.change(screen.getByLabelText('New name'), { target: { value: name } });
    return press('Rename');
  };
  return {
    unfinished: lab.unfinished,
    state,
    api: lab.host.options.api,
    pass: lab.pass,
    press,
    rename,
    askToDelete,
    changes,
    steps,
  };
}

const question = () => document.querySelector('[role=alertdialog]').textContent;

test('production preselects no answer, and asks for its name once for all steps', async () => {
  const { press, askToDelete, steps } = await firingRule('remote-well');
  await askToDelete();
  await press('Delete');
  expect(question()).toContain(
    'This deletes the task cpu_high and its handler rule-cpu_high. This alert is still open:',
  );

  await press('End it');
  await press('Delete');
  expect(steps()).toEqual([]);
  fireEvent.change(screen.getByLabelText('Type prod-eu to continue'), { target: { value: 'prod-eu' } });
  await press('Change 3 members');
  expect(steps()).toEqual(['DELETE tasks', 'DELETE events', 'DELETE handlers']);
});

test('keeps the handler while the OK is undelivered, and Undo restores task and handler', async () => {
  const { state, press, askToDelete, changes, steps } = await firingRule();
  state.backlogs = [backlog];
  await askToDelete();
  await press('Delete', 31_000);
  expect(question()).toContain('The handler rule-cpu_high is needed, because it is still trying to send: status 503.');
  expect(steps()).toEqual(['DELETE tasks', 'DELETE events']);

  expect(screen.queryByText(/anyway/)).toBeNull();

  state.backlogs = [];
  await press('Retry');
  expect(state.handlers).toEqual([]);
  await press('Undo');
  expect(state.handlers).toEqual([handler]);
  const defined = changes().findLast(({ path }) => path === '/tasks');
  expect(JSON.parse(defined.body)).toMatchObject({ id: 'cpu_high', status: 'enabled' });
  expect(changes().at(-1)).toMatchObject({ path: '/cluster/task-versions/cpu_high', body: '{"from":"cpu_high"}' });
});

const refusal = { topic: 'cpu-alerts', handler: handler.id, count: 1, ids: [id], error: 'status 400', time: '' };

test('Delete anyway gives up a refused OK, but no alert that has begun to wait since', async () => {
  const { state, press, askToDelete } = await firingRule();
  state.refusals = [refusal];
  await askToDelete();
  await press('Delete');

  state.backlogs = [backlog];
  await press('Delete anyway');
  expect(question()).toContain('If you stop here, the handlers stay, and go on trying.');
  expect(state.handlers).toEqual([handler]);

  state.backlogs = [];
  await press('Retry');
  expect(state.handlers).toEqual([]);
});

const inScript = { topic: 'main:cpu_high:alert2', handler: 'post' };

/** The page of a rule whose open alert was sent by a global service. */
async function ruleWithGlobal() {
  const rule = await firingRule('topology', {
    'GET /cluster/handler-checks': () => ({ problem: null, gaps: null, globals: ['pagerduty2'] }),
    'GET /alerts/silences': () => ({ silences: [], warnings: [] }),
  });
  Object.assign(rule.state, { alerts: [{ ...alert, topic: inScript.topic }], handlers: [] });
  return rule;
}

test('promises no Clear for a handler that goes with its task, and names the button that loses its page', async () => {
  const { state, press, askToDelete, steps } = await ruleWithGlobal();
  state.backlogs = [{ ...backlog, ...inScript }];
  await askToDelete();
  expect(question()).toContain('can never send the OK');
  expect(question()).not.toContain('Clear');

  await press('Keep it open');
  await press('Delete');
  expect(steps()).toEqual([]);
  await press('Delete, and lose the waiting alerts');
  expect(steps()).toEqual(['DELETE tasks', 'DELETE task-backlogs']);
});

test('keeps a rule whose script’s handler has refused an OK, also on a retry', async () => {
  const { state, press, askToDelete, steps, unfinished } = await ruleWithGlobal();
  Object.assign(state, { alerts: [], refusals: [{ ...refusal, ...inScript }] });
  await askToDelete();
  await press('Retry');
  expect(question()).toContain('its receiver has refused an OK: status 400');
  expect(steps()).toEqual(['POST alerts']);

  // If the app quits at this question, its next start asks again.
  expect(unfinished.size).toBe(1);
  await press('Stop here');
  expect(unfinished.size).toBe(0);
});

test('a rule with a global service is renamed by creating and deleting, so that its old name keeps no level', async () => {
  const { press, rename, steps } = await ruleWithGlobal();
  await rename('busy');
  await press('Rename');
  expect(steps()).toEqual(['POST ', 'DELETE tasks', 'POST task-versions']);
});

test('refuses a name that no request can reach', async () => {
  const { press, rename, steps } = await firingRule();
  await rename('..');
  expect(screen.getByText(/no request can reach one named/)).toBeTruthy();
  expect(steps()).toEqual([]);
  await press('Cancel');
});

test('Undo leaves a handler alone that somebody has defined since', async () => {
  const { state, press, askToDelete, changes } = await firingRule();
  await askToDelete();
  await press('Delete');
  const count = changes().length;

  state.handlers = [{ ...handler, options: { channel: '#night' } }];
  await press('Undo');
  expect(screen.getByText('Somebody else has changed the handler rule-cpu_high meanwhile.')).toBeTruthy();
  expect(changes()).toHaveLength(count);
});

test('Undo keeps the members to which a task is limited', async () => {
  const { api, press, askToDelete, changes } = await firingRule();
  const members = ['kapacitor-1', 'kapacitor-3'];
  for (const member of ['kapacitor-2', ...members])
    api['PATCH /tasks/*']({ member, path: '/tasks/cpu_high', json: { members } });

  await askToDelete();
  await press('Delete', 1_500);
  await press('Undo');

  const created = changes().filter(({ method, path }) => method === 'POST' && path === '/tasks');
  expect(created.map(({ body }) => JSON.parse(body).members)).toEqual([members, members, members]);
});

test('keeps the handler of a rule that has recovered, while its OK is undelivered', async () => {
  const { state, press, pass, askToDelete, steps } = await firingRule();
  Object.assign(state, { alerts: [], backlogs: [backlog] });
  await askToDelete();
  await press('Delete', 1_000);
  expect(steps()).toEqual(['DELETE tasks']);

  state.backlogs = [];
  await pass(1_000);
  expect(steps()).toEqual(['DELETE tasks', 'DELETE handlers']);
});

test('says that a rule’s own webhook address outlasts it', async () => {
  const { state, press, askToDelete } = await firingRule();
  state.handlers = [{ ...handler, options: { workspace: 'cpu_high' } }];
  await askToDelete();
  expect(question()).toContain('The webhook address cpu_high stays saved, for other rules.');
  await press('Cancel');
});

test('only lists the alerts of an original, and never clears there', async () => {
  const events = [{ id, state: { level: 'CRITICAL', time: alert.since, duration: '1s' } }];
  const { press, askToDelete, steps } = await firingRule('topology', {
    'GET /alerts/firing': failWith(404),
    [`GET ${topic}/events`]: () => ({ events }),
  });
  await askToDelete();
  expect(screen.getByLabelText('Alerts that may stay open').textContent).toContain(id);
  await press('Delete');
  expect(steps()).toEqual(['DELETE tasks', 'DELETE handlers']);
});

test('keeps the handler if it is unknown which alerts are open', async () => {
  const { press, askToDelete, steps } = await firingRule('topology', { 'GET /alerts/firing': failWith(502) });
  await askToDelete();
  expect(question()).toContain('It is unknown which alerts are open.');
  await press('Delete');
  expect(steps()).toEqual(['DELETE tasks']);
});

test('a rename copies the silences that name the rule, before the new task can fire', async () => {
  const silence = (task) => ({
    id: task,
    status: 'active',
    match: { topic: '', id: '', task, tags: {} },
    start: alert.since,
    end: '2099-01-01T00:00:00Z',
    weekly: null,
    window: null,
    ended: null,
    reason: 'move',
    author: 'ops',
  });
  const { state, press, rename, changes } = await firingRule('topology', {
    'GET /alerts/silences': () => ({ silences: ['cpu_high', 'other'].map(silence), warnings: [] }),
    'POST /alerts/silences': () => ({}),
  });
  await rename('busy');
  await press('Keep it open');
  await press('Rename');

  expect(
    changes()
      .slice(0, 3)
      .map(({ body }) => JSON.parse(body)),
  ).toMatchObject([
    { id: 'rule-busy', match: "taskName() == 'busy'" },
    { match: { task: 'busy' }, end: '2099-01-01T00:00:00Z' },
    { id: 'busy' },
  ]);
  expect(state).toMatchObject({ alerts: [alert], handlers: [handler, { id: 'rule-busy' }] });
  expect(screen.getByText('cpu_high is now busy.')).toBeTruthy();
});

test.each([
  ['has heard of it from another one meanwhile', true, 'cpu_high is now busy.'],
  ['still lacks it', false, 'Renaming cpu_high to busy is not finished'],
])('if a member refuses the new handler, and %s, a rename says so', async (_name, hasArrived, text) => {
  const { state, press, rename } = await firingRule('topology', {
    'GET /alerts/silences': () => ({ silences: [], warnings: [] }),
    [`POST ${topic}/handlers`]: ({ json }) => {
      if (hasArrived) state.handlers.push(json);
      throw new FakeApiError(500, 'cannot register handler, handler with ID "rule-busy" already exists');
    },
  });
  await rename('busy');
  await press('Keep it open');
  await press('Rename');
  expect(screen.getByText(text)).toBeTruthy();

  if (!hasArrived) await press('Stop here');
});

test('keeps the handler if an ended alert has been raised again', async () => {
  const { state, press, pass, askToDelete } = await firingRule();
  await askToDelete();
  await press('Delete', 100);
  expect(state.alerts).toEqual([]);

  state.alerts = [alert];
  await pass(700);
  expect(screen.getByText('The handler rule-cpu_high stays, because an alert is still open.')).toBeTruthy();
});

test.each([
  ["taskName()=='cpu_high'", 'pager'],
  ['taskName() =~ /^cpu/', 'rule-busy and pager'],
])('a rename names the handlers that it cuts off, also behind a publish, if its own has %s', async (match, lost) => {
  const publish = { id: 'on', kind: 'publish', match: '', options: { topics: ['night'] } };
  const { rename, press } = await firingRule('topology', {
    [`GET ${topic}/handlers`]: () => ({ handlers: [{ ...handler, match }, publish] }),
    'GET /alerts/topics/night/handlers': () => ({ handlers: [{ ...handler, id: 'pager' }] }),
    'GET /alerts/silences': () => ({ silences: [], warnings: [] }),
  });
  await rename('busy');
  expect(question()).toContain(`The handler ${lost} matches only the old name`);
  await press('Cancel');
});

test('says what an interrupted rename has left, and finishes it', async () => {
  const retry = {
    kind: 'rename',
    id: 'cpu_high',
    newName: 'busy',
    members: ['kapacitor-1'],
    isShared: true,
    topics: [],
  };
  const left = ['cpu_high might not have been renamed to busy.'];
  const lab = await renderLab('topology', {}, undefined, [
    { id: 'cpu_high', title: 'Renaming cpu_high to busy', left, retry: { ...retry, isRetry: true } },
  ]);
  Object.assign(lab.host.options.api, noGlobals, { 'GET /alerts/firing': () => ({ alerts: [] }) });
  await lab.pass(200);
  expect(question()).toContain('Renaming cpu_high to busy was interrupted');
  expect(question()).toContain(left[0]);
  expect(screen.getByLabelText('Commands').textContent).toContain('delete tasks cpu_high');

  fireEvent.click(screen.getByText('Finish'));
  await lab.pass(6_000);
  const changes = lab.host.asked.filter(({ name }) => name === 'api.change').map(({ input }) => input);
  const ofTasks = changes.filter(({ path }) => path !== '/cluster/task-versions/busy');
  expect(ofTasks).toMatchObject([{ method: 'PATCH', path: '/tasks/cpu_high', body: '{"id":"busy"}' }]);
  expect(lab.unfinished.size).toBe(0);
});

test('a change stays on record while Finish asks its question, and if that is cancelled', async () => {
  const retry = { kind: 'delete', id: 'cpu_high', members: ['kapacitor-1'], isShared: true, topics: [], isRetry: true };
  const lab = await renderLab('topology', {}, undefined, [{ id: 'cpu_high', title: 'Deleting', left: [], retry }]);
  Object.assign(lab.host.options.api, noGlobals, {
    'GET /alerts/firing': () => ({ alerts: [alert] }),
    [`GET ${topic}/handlers`]: () => ({ handlers: [] }),
  });
  await lab.pass(200);

  fireEvent.click(screen.getByText('Finish'));
  await lab.pass(700);
  expect([question(), lab.unfinished.size]).toEqual([expect.stringContaining('Delete cpu_high?'), 1]);

  fireEvent.click(screen.getByText('Cancel'));
  await lab.pass(200);
  expect(lab.unfinished.size).toBe(1);
});

test('the question before a deletion names a member that it does not reach', async () => {
  const { askToDelete, press } = await firingRule('failover');
  await askToDelete();

  expect(question()).toContain('The change doesn’t reach kapacitor-2. If cpu_high is there too, it may page again');
  await press('Cancel');
});

test('offers no Finish for a deletion that has seen another rule of that name', async () => {
  const targets = { id: 'cpu_high', members: ['kapacitor-1'], isShared: true, topics: [], isRetry: true };
  const retry = { ...targets, kind: 'delete', seen: { members: ['kapacitor-1'], digests: ['0123abcd'] } };
  const lab = await renderLab('topology', {}, undefined, [
    { id: 'cpu_high', title: 'Deleting cpu_high', left: [], retry },
  ]);
  await lab.pass(200);
  expect(question()).toContain('Somebody else has changed the task cpu_high meanwhile.');
  expect(screen.queryByText('Finish')).toBeNull();
  fireEvent.click(screen.getByText('Close'));
});
