import { act, fireEvent, screen } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
// The app lazy-loads this screen. Importing it here makes it open immediately.
import '../tasks-screen.tsx';
import { followUnsaved } from '../../../shared/app/drafts.ts';
import { openTask } from '../../../shared/app/session.ts';
import {
  changeNewTask,
  discardNewTask,
  openNewRule,
  openRuleFor,
  startNewTask,
} from '../../../shared/rules/new-task.ts';
import { aHandledAlert } from '../../../../electron/contract/testing/states.ts';
import { wallNow } from '../../../ui/clock.ts';
import { FakeApiError } from '../../../testing/fake-api.ts';
import { fakeTopicApi } from '../../../testing/fake-topics.ts';
import { renderLab, type RenderedLab } from '../../../testing/render-lab.tsx';

// Discards the draft left by the previous test.
beforeEach(() => discardNewTask());

const cpu = { db: 'telegraf', rp: 'autogen', measurement: 'cpu' };

function topicApi() {
  const { 'GET /tasks': _, 'GET /templates': __, ...topics } = fakeTopicApi();
  return topics;
}

async function newTask(): Promise<RenderedLab> {
  const lab = await renderLab('topology');
  Object.assign(lab.host.options.api, topicApi());
  act(() => openRuleFor(cpu));
  await lab.pass(500);
  return lab;
}

const type = (role: string, name: string, value: string): void => {
  fireEvent.change(screen.getByRole(role, { name }), { target: { value } });
};
const click = (name: string): void => void fireEvent.click(screen.getByText(name));
const words = (): string | null => screen.getByLabelText('The rule in words').textContent;

function script(): string | null {
  click('Script');
  const { textContent } = screen.getByLabelText(/^TICKscript of /);
  click('Form');
  return textContent;
}

const changes = ({ host }: RenderedLab) =>
  host.asked.filter(({ name }) => name === 'api.change').map(({ input }) => `${input.method} ${input.path}`);

test('begins with the data that there is, and shows at once where the rule would have fired', async () => {
  const lab = await newTask();
  expect(words()).toBe('Warn when the mean usage_idle of a host over 10 s is below …');
  expect(screen.getByRole('button', { name: 'Save' }).getAttribute('aria-disabled')).toBe('true');
  type('spinbutton', 'Critical at', '10');
  expect(words()).toBe('Critical when the mean usage_idle of a host over 10 s is below 10 %.');
  expect(script()).toContain('var crit = 10.0');
  await lab.pass(1_000);
  // The sample data contains one period of high CPU usage on the host web-03.
  expect(screen.getByLabelText('What it sees').textContent).toContain('last fired for web-03 at 14:34.');
});

test.for([
  ['2k', 'Enter a plain number, such as 2000 or 0.5.'],
  ['1,000', 'Enter 1000 or 1.000.'],
])('does not save a part of the limit %s', async ([text, message]) => {
  const lab = await newTask();
  const isOff = () => screen.getByRole('button', { name: 'Save' }).getAttribute('aria-disabled') === 'true';
  await lab.user.type(screen.getByRole('spinbutton', { name: 'Critical at' }), text);
  expect(screen.getByText(message)).toBeTruthy();
  expect(isOff()).toBe(true);

  type('spinbutton', 'Critical at', '0,125');
  expect([words(), isOff()]).toEqual([expect.stringContaining('is below 0.125 %'), false]);
});

test('has a hold and a recovery threshold, which must be on the healthy side', async () => {
  await newTask();
  const isOff = () => screen.getByRole('button', { name: 'Save' }).getAttribute('aria-disabled') === 'true';
  type('spinbutton', 'Critical at', '10');
  type('combobox', 'For at least', '5m');
  type('spinbutton', 'Recovers at', '10');
  expect(screen.getByText('The recovery threshold must be above 10.')).toBeTruthy();
  expect(isOff()).toBe(true);

  type('spinbutton', 'Recovers at', '25');
  expect(words()).toMatch(/is below 10 % for at least 5 min\. OK again when it is at least 25 %\.$/);
  expect(isOff()).toBe(false);
});

/** Opens a new rule. Its data is read only once the result is called. */
async function newTaskWithLateData(): Promise<() => Promise<void>> {
  const lab = await renderLab('topology');
  const request = lab.host.bridge.request.bind(lab.host.bridge);
  let answer;
  const held = new Promise((resolve) => (answer = resolve));
  lab.host.bridge.request = async (name, input) => {
    if (name === 'data.recent') await held;
    return request(name, input);
  };
  act(() => openRuleFor(cpu));
  await lab.pass(500);
  return async () => {
    answer();
    await lab.pass(500);
  };
}

test('keeps the calculation and the grouping that are chosen before the data has been read', async () => {
  const readData = await newTaskWithLateData();
  type('combobox', 'When the', 'point');
  fireEvent.change(screen.getByLabelText('One alert for each'), { target: { value: 'rack' } });
  type('spinbutton', 'Critical at', '10');
  await readData();
  expect(script()).toContain('usage_idle');
  expect(script()).toContain(".groupBy('rack')");
  expect(script()).not.toContain('window');
});

test('keeps the comparison that is chosen before the data has been read', async () => {
  const readData = await newTaskWithLateData();
  type('combobox', 'Is', '>=');
  await readData();
  expect(words()).toMatch(/usage_idle .* is at least/);
});

test('proposes a field even if a threshold is typed before the data has been read', async () => {
  const readData = await newTaskWithLateData();
  type('spinbutton', 'Critical at', '10');
  await readData();
  expect(words()).toContain('the mean usage_idle of a host');
  expect(script()).toContain('var crit = 10.0');
  expect(script()).toContain('cpu-alerts');
});

test('is defined on all members, with a name that is free', async () => {
  const lab = await newTask();
  type('spinbutton', 'Warning at', '20');
  type('textbox', 'Task name', 'cpu high');
  expect(screen.getByText('Use only letters, digits, hyphens, dots and underscores.')).toBeTruthy();
  type('textbox', 'Task name', 'cpu_high');
  expect(screen.getByText('There is already a task named cpu_high.')).toBeTruthy();
  type('textbox', 'Task name', 'idle');
  fireEvent.click(screen.getByRole('button', { name: 'Save' }));
  await lab.pass(500);
  expect(lab.host.cluster.state.commands.slice(-3).map(({ line }) => line)).toEqual(
    [19_092, 19_095, 19_098].map((port) => {
      const kapacitor = `kapacitor -url http://127.0.0.1:${port}`;
      return `${kapacitor} define idle -tick idle.tick -dbrp telegraf.autogen && ${kapacitor} enable idle`;
    }),
  );
  expect(screen.getByLabelText('Status', { selector: '[role=group]' })).toBeTruthy();
  expect(screen.getByText('idle is saved and enabled on three members.')).toBeTruthy();
  fireEvent.click(screen.getByLabelText('Back to Tasks'));
  click('idle');
  expect(words()).toContain('is below 20 %');
  expect(screen.queryByRole('textbox', { name: 'Task name' })).toBeNull();
});

test('a script that the user has emptied stays empty', async () => {
  const lab = await newTask();
  type('spinbutton', 'Warning at', '20');
  act(() => changeNewTask({ script: '' }));
  await lab.pass(1_000);
  expect(script()).not.toContain('from()');
});

test('the draft survives leaving the screen, until it is discarded', async () => {
  const lab = await newTask();
  type('spinbutton', 'Warning at', '33');
  fireEvent.click(screen.getByRole('link', { name: 'Alerts' }));
  fireEvent.click(screen.getByRole('link', { name: 'Tasks' }));
  await lab.pass(100);
  expect(script()).toContain('var warn = 33.0');
  fireEvent.click(screen.getByLabelText('Back to Tasks'));
  await lab.pass(100);
  click('Discard');
  act(() => openRuleFor(cpu));
  await lab.pass(500);
  expect(words()).toMatch(/is below …$/);
});

test('the form says why it is off while a line of the script is half typed', async () => {
  await newTask();
  act(() => changeNewTask({ script: 'stream|from().detai' }));
  click('Form');
  expect(screen.getByText('Form').title).toBe('The form can’t show this script.');
  expect(screen.queryByLabelText('Warning at')).toBeNull();
});

test('the message is a field, and a menu explains its variables', async () => {
  const lab = await newTask();
  type('spinbutton', 'Critical at', '10');
  click('Message and more');
  type('textbox', 'Message', 'CPU of ');
  fireEvent.keyDown(screen.getByRole('button', { name: 'Insert variable' }), { key: 'Enter' });
  const variable = screen.getByRole('menuitem', { name: '{{ index .Tags "host" }}' });
  expect(variable.textContent).toContain('the host');
  fireEvent.click(variable);
  expect(script()).toContain(`.message('CPU of {{ index .Tags "host" }}')`);
  click('Message and more');
  await lab.pass(1_000);
  expect(screen.getByText('For example: CPU of web-03')).toBeTruthy();
});

test('says that nobody is notified if the rule has no topic', async () => {
  const lab = await newTask();
  type('spinbutton', 'Critical at', '10');
  click('Message and more');
  type('combobox', 'Topic', '');
  await lab.pass(1_000);
  expect(screen.getByLabelText('What the rule sees').textContent).toContain(
    'Nobody would be notified: its alert has neither a topic nor a handler.',
  );
});

test('a task can begin with an empty script', async () => {
  const lab = await renderLab('topology');
  Object.assign(lab.host.options.api, topicApi());
  act(() => openNewRule());
  await lab.pass(500);
  click('Empty script');
  await lab.pass(500);
  // The button that opened the page is gone, so focus moves to the title.
  expect(document.activeElement?.textContent).toBe('New rule');
  const define = screen.getByRole('button', { name: 'Save' });
  expect(define.getAttribute('aria-disabled')).toBe('true');
  act(() => changeNewTask({ own: `stream|from()|alert().crit(lambda: "usage_idle" < 10.0).topic('cpu')` }));
  type('textbox', 'Task name', 'mine');
  await lab.pass(1_000);
  expect(screen.getByText('It sends to the lab’s inbox.')).toBeTruthy();
  fireEvent.click(define);
  await lab.pass(500);
  expect(lab.host.cluster.state.commands.at(-1)?.line).toContain('define mine -tick mine.tick -dbrp telegraf.autogen');
});

test('restores an unfinished task that another new one has replaced', async () => {
  const lab = await newTask();
  type('spinbutton', 'Warning at', '33');
  act(() => openRuleFor({ db: 'telegraf', rp: 'autogen', measurement: 'mem' }));
  await lab.pass(100);
  fireEvent.click(screen.getByText('Undo'));
  await lab.pass(100);
  expect(script()).toContain('var warn = 33.0');
});

test('asks for a threshold until there is a line to drag', async () => {
  await newTask();
  expect(screen.queryByRole('slider')).toBeNull();
  expect(screen.getByText('Enter a warning or critical threshold.')).toBeTruthy();
  type('spinbutton', 'Critical at', '10');
  expect(screen.getByRole('slider', { name: 'Critical threshold' })).toBeTruthy();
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
  type('spinbutton', 'Critical at', '100');
  expect(words()).toBe('Critical when the mean length of a host and name over 10 s is above 100.');
  expect(script()).toContain(".measurement('cpu_queue')");
  expect(script()).not.toContain('cpu-total');
  expect(script()).toContain(".topic('cpu_queue-alerts')");
});

test('warns of a level that can never be reached', async () => {
  await newTask();
  type('spinbutton', 'Warning at', '10');
  type('spinbutton', 'Critical at', '20');
  expect(screen.getByRole('status', { name: 'Unreachable level' }).textContent).toMatch(/^WARNING can never be/);
});

test('New rule offers the ready-made rules whose data arrives, and folds the others', async () => {
  const lab = await renderLab('topology');
  act(() => openNewRule());
  await lab.pass(500);
  const rows = (group: string) =>
    [...screen.getByLabelText(group).querySelectorAll('button')].map((row) => row.textContent);
  expect(rows('From your data')).toEqual([
    expect.stringMatching(/^cpu usage_idle.* \d rules?$/),
    'Another measurement  ',
  ]);
  expect(rows('Ready-made')).toEqual([
    expect.stringMatching(/cpu_busy$/),
    expect.stringMatching(/^16 need other data disk, /),
  ]);

  await lab.user.keyboard('inodes{Enter}');
  await lab.pass(500);
  expect(screen.getByLabelText('Data for this rule').textContent).toContain('disk. None has arrived');
  type('textbox', 'hold', 'soon');
  expect(screen.getByRole('button', { name: 'Save' }).getAttribute('aria-disabled')).toBe('true');

  act(() => openNewRule());
  await lab.pass(100);
  expect(rows('Your draft')).toEqual(['inodes_full  not saved']);
});

test('New rule says so if a search finds nothing', async () => {
  const lab = await renderLab('topology');
  act(() => openNewRule());
  await lab.pass(500);
  await lab.user.keyboard('kafka');

  expect(screen.getByLabelText('From your data').textContent).toContain('No measurement matches your search.');
  expect(screen.getByLabelText('Ready-made').textContent).toContain('No ready-made rule matches your search.');
});

test('New rule says why the data can’t be read, and then claims nothing about it', async () => {
  const lab = await renderLab('topology');
  const request = lab.host.bridge.request.bind(lab.host.bridge);
  const refusal = { ok: false, error: { code: 'unreachable', message: 'InfluxDB is down.', details: null } };
  lab.host.bridge.request = async (name, input) => (name === 'data.recent' ? refusal : request(name, input));
  act(() => openNewRule());
  await lab.pass(500);

  expect(screen.getByLabelText('From your data').textContent).toContain('could not be read: InfluxDB is down.');
  expect(screen.getByLabelText('Ready-made').querySelectorAll('button')).toHaveLength(17);
  expect(screen.getByLabelText('Ready-made').textContent).not.toMatch(/has the data|other data/);
  click('Empty script');
});

test('a ready-made rule sends to the inbox if its topic has no handler, and says who loses its alerts later', async () => {
  const lab = await renderLab('topology');
  Object.assign(lab.host.options.api, topicApi());
  act(() => startNewTask({ from: 'shipped', shipped: 'cpu_busy' }));
  await lab.pass(500);
  expect(screen.getByLabelText('Send to').value).toBe('inbox');
  click('Save');
  await lab.pass(1_000);
  expect(changes(lab)[0]).toBe('POST /alerts/topics/infra/handlers');

  expect(screen.getByLabelText('Send to').value).toBe('inbox');
  type('combobox', 'Send to', '');
  expect(screen.getByLabelText('Destination').textContent).toContain('Inbox will stop getting this rule’s alerts.');
  click('Discard');
});

test('Send to names the topic’s receivers, and leaves a handler alone that other rules may reach', async () => {
  const lab = await newTask();
  const handlers = [{ id: 'rule-idle', kind: 'slack', match: '', options: { channel: '#all' } }];
  lab.host.options.api['GET /alerts/topics/night/handlers'] = () => ({ topic: 'night', handlers });
  type('spinbutton', 'Critical at', '10');
  type('textbox', 'Task name', 'idle');
  click('Message and more');
  type('combobox', 'Topic', 'night');
  await lab.pass(1_000);

  const { disabled, selectedOptions } = screen.getByLabelText<HTMLSelectElement>('Send to');
  expect([disabled, selectedOptions[0].textContent]).toEqual([true, 'Slack (all)']);
  click('Save');
  await lab.pass(500);
  expect(new Set(changes(lab))).toEqual(new Set(['POST /tasks']));
});

test('Only where can leave out a tag’s value', async () => {
  const lab = await newTask();
  type('spinbutton', 'Critical at', '10');
  await lab.user.selectOptions(screen.getByLabelText('Only where'), 'host is not web-03');
  expect(script()).toContain(`.where(lambda: "host" != 'web-03')`);
  expect(screen.getByLabelText<HTMLSelectElement>('Only where').selectedOptions[0].textContent).toBe(
    'host is not web-03',
  );
});

/** Opens a rule that sends to Slack, with a typed address. `refusing` names members that reject the address. */
async function slackRule({ isOn = false, refusing = new Set<string>(), plan = {} } = {}) {
  const lab = await newTask();
  const urls = new Map<string, string>();
  const { lab: state } = lab.host.cluster.state;
  lab.host.cluster.set({ part: 'lab', value: { ...state, plan: { ...state.plan, catchesAlerts: true, ...plan } } });
  lab.host.options.api['GET /config'] = ({ member }) => ({
    sections: {
      smtp: { elements: [{ options: { enabled: isOn, host: 'localhost' } }] },
      slack: { elements: [{ options: { workspace: '', default: true, enabled: isOn || urls.has(member) } }] },
    },
  });
  lab.host.options.api['POST /config/slack/'] = ({ member, json }) => {
    if (refusing.has(member)) throw new FakeApiError(500, 'disk full');
    urls.set(member, json.set.url);
  };
  const press = async (name: string): Promise<void> => {
    fireEvent.click(screen.getAllByText(name).at(-1));
    await lab.pass(300);
  };
  const enter = (label: string, value: string) => fireEvent.change(screen.getByLabelText(label), { target: { value } });
  enter('Critical at', '10');
  enter('Task name', 'idle');
  enter('Send to', 'slack');
  await lab.pass(300);
  if (isOn) enter('Webhook address', '\nnew');
  enter(isOn ? 'Address' : 'Webhook address', 'https://hooks.example.com/key');
  enter('Channel', '#idle');
  return { lab, urls, press, enter };
}

test('one Save stores address, handler and task, can be retried, and asks before the first alert can leave the lab', async () => {
  const refusing = new Set(['kapacitor-2']);
  const { lab, urls, press } = await slackRule({ refusing });
  await press('Save');
  expect(screen.getByRole('alert').textContent).toContain('not saved on kapacitor-2: disk full');
  expect(new Set(changes(lab))).toEqual(new Set(['POST /config/slack/']));
  refusing.clear();
  await press('Try again');
  expect([...urls.values()]).toEqual(Array(3).fill('https://hooks.example.com/key'));
  expect(changes(lab).slice(6)).toEqual([]);
  const named = screen.getByLabelText('Destinations').textContent;
  expect(named).toContain('Slack, #idleBy the handler rule-idle of cpu-alerts, for idle');
  expect(named).toContain('HTTP POST to pager.example.com');
  expect(lab.asked()).not.toContain('inbox.catch');
  await press('Send them for real');
  expect(changes(lab).slice(6)).toEqual(['POST /alerts/topics/cpu-alerts/handlers', ...Array(3).fill('POST /tasks')]);
  expect(screen.getByText(/^This lab sends its alerts for real/)).toBeTruthy();
});

test('a copy gets no offer to send for real, and Make it fire saves first', async () => {
  const { lab, press } = await slackRule({ plan: { keepsAlerts: true } });
  await press('Make it fire');
  expect(changes(lab).at(-1)).toBe('POST /tasks');
  expect(screen.queryByText('Send them for real')).toBeNull();
  expect(lab.host.cluster.state.series).toMatchObject([{ text: expect.stringContaining('host=made-up') }]);
  expect(screen.getByText('End the alert')).toBeTruthy();
  // A query's event is dated before the click.
  const late = aHandledAlert(wallNow(), { task: 'idle', event: 'idle:made-up' });
  lab.host.cluster.set({ part: 'alerts', value: [{ ...late, at: late.at - 60_000 }] });
  await lab.pass(300);
  expect(screen.getByLabelText('The simulated alert').textContent).toMatch(/idle:made-up was delivered/);
});

test('a new address becomes another workspace, and replaces no saved one', async () => {
  const { lab, press } = await slackRule({ isOn: true, plan: { keepsAlerts: true } });
  lab.host.options.api['POST /config/slack'] = () => undefined;
  await press('Save');

  const bodies = lab.host.asked.filter(({ name }) => name === 'api.change').map(({ input }) => JSON.parse(input.body));
  expect(bodies[0]).toEqual({ add: { workspace: 'idle', enabled: true, url: 'https://hooks.example.com/key' } });
  expect(bodies[3].options).toEqual({ workspace: 'idle', channel: '#idle' });
});

test('a typed address counts as unsaved, and belongs to its own draft', async () => {
  let unsaved = 0;
  followUnsaved((count) => (unsaved = count));
  const { lab, press, enter } = await slackRule({ plan: { keepsAlerts: true } });
  expect(unsaved).toBe(1);
  await press('Save');

  act(() => openRuleFor(cpu));
  await lab.pass(500);
  enter('Send to', 'slack');
  await lab.pass(100);
  enter('Webhook address', '\nnew');
  enter('Address', 'https://hooks.example.com/other');

  const before = changes(lab).length;
  act(() => openTask('idle'));
  await lab.pass(300);
  enter('Critical at', '5');
  await press('Save');
  expect(new Set(changes(lab).slice(before))).toEqual(new Set(['PUT /cluster/tasks/idle']));
  act(() => discardNewTask());
  expect(unsaved).toBe(0);
});

test('shows a refused option at its field, and sends mail through localhost without a question', async () => {
  const { lab, press, enter } = await slackRule();
  lab.host.options.api['POST /config/smtp/'] = ({ json }) => {
    if (!json.set.from) throw new FakeApiError(400, 'failed validation: [smtp] from: must be set when enabled');
  };
  enter('Send to', 'smtp');
  enter('User', 'ops');
  await press('Save');
  expect(screen.getByLabelText('From').parentElement.textContent).toBe('FromThis must be set when enabled.');

  enter('From', 'lab@example.com');
  await press('Save');
  expect(changes(lab).at(-1)).toBe('POST /tasks');
  expect(screen.queryByText('Send alerts for real?')).toBeNull();
});

test('asks before it replaces settings that rules share', async () => {
  const { lab, press, enter } = await slackRule({ isOn: true });
  enter('Send to', 'smtp');
  enter('Mail server', 'mail.example.com');
  await press('Save');
  expect(screen.getByRole('alertdialog').textContent).toContain('Replace the saved settings?');
  await press('Cancel');
  expect(changes(lab)).toEqual([]);
});

test('masks the key in a saved address, and moves the handler with the rule to another topic', async () => {
  const lab = await newTask();
  const enter = (label: string, value: string) => fireEvent.change(screen.getByLabelText(label), { target: { value } });
  const save = async (): Promise<void> => {
    await lab.pass(300);
    click('Save');
    await lab.pass(300);
  };
  enter('Critical at', '10');
  enter('Task name', 'idle');
  enter('Send to', 'post');
  enter('Address', 'http://localhost:9/in?token=t0p5ecret');
  await save();
  expect(screen.getByLabelText('Address').value).toBe('http://localhost:9/in?token=[REDACTED]');
  click('Message and more');
  enter('Topic', 'night');
  await save();
  await lab.pass(600);
  const sent = lab.host.asked.filter(({ input }) => input?.method && input.path.startsWith('/alerts'));
  expect(sent.map(({ input }) => [input.method, input.path, JSON.parse(input.body)?.options.url])).toEqual([
    ['POST', '/alerts/topics/cpu-alerts/handlers', 'http://localhost:9/in?token=t0p5ecret'],
    ['POST', '/alerts/topics/night/handlers', 'http://localhost:9/in?token=t0p5ecret'],
    ['DELETE', '/alerts/topics/cpu-alerts/handlers/rule-idle', undefined],
  ]);
});

test('saves the headers of a webhook, never shows a saved secret, and keeps it through an edit', async () => {
  const lab = await newTask();
  const field = (label: string, at = 0) => screen.getAllByLabelText(label)[at];
  const enter = (label: string, value: string, at = 0) => fireEvent.change(field(label, at), { target: { value } });
  const save = async () => {
    await lab.pass(300);
    click('Save');
    await lab.pass(900);
    const sent = lab.host.asked.filter(({ input }) => input?.body?.includes?.('"id":"rule-idle"'));
    return sent.length === 0 ? null : JSON.parse(sent.at(-1).input.body).options.headers;
  };
  enter('Critical at', '10');
  enter('Task name', 'idle');
  enter('Send to', 'post');
  enter('Address', 'http://localhost:9/in');
  click('Add a header');
  click('Add a header');
  enter('Header', 'Authorization');
  enter('Value', 'Bearer t0p5ecret');
  enter('Header', 'X-Team: db', 1);
  expect(field('Value').type).toBe('password');
  expect(await save()).toBeNull();

  enter('Header', 'X-Team', 1);
  enter('Value', `"db" {{ .ID }}`, 1);
  expect(await save()).toEqual({ Authorization: 'Bearer t0p5ecret', 'X-Team': `"db" {{ .ID }}` });
  expect([field('Value').value, field('Value').placeholder]).toEqual(['', 'saved; type to replace']);

  enter('Value', 'night', 1);
  expect(screen.queryByText(/will stop getting/)).toBeNull();
  expect(await save()).toEqual({ Authorization: 'Bearer t0p5ecret', 'X-Team': 'night' });
});

test('says that the topic has no handlers only if Save would leave it without one', async () => {
  const lab = await newTask();
  type('spinbutton', 'Critical at', '99');
  click('Message and more');
  type('combobox', 'Topic', 'brand-new');
  await lab.pass(2_000);
  expect(screen.getByLabelText('Send to').value).toBe('inbox');
  expect(screen.queryByText(/has no handlers yet/)).toBeNull();

  type('combobox', 'Send to', '');
  await lab.pass(500);
  expect(screen.queryByText(/The topic brand-new has no handlers yet/)).not.toBeNull();
});
