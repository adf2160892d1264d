import { cleanup, fireEvent, renderHook, screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { present } from '../../../member/base/errors/assert.ts';
import { ok } from '../../../member/base/errors/result.ts';
import { readAgain } from '../../shared/api/read-again.ts';
import { discardNewTask, useNewTask } from '../../shared/rules/new-task.ts';
import { FakeApiError } from '../../testing/fake-api.ts';
import { renderLab, type RenderedLab } from '../../testing/render-lab.tsx';
// This screen is lazy-loaded. Importing it here makes it open immediately.
import './tasks-screen.tsx';

async function tasks(scene = 'topology'): Promise<RenderedLab> {
  const lab = await renderLab(scene, { screen: 'tasks' });
  await lab.pass(100);
  return lab;
}

// Searches by text instead of by role. With an editor on the screen, searching by role takes seconds.
function row(id: string): HTMLElement | null {
  const back = screen.queryByLabelText('Back to Tasks');
  if (back !== null) fireEvent.click(back);
  return screen.queryByText(id, { selector: '[role=gridcell] > span' })?.closest('[role=row]') ?? null;
}

async function open(lab: RenderedLab, id: string): Promise<void> {
  fireEvent.click(row(id));
  await lab.pass(50);
}

const click = (text: string): boolean => fireEvent.click(present(screen.getAllByText(text).at(-1), text));
const commands = ({ host }: RenderedLab): readonly string[] => host.cluster.state.commands.map(({ line }) => line);

async function act(lab: RenderedLab, id: string, action: string): Promise<void> {
  await open(lab, id);
  fireEvent.keyDown(screen.getByLabelText(`Actions for ${id}`), { key: 'Enter' });
  // A deletion first waits until the handlers in the script have delivered.
  const ms = action === 'Delete' ? 700 : 200;
  click(action);
  await lab.pass(ms);
  if (screen.queryByLabelText(/^(Open alerts|Alerts that may stay open)$/) === null) return;

  for (const keep of screen.queryAllByText(/^Keep (it|them) open/)) fireEvent.click(keep);
  click(action);
  await lab.pass(ms);
}

test('lists the tasks of all members, who has them and where they differ', async () => {
  await tasks();
  expect(row('deadman_hosts').textContent).toContain('kapacitor-3 has another version.');
  expect(row('disk_forecast').textContent).toContain('it is missing on kapacitor-2 and kapacitor-3.');
  expect(row('host_threshold').textContent).toBe('host_thresholdTemplate');
  fireEvent.click(row('cpu_high'));
  click('Script');
  expect(screen.getByLabelText('TICKscript of cpu_high').textContent).toContain('var warn = 20.0');
});

test('disabling a task can be undone, and each member gets its own command', async () => {
  const lab = await tasks();
  await act(lab, 'deadman_hosts', 'Disable');
  expect(commands(lab).slice(-3)).toEqual(
    [19_092, 19_095, 19_098].map((port) => `kapacitor -url http://127.0.0.1:${port} disable deadman_hosts`),
  );
  click('Undo');
  await lab.pass(200);
  expect(commands(lab).at(-1)).toBe('kapacitor -url http://127.0.0.1:19098 enable deadman_hosts');
});

test('Reload, and Undo after Disable, leave the task disabled where it was disabled', async () => {
  const lab = await tasks();
  const disable = {
    method: 'PATCH',
    path: '/tasks/cpu_high',
    body: '{"status":"disabled"}',
    command: 'disable',
  } as const;
  await lab.host.bridge.request('api.change', { member: 'kapacitor-3', ...disable });
  await lab.pass(1_200);
  await act(lab, 'cpu_high', 'Reload');
  await act(lab, 'cpu_high', 'Disable');
  click('Undo');
  await lab.pass(200);
  const starts = commands(lab).filter((line) => / enable | -replace$/.test(line));
  expect(starts.map((line) => line.replace(/^kapacitor -url \S+:(\d+) (\w+).*/, '$1 $2'))).toEqual([
    '19092 define',
    '19095 define',
    '19092 enable',
    '19095 enable',
  ]);
});

test('production asks once for all commands of a reload, and asks again for the next reload', async () => {
  const lab = await tasks('remote-well');
  const sent = (): number => lab.asked().filter((name) => name === 'api.change').length;
  await act(lab, 'cpu_high', 'Reload');
  expect(sent()).toBe(0);
  fireEvent.change(screen.getByLabelText('Type prod-eu to continue'), { target: { value: 'prod-eu' } });
  click('Change 3 members');
  await lab.pass(200);
  expect(sent()).toBe(3);
  await act(lab, 'cpu_high', 'Reload');
  click('Cancel');
  await lab.pass(200);
  expect(sent()).toBe(3);
  expect(screen.queryByText(/is not finished/)).toBeNull();
});

test('says so if the only member does not accept a script', async () => {
  const lab = await tasks();
  await open(lab, 'disk_forecast');
  lab.host.crash('kapacitor-1');
  click('Save');
  await lab.pass(200);
  expect(screen.getByText(/This member did not accept the script/)).toBeTruthy();
  click('Close');
});

test('says that it is unknown whether a member has saved, if a proxy has lost its answer', async () => {
  const lab = await tasks();
  await open(lab, 'disk_forecast');
  const lose = () => {
    throw new FakeApiError(502, 'Bad Gateway');
  };
  Object.assign(lab.host.options.api, { 'PUT /cluster/tasks/disk_forecast': lose, 'PATCH /tasks/disk_forecast': lose });
  click('Save');
  await lab.pass(200);
  expect(screen.getByText(/It is unknown whether kapacitor-1 saved it\.$/)).toBeTruthy();
  click('Close');
});

test('asks again if a colleague saves while the confirmation is open', async () => {
  const lab = await tasks('remote-well');
  const confirm = async (): Promise<void> => {
    fireEvent.change(screen.getByLabelText('Type prod-eu to continue'), { target: { value: 'prod-eu' } });
    click('Change 3 members');
    await lab.pass(200);
  };
  await open(lab, 'cpu_high');
  click('Save');
  await lab.pass(200);

  const json = { script: "stream|from().measurement('theirs')" };
  lab.host.options.api['PATCH /tasks/*']({ member: 'kapacitor-2', path: '/tasks/cpu_high', json });
  await confirm();
  expect(lab.asked()).not.toContain('api.change');
  expect(screen.getByLabelText('The other changes').textContent).toContain('theirs');

  click('Overwrite them');
  await lab.pass(200);
  await confirm();
  expect(screen.getByText(/^cpu_high is saved on/)).toBeTruthy();
});

test('a deleted task can be restored as it was on each member', async () => {
  const lab = await tasks();
  await act(lab, 'deadman_hosts', 'Delete');
  expect(row('deadman_hosts')).toBeNull();
  click('Undo');
  await lab.pass(200);
  expect(row('deadman_hosts').textContent).toContain('kapacitor-3 has another version.');
});

test('a template is defined again as a template', async () => {
  const lab = await tasks();
  await open(lab, 'host_threshold');
  click('Save');
  await lab.pass(200);
  expect(commands(lab).at(-1)).toBe(
    'kapacitor -url http://127.0.0.1:19098 define-template host_threshold -tick host_threshold.tick',
  );
});

test('after a failure, only the member that failed is asked again', async () => {
  const lab = await tasks();
  await open(lab, 'cpu_high');
  lab.host.crash('kapacitor-3');
  await lab.pass(100);
  click('Save');
  await lab.pass(100);
  const dialog = screen.getByRole('dialog', { hidden: true });
  expect(dialog.textContent).toContain('Two of three members accepted the script. The other one was not changed.');
  expect(dialog.textContent).toContain('kapacitor-3 has crashed. Start it, then try again.');
  fireEvent.click(within(dialog).getByText('Start kapacitor-3'));
  await lab.pass(100);
  expect(dialog.textContent).toContain('kapacitor-3 is starting. Try again once it is running.');
  expect(within(dialog).getByText('Repeat on kapacitor-3').closest('[aria-disabled=true]')).not.toBeNull();
  await lab.pass(1_000);
  const before = commands(lab).length;
  fireEvent.click(within(dialog).getByText('Repeat on kapacitor-3'));
  await lab.pass(100);
  expect(dialog.isConnected).toBe(false);
  const again = commands(lab).slice(before);
  expect(again.length).toBeGreaterThan(0);
  expect(again.every((line) => line.includes(':19098 '))).toBe(true);
});

test('a read-only connection shows scripts and figures, and offers no change', async () => {
  const lab = await renderLab('remote', { screen: 'tasks', task: 'cpu_high' });
  await lab.pass(100);
  click('Script');
  const editor = screen.getByLabelText('TICKscript of cpu_high');
  expect(editor.getAttribute('aria-readonly')).toBe('true');
  expect(screen.queryByText('Save')).toBeNull();
  expect(screen.queryByLabelText('Rename')).toBeNull();
  fireEvent.keyDown(screen.getByLabelText('Actions for cpu_high'), { key: 'Enter' });
  expect(Array.from(document.querySelectorAll('[role=menuitem]'), (item) => item.textContent)).toEqual([
    'Versions',
    'Backtest',
    'Save as file',
  ]);
});

test("the sum of all members shows its age if it includes a silent member's last figures", async () => {
  const lab = await tasks();
  await open(lab, 'cpu_high');
  click('Steps');
  fireEvent.keyDown(screen.getByLabelText(/^Counters from/), { key: 'Enter' });
  click('All members');
  await lab.pass(1_100);
  const pipeline = within(screen.getByLabelText('What the rule sees'));
  expect(pipeline.queryByText(/ old$/)).toBeNull();
  lab.host.crash('kapacitor-3');
  await lab.pass(14_000);
  expect(pipeline.getByText(/^All members, 1\d s old$/)).toBeTruthy();
});

test('the sidebar counts the tasks of all members, and follows a change', async () => {
  const lab = await tasks();
  const count = (): string | undefined => document.querySelector('a[href="#tasks"] .num')?.textContent;
  expect(count()).toBe('4');
  await act(lab, 'disk_forecast', 'Delete');
  expect(count()).toBe('3');
});

test('a new task can start from a template', async () => {
  const lab = await tasks();
  const draft = renderHook(useNewTask).result;
  click('New rule');
  await lab.pass(100);
  fireEvent.click(screen.getByLabelText('From a template').querySelector('button'));
  expect(draft.current).toMatchObject({ isShown: true, from: 'template' });
  cleanup();
  discardNewTask();
});

test('a task’s page names its problem, and Back restores the search and the row', async () => {
  const lab = await tasks();
  fireEvent.change(screen.getByLabelText('Search 4 tasks'), { target: { value: 'dead' } });
  await open(lab, 'deadman_hosts');
  expect(screen.getByLabelText('Problems').textContent).toContain(
    'Differs between members: kapacitor-3 has another version.',
  );
  expect(row('deadman_hosts').getAttribute('aria-selected')).toBe('true');
  expect(row('cpu_high')).toBeNull();
  expect(document.activeElement).toBe(screen.getByLabelText('Task health'));
});

test('while one member is slow to list its tasks, nothing offers a change that would skip it', async () => {
  const lab = await renderLab('topology', { screen: 'settings' });
  const answer = lab.holdAnswers('api.read', 'kapacitor-2');
  fireEvent.click(screen.getByRole('link', { name: 'Tasks' }));
  await lab.pass(500);
  expect(screen.getByText('still reading 1 member')).toBeTruthy();
  await open(lab, 'cpu_high');
  click('Save');
  await lab.pass(100);
  await act(lab, 'cpu_high', 'Disable');
  expect(lab.asked()).not.toContain('api.change');
  answer();
  await lab.pass(100);
  expect(screen.getByText('Save').title).toMatch(/^Save on kapacitor-1, kapacitor-2 and kapacitor-3/);
});

/** Every member answers that it shares these tasks, and with `refusal` to each change. */
async function withSharing(state: { refusal?: string }): Promise<RenderedLab> {
  const lab = await tasks();
  const shared = { tasks: ['cpu_high'], templates: [] };
  const body = JSON.stringify({
    enabled: true,
    active: true,
    shared,
    loaded: { tasks: ['cpu_inline'], templates: [] },
  });
  const request = lab.host.bridge.request.bind(lab.host.bridge);
  lab.host.bridge.request = async (name, input) => {
    if (input?.path === '/cluster/shared-tasks') return ok({ status: 200, body });
    if (name !== 'api.change' || state.refusal === undefined) return request(name, input);
    return ok({ status: 503, body: JSON.stringify({ error: state.refusal }) });
  };
  readAgain();
  await lab.pass(200);
  return lab;
}

test('shows a shared task once, writes it to one member, and gives the reason for a refusal', async () => {
  const state = {};
  const lab = await withSharing(state);
  const sentBy = async (deed: () => unknown): Promise<readonly string[]> => {
    const before = commands(lab).length;
    await deed();
    await lab.pass(200);
    return commands(lab)
      .slice(before)
      .map((line) => line.replace(/^kapacitor -url \S+:(\d+) (\w+).*/, '$1 $2'));
  };
  await open(lab, 'cpu_high');
  expect(await sentBy(() => click('Save on all'))).toEqual(['19092 define']);
  screen.getByText('cpu_high is saved on all members.');
  expect(await sentBy(() => act(lab, 'cpu_high', 'Disable'))).toEqual(['19092 disable']);
  expect(await sentBy(() => click('Undo'))).toEqual(['19092 enable']);

  // This one is not shared yet, so the list still shows where it differs.
  expect(row('deadman_hosts').textContent).toContain('kapacitor-3 has another version.');
  expect(await sentBy(() => act(lab, 'deadman_hosts', 'Delete'))).toEqual(['19092 delete']);
  screen.getByText('deadman_hosts was deleted from all members.');

  // A task from [load] stays local.
  expect(await sentBy(() => act(lab, 'cpu_inline', 'Delete'))).toEqual([
    '19092 delete',
    '19095 delete',
    '19098 delete',
  ]);

  lab.host.crash('kapacitor-3');
  await lab.pass(200);
  await act(lab, 'cpu_high', 'Reload');
  screen.getByText('cpu_high was reloaded on kapacitor-1, and the other members follow once they are reached.');

  state.refusal = 'this member reaches 1 of 3 members';
  await open(lab, 'cpu_high');
  await sentBy(() => click('Save on all'));
  screen.getByText('kapacitor-1 did not save cpu_high.');
  screen.getByText(state.refusal);
});
