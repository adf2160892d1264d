import { act, fireEvent, screen } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
// The app lazy-loads this screen. Importing it here makes it open immediately.
import './new-task-screen.tsx';
import type { ListedTask } from '../../shared/api/tasks.ts';
import { changeNewTask, discardNewTask, openNewTask, openRuleFor, openVariables } from '../../shared/rules/new-task.ts';
import { offeredCommands, renderLab, type RenderedLab } from '../../testing/render-lab.tsx';

// Discards the draft left by the previous test.
beforeEach(discardNewTask);

async function newTask(): Promise<RenderedLab> {
  const lab = await renderLab('topology');
  act(() => openNewTask({ from: 'rule' }));
  await lab.pass(500);
  return lab;
}

const type = (role: string, name: string, value: string): void => {
  fireEvent.change(screen.getByRole(role, { name }), { target: { value } });
};
const words = (): string | null => screen.getByRole('status', { name: 'The rule in words' }).textContent;
const script = (): string | null => screen.getByRole('region', { name: 'TICKscript of the rule' }).textContent;

test('begins with the data that there is, and shows at once where the rule would have fired', async () => {
  const lab = await newTask();
  expect(words()).toBe('Warn when the mean usage_idle of a host over 10 s is below …');
  expect(screen.getByRole('button', { name: 'Save on 3 members' }).getAttribute('aria-disabled')).toBe('true');
  type('spinbutton', 'critical threshold', '10');
  expect(words()).toBe('Critical when the mean usage_idle of a host over 10 s is below 10 %.');
  expect(script()).toContain('var crit = 10.0');
  await lab.pass(1_000);
  // The sample data contains one period of high CPU usage on the host web-03.
  expect(screen.getByRole('region', { name: 'When this rule would have fired' }).textContent).toContain(
    '2 events for web-03',
  );
});

test('plays all 15 minutes of a lab that writes many other measurements', async () => {
  const lab = await renderLab('topology');
  const other = { db: 'telegraf', rp: 'autogen', lines: `log text="${'x'.repeat(50_000)}" 1\n`.repeat(100) };
  const request = lab.host.bridge.request.bind(lab.host.bridge);
  lab.host.bridge.request = async (name, input) => {
    const answer = await request(name, input);
    return name === 'data.recent' ? { ok: true, value: { writes: [other, ...answer.value.writes] } } : answer;
  };
  act(() => openNewTask({ from: 'rule' }));
  await lab.pass(500);
  type('spinbutton', 'critical threshold', '10');
  await lab.pass(1_000);
  expect(screen.getByRole('status', { name: 'Rule result' }).textContent).toContain('2 events for web-03');
});

test('proposes a field even if a threshold is typed before the data has been read', async () => {
  const lab = await renderLab('topology');
  const request = lab.host.bridge.request.bind(lab.host.bridge);
  let answer;
  const held = new Promise((resolve) => (answer = resolve));
  lab.host.bridge.request = async (name, input) => {
    if (name === 'data.recent') await held;
    return request(name, input);
  };
  act(() => openRuleFor({ db: 'telegraf', rp: 'autogen', measurement: 'cpu' }));
  await lab.pass(500);
  type('spinbutton', 'critical threshold', '10');
  answer();
  await lab.pass(500);
  expect(words()).toContain('the mean usage_idle of a host');
  expect(script()).toContain('var crit = 10.0');
  expect(script()).toContain('cpu-alerts');
});

test('is defined on all members, with a name that is free', async () => {
  const lab = await newTask();
  type('spinbutton', 'warning threshold', '20');
  type('textbox', 'Task name', 'cpu high');
  expect(screen.getByText('Use only letters, digits, hyphens, dots and underscores.')).toBeTruthy();
  type('textbox', 'Task name', 'cpu_high');
  expect(screen.getByText('There is already a task named cpu_high.')).toBeTruthy();
  type('textbox', 'Task name', 'idle');
  fireEvent.click(screen.getByRole('button', { name: 'Save on 3 members' }));
  await lab.pass(500);
  expect(lab.host.cluster.state.commands.slice(-3).map(({ line }) => line)).toEqual(
    [19_092, 19_095, 19_098].map((port) => {
      const kapacitor = `kapacitor -url http://127.0.0.1:${port}`;
      return `${kapacitor} define idle -tick idle.tick -dbrp telegraf.autogen && ${kapacitor} enable idle`;
    }),
  );
  expect(screen.queryByRole('button', { name: 'Discard' })).toBeNull();
  expect(screen.getByText('idle is saved and enabled on three members.')).toBeTruthy();
});

test('a script that the user has emptied stays empty', async () => {
  const lab = await newTask();
  type('spinbutton', 'warning threshold', '20');
  act(() => changeNewTask({ script: '' }));
  await lab.pass(1_000);
  expect(script()).not.toContain('stream');
});

test('the draft survives leaving the screen, until it is discarded', async () => {
  const lab = await newTask();
  type('spinbutton', 'warning threshold', '33');
  fireEvent.click(screen.getByRole('link', { name: 'Alerts' }));
  fireEvent.click(screen.getByRole('link', { name: 'Tasks' }));
  await lab.pass(100);
  expect(script()).toContain('var warn = 33.0');
  fireEvent.click(screen.getByRole('button', { name: 'Discard' }));
  act(() => openNewTask({ from: 'rule' }));
  await lab.pass(500);
  expect(words()).toMatch(/is below …$/);
});

test('the form stays usable while a line of the script is half typed, and what it replaces can be restored', async () => {
  const lab = await newTask();
  type('spinbutton', 'warning threshold', '20');
  const halfTyped = `${script()}\n        .detai`;
  act(() => changeNewTask({ script: halfTyped }));
  await lab.pass(50);
  const threshold = screen.getByRole('spinbutton', { name: 'warning threshold' });
  expect(threshold.closest('[inert]')).toBeNull();
  expect(words()).toContain('The form can’t show this script.');
  type('spinbutton', 'warning threshold', '30');
  expect(script()).toContain('var warn = 30.0');
  expect(script()).not.toContain('.detai');
  fireEvent.click(screen.getByRole('button', { name: 'Restore my script' }));
  expect(script()).toContain('.detai');
  fireEvent.click(screen.getByRole('button', { name: 'Back to form' }));
  expect(words()).toContain('is below 30 %');
});

test('the message is a field, and a menu explains its variables', async () => {
  const lab = await newTask();
  type('spinbutton', 'critical threshold', '10');
  type('textbox', 'Message', 'CPU of ');
  fireEvent.keyDown(screen.getByRole('button', { name: 'Insert variable' }), { key: 'Enter' });
  const variable = screen.getByRole('menuitem', { name: '{{ index .Tags "host" }}' });
  expect(variable.textContent).toContain('the host');
  fireEvent.click(variable);
  expect(script()).toContain(`.message('CPU of {{ index .Tags "host" }}')`);
  await lab.pass(1_000);
  expect(screen.getByText('For example: CPU of web-03')).toBeTruthy();
});

test('says that nobody is notified if the rule has no topic', async () => {
  const lab = await newTask();
  type('spinbutton', 'critical threshold', '10');
  type('combobox', 'Topic', '');
  await lab.pass(1_000);
  expect(screen.getByRole('status', { name: 'Rule result' }).textContent).toBe(
    'Nobody would be notified. alert5 fires 2 times, but has neither a topic nor a handler.',
  );
});

test('a task can begin with an empty script', async () => {
  const lab = await newTask();
  // The button that opened the screen is gone, so focus moves to the title.
  expect(document.activeElement?.textContent).toBe('New task');
  fireEvent.click(screen.getByRole('radio', { name: 'Empty script' }));
  await lab.pass(500);
  const define = screen.getByRole('button', { name: 'Save on 3 members' });
  expect(define.getAttribute('aria-disabled')).toBe('true');
  act(() => changeNewTask({ own: `stream|from()|alert().crit(lambda: "usage_idle" < 10.0).topic('cpu')` }));
  type('textbox', 'Task name', 'mine');
  await lab.pass(1_000);
  fireEvent.click(define);
  await lab.pass(500);
  expect(lab.host.cluster.state.commands.at(-1)?.line).toContain('define mine -tick mine.tick -dbrp telegraf.autogen');
});

// A partial task is enough, because the form reads only these properties.
const fromTemplate = {
  id: 'idle',
  vars: {},
  dbrps: [
    { db: 'a', rp: 'x' },
    { db: 'b', rp: 'y' },
  ],
} as ListedTask;

test("keeps all of a task's databases when its variables are changed", async () => {
  const lab = await renderLab('topology');
  act(() => openVariables(fromTemplate, 'host_threshold'));
  await lab.pass(500);
  expect(offeredCommands()).toContain('-dbrp a.x -dbrp b.y');
});

test('restores an unfinished task that an existing one has replaced', async () => {
  const lab = await newTask();
  type('spinbutton', 'warning threshold', '33');
  act(() => openVariables(fromTemplate, 'host_threshold'));
  await lab.pass(100);
  fireEvent.click(screen.getByText('Undo'));
  await lab.pass(100);
  expect(script()).toContain('var warn = 33.0');
});

test('asks for a threshold until there is a line to drag', async () => {
  await newTask();
  expect(screen.queryByText(/^Drag a dashed line/)).toBeNull();
  expect(screen.getByText('Enter a warning or critical threshold in the form')).toBeTruthy();
  type('spinbutton', 'critical threshold', '10');
  expect(screen.getByText(/^Drag a dashed line/)).toBeTruthy();
});

test('Rename selects the suggested name, so that typing replaces it', async () => {
  const lab = await newTask();
  fireEvent.click(screen.getByLabelText('Rename'));
  await lab.user.keyboard('idle');
  expect(screen.getByLabelText<HTMLInputElement>('Task name').value).toBe('idle');
});

test('takes a measurement, a field and tags that have not arrived yet', async () => {
  const lab = await newTask();
  await lab.user.selectOptions(screen.getByRole('combobox', { name: 'Measurement' }), 'Another name…');
  // On the way, the text is the name of the sample data.
  await lab.user.keyboard('cpu_queue{Tab}length');
  type('textbox', 'One alert for each', 'host, name,');
  type('spinbutton', 'critical threshold', '100');
  expect(words()).toBe('Critical when the mean length of a host and name over 10 s is above 100.');
  expect(script()).toContain(".measurement('cpu_queue')");
  expect(script()).not.toContain('cpu-total');
  expect(script()).toContain(".topic('cpu_queue-alerts')");
});

test('warns of a level that can never be reached', async () => {
  await newTask();
  type('spinbutton', 'warning threshold', '10');
  type('spinbutton', 'critical threshold', '20');
  expect(screen.getByRole('status', { name: 'Unreachable level' }).textContent).toMatch(/^WARNING can never be/);
});

test('offers the ready-made rules first, and marks those whose data arrives', async () => {
  const lab = await renderLab('topology');
  act(() => openNewTask());
  await lab.pass(500);
  const marked = screen.getAllByRole('radio', { name: /has data/ });
  expect(marked.map((radio) => radio.parentElement?.textContent)).toEqual(['cpu_busy has data A CPU stays busy.']);
  const data = (): string | null => screen.getByRole('status', { name: 'Data for this rule' }).textContent;
  expect(data()).toContain('disk. None has arrived');
  await lab.user.click(screen.getByRole('radio', { name: /^cpu_busy/ }));
  expect(data()).toContain('cpu, which arrives in telegraf.autogen.');
  type('textbox', 'hold', 'soon');
  expect(screen.getByRole('button', { name: 'Save on 3 members' }).getAttribute('aria-disabled')).toBe('true');
});
