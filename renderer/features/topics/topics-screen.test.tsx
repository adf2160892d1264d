import { act, fireEvent, screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { hiddenText } from '../../../member/api/hidden.ts';
import { readAgain } from '../../shared/api/read-again.ts';
import { aTask } from '../../testing/fake-tasks.ts';
import { remote } from '../../testing/remote-scenes.ts';
import { renderLab, type RenderedLab } from '../../testing/render-lab.tsx';
// The app lazy-loads this screen. Importing it here makes it open immediately. The test can't wait for it to load,
// because the test's clock is frozen.
import './topics-screen.tsx';
import { openNewHandler, session } from '../../shared/app/session.ts';
import { FakeApiError } from '../../testing/fake-api.ts';

async function openTopics(scene: string): Promise<RenderedLab> {
  const lab = await renderLab(scene, { screen: 'topics' });
  await lab.pass(500);
  return lab;
}

const slackOps = () => within(screen.getByLabelText('cpu-alerts')).queryByLabelText('slack-ops');
const rowText = (name: string) => screen.getByRole('button', { name }).closest('[role=row]').textContent;

/** Whether each recent event fits the open handler, oldest first. */
function dots(): string {
  const fold = screen.queryByRole('button', { name: /recent events? match/, expanded: false });
  if (fold !== null) fireEvent.click(fold);
  const events = within(screen.getByRole('list', { name: 'Recent events' })).getAllByRole('listitem');
  return events
    .map(({ textContent }) => (textContent.endsWith('matches') ? '●' : '–'))
    .reverse()
    .join('');
}

test('the table shows each topic with its handlers, and its drawer has the sources and the recent events', async () => {
  const lab = await openTopics('topics');
  const topics = screen.getAllByRole('rowgroup').map(({ ariaLabel }) => ariaLabel);
  expect(topics).toEqual(['cpu-alerts', 'deploys', 'disk-alerts', 'hosts', 'on-call']);
  expect(rowText('on-call')).toMatch(/CRITICAL.*1 topic · owners/);
  expect(rowText('escalate')).toContain('Publish to the topic on-call');

  await lab.user.click(screen.getByRole('button', { name: 'cpu-alerts' }));
  const drawer = screen.getByRole('region', { name: 'Topic cpu-alerts' });
  expect(drawer.textContent).toMatch(/Sourcescpu_high.*19 events.*pagerduty of on-call/);

  await lab.user.keyboard('{Escape}{ArrowDown}{Enter}');
  expect(document.activeElement.contains(screen.getByRole('region', { name: /^Handler / }))).toBe(true);
});

test('a handler in a script is listed under the name of its task', async () => {
  const lab = await openTopics('topics');
  const script = "stream|from()|alert().post('http://ada:secret@example.com/door')";
  lab.host.options.api['GET /tasks'] = () => ({ tasks: [aTask('door', { script })] });
  readAgain();
  await lab.pass(1_500);

  expect(rowText('door')).toContain('in its script');
  expect(rowText('post-0')).toContain('HTTP POST example.com/door');
});

test('a topic does not count a task that is gone, although it has its alerts', async () => {
  const lab = await openTopics('topics');
  expect(rowText('cpu-alerts')).toContain('1 task');

  lab.host.options.api['GET /tasks'] = () => ({
    tasks: [aTask('renamed', { script: "stream|from()|alert().topic('cpu-alerts')" })],
  });
  readAgain();
  await lab.pass(1_500);

  await lab.user.click(screen.getByRole('button', { name: 'cpu-alerts' }));
  expect(rowText('cpu-alerts')).toContain('1 task ');
  expect(screen.getByRole('region', { name: 'Topic cpu-alerts' }).textContent).toMatch(/SourcesrenamedOwners/);
});

test('a click on a member in the sidebar shows it in Topology', async () => {
  const lab = await openTopics('topics');
  await lab.user.click(screen.getByRole('link', { name: /^kapacitor-2/ }));
  await lab.pass(200);

  expect(screen.getByRole('main', { name: 'Topology' })).toBeTruthy();
  expect(session.getState().selection).toEqual({ kind: 'member', name: 'kapacitor-2' });
});

test('hidden scripts are not counted, and hidden options are not printed', async () => {
  const lab = await openTopics('topics');
  const handler = { id: 'chat', kind: 'slack', match: '', options: { channel: hiddenText } };
  lab.host.options.api['GET /tasks'] = () => ({ tasks: [{ ...aTask('door'), script: `// ${hiddenText}\n` }] });
  lab.host.options.api['GET /alerts/topics/cpu-alerts/handlers'] = () => ({ handlers: [handler] });
  readAgain();
  await lab.pass(1_500);

  expect(rowText('cpu-alerts')).not.toContain('task');
  expect(rowText('chat')).toMatch(/^Slack +chat/);
});

test('when match is edited, then the dots follow at once, and only valid expressions change them', async () => {
  const lab = await openTopics('topics');
  await lab.user.click(slackOps());
  expect(dots()).toBe('––●●–●●');
  const match = screen.getByRole('textbox', { name: 'Only events that match' });
  await lab.user.clear(match);
  expect(dots()).toBe('●●●●●●●');
  await lab.user.click(match);
  await lab.user.paste('level() == OK');
  expect(dots()).toBe('–●––●––');
  await lab.user.click(match);
  await lab.user.paste(' AND');
  expect(dots()).toBe('–●––●––');
  expect(match.getAttribute('aria-invalid')).toBe('true');
});

test('after Escape, the Tab key leaves the text of a handler instead of indenting it', async () => {
  const lab = await openTopics('topics');
  await lab.user.click(slackOps());
  await lab.user.click(screen.getByRole('button', { name: 'YAML' }));
  const text = screen.getByRole('textbox', { name: 'YAML of slack-ops' });
  text.focus();
  fireEvent.keyDown(text, { key: 'Escape', keyCode: 27 });
  expect(document.activeElement).toBe(text);
  // `fireEvent` returns true if nothing has prevented the browser's default action for the key.
  expect(fireEvent.keyDown(text, { key: 'Tab', keyCode: 9 })).toBe(true);
});

test('when a handler is saved and deleted, then the members have the change, and Undo brings it back', async () => {
  const lab = await openTopics('topics');
  await lab.user.click(slackOps());
  const channel = screen.getByRole('textbox', { name: 'Channel' });
  await lab.user.clear(channel);
  await lab.user.click(channel);
  await lab.user.paste('#night');
  await lab.user.click(screen.getByRole('button', { name: 'Save handler' }));
  await lab.pass(100);
  expect(lab.host.asked.at(-1)?.name).toBe('api.read');
  expect(screen.getByRole('table').textContent).toContain('Slack #night');
  expect(screen.queryByRole('button', { name: 'Discard' })).toBeNull();
  await lab.user.click(screen.getByRole('button', { name: 'Delete slack-ops' }));
  await lab.pass(100);
  expect(slackOps()).toBeNull();
  await lab.user.click(screen.getByRole('button', { name: 'Undo' }));
  await lab.pass(100);
  expect(screen.getByRole('table').textContent).toContain('Slack #night');
});

test('given a dead owner, when a handler is created, then the error names the member, and what was typed stays', async () => {
  const lab = await openTopics('topics-refused');
  await lab.user.click(screen.getByRole('button', { name: 'New handler' }));
  await lab.user.click(screen.getByRole('textbox', { name: 'Channel' }));
  await lab.user.paste('#lead');
  await lab.user.click(screen.getByRole('button', { name: 'Save handler' }));
  await lab.pass(100);
  const refusal = screen.getByRole('alert');
  expect(refusal.textContent).toContain('The handler could not be saved.');
  expect(refusal.textContent).toContain('could not verify liveness of topic owners');
  expect(screen.getByRole('textbox', { name: 'Channel' })).toHaveProperty('value', '#lead');
  await lab.user.click(within(refusal).getByRole('button', { name: 'Start kapacitor-2' }));
  expect(lab.asked()).toContain('member.start');
});

test('a handler is not saved without an address, or with a part of what was typed', async () => {
  const lab = await openTopics('topics');
  const enter = (label, value) => fireEvent.change(screen.getByLabelText(label), { target: { value } });
  const save = async () => {
    await lab.user.click(screen.getByRole('button', { name: /^(Save|Create)/ }));
    await lab.pass(100);
    return lab.host.asked.filter(({ name }) => name === 'api.change').length;
  };
  act(() => openNewHandler('cpu-alerts'));
  await lab.pass(100);

  enter('Type', 'post');
  expect(await save()).toBe(0);
  expect(document.activeElement).toBe(screen.getByLabelText('URL'));
  expect(screen.getByText('Enter the URL. The handler can’t send without it.')).toBeTruthy();

  enter('URL', 'http://localhost:9/');
  fireEvent.click(screen.getByText('More options'));
  await lab.user.type(screen.getByLabelText('Timeout'), '5sec');
  expect(await save()).toBe(0);

  enter('Timeout', '5s');
  expect(await save()).toBe(1);
});

test('when a handler would send events in a circle, then it is not saved, and the chain is named', async () => {
  const lab = await openTopics('topics');
  await lab.user.click(screen.getByRole('button', { name: 'escalate' }));
  await lab.user.click(screen.getByRole('textbox', { name: 'Topics' }));
  await lab.user.paste(', cpu-alerts');
  await lab.user.click(screen.getByRole('button', { name: 'Save handler' }));
  expect(document.activeElement).toBe(
    screen.getByRole('textbox', { name: 'Topics', description: /cpu-alerts → cpu-alerts/ }),
  );
  expect(lab.asked()).not.toContain('api.change');
});

test('given a read-only connection, then handlers can be read, and nothing offers to change them', async () => {
  const lab = await openTopics('topics-read-only');
  await lab.user.click(slackOps());
  await lab.user.click(screen.getByRole('button', { name: 'YAML' }));
  expect(screen.getByRole('textbox', { name: 'YAML of slack-ops' }).getAttribute('aria-readonly')).toBe('true');
  expect(screen.getByRole('textbox', { name: 'Channel' })).toHaveProperty('value', '#ops');
  for (const name of ['New handler', 'Save handler', 'Delete slack-ops', 'Send test alert', 'Send recoveries'])
    expect(screen.queryByRole('button', { name })).toBeNull();
});

test('the commands that delete and define a handler name the member', async () => {
  const { host, pass } = await openTopics('topics');
  fireEvent.keyDown(slackOps(), { key: 'Delete' });
  await pass(100);
  fireEvent.click(screen.getByText('Undo'));
  await pass(100);
  expect(host.cluster.state.commands.slice(-2).map(({ line }) => line)).toEqual([
    expect.stringMatching(/^kapacitor -url http:\S+ delete topic-handlers /),
    expect.stringMatching(/ && kapacitor -url http:\S+ define-topic-handler /),
  ]);
});

test('cancelling the deletion of a handler keeps it and shows no error', async () => {
  const lab = await renderLab('topics', { screen: 'topics', prefersUndo: false });
  await lab.pass(500);
  await lab.user.click(slackOps());
  await lab.user.click(screen.getByRole('button', { name: 'Delete slack-ops' }));
  await lab.pass(100);
  await lab.user.click(within(screen.getByRole('alertdialog')).getByRole('button', { name: 'Cancel' }));
  await lab.pass(100);
  expect(slackOps()).toBeTruthy();
  expect(screen.queryByText(/could not be deleted/)).toBeNull();
});

/** Another channel is another address, so the app asks about the open alerts. */
async function confirmNewAddress(lab): Promise<void> {
  await lab.pass(200);
  const question = screen.getByRole('alertdialog');
  expect(question.textContent).toContain('The handler gets another address.');
  await lab.user.click(within(question).getByRole('button', { name: 'Save' }));
  await lab.pass(100);
}

test('what is typed while a handler is being created stays, in a field that keeps the focus', async () => {
  const lab = await openTopics('topics');
  await lab.user.click(screen.getByRole('button', { name: 'New handler' }));
  const channel = screen.getByRole('textbox', { name: 'Channel' });
  await lab.user.click(screen.getByRole('button', { name: 'YAML' }));
  fireEvent.change(channel, { target: { value: '#day' } });
  const answer = lab.holdAnswers('api.change');
  await lab.user.click(screen.getByRole('button', { name: 'Save handler' }));
  await lab.pass(2_000);
  channel.focus();
  fireEvent.change(channel, { target: { value: '#night' } });
  const read = lab.holdAnswers('api.read');
  answer();
  await lab.pass(100);
  expect(screen.getByRole('textbox', { name: 'YAML of handler-1' }).textContent).toContain("channel: '#night'");
  expect(document.activeElement).toBe(channel);
  read();
  await lab.pass(100);
  await lab.user.click(screen.getByRole('button', { name: 'Save handler' }));
  await confirmNewAddress(lab);
  await lab.pass(500);
  expect(screen.getByRole('table').textContent).toContain('Slack #night');
  expect(screen.queryByRole('button', { name: 'Discard' })).toBeNull();
});

test('a save that is answered late does not take the selection back', async () => {
  const lab = await openTopics('topics');
  await lab.user.click(slackOps());
  fireEvent.change(screen.getByRole('textbox', { name: 'Channel' }), { target: { value: '#night' } });
  const answer = lab.holdAnswers('api.change');
  await lab.user.click(screen.getByRole('button', { name: 'Save handler' }));
  await lab.pass(200);
  await lab.user.click(screen.getByRole('button', { name: 'escalate' }));
  answer();
  await lab.pass(100);
  expect(screen.getByRole('region', { name: /^Handler / }).ariaLabel).toBe('Handler escalate');
});

/** Gives the members one task, which names a topic that has had neither an event nor a handler. */
async function withUnheardTask(lab: RenderedLab): Promise<void> {
  const script = "stream|from()|alert().topic('queues')";
  lab.host.options.api['GET /tasks'] = () => ({ tasks: [aTask('queue_long', { script })] });
  readAgain();
  await lab.pass(1_500);
}

const created = ({ host }: RenderedLab): unknown => host.asked.findLast(({ name }) => name === 'api.change')?.input;

test('a topic that a task names is listed before its first alert', async () => {
  const lab = await openTopics('topics');
  await withUnheardTask(lab);
  await lab.user.click(screen.getByRole('button', { name: 'queues' }));
  await lab.pass(200);
  expect(rowText('queues')).toMatch(/^queuesno events1 task/);
  expect(screen.getByRole('list', { name: 'Sources' }).textContent).toBe('queue_long');
  expect(screen.getByText('This topic has no handlers.')).toBeTruthy();
});

test('a new handler can be for a topic that nothing names yet, and that topic is then shown', async () => {
  const lab = await openTopics('topics');
  await lab.user.click(screen.getByRole('button', { name: 'New handler' }));
  await lab.user.selectOptions(screen.getByRole('combobox', { name: 'For the topic' }), 'Another name…');
  await lab.user.keyboard('{Control>}s{/Control}');
  expect(screen.getByRole('combobox', { description: /^Choose the topic/ })).toBeTruthy();
  // On the way, the text is the name of another topic.
  await lab.user.keyboard('hosts-eu{Control>}s{/Control}');
  await lab.pass(200);
  expect(created(lab)).toMatchObject({ method: 'POST', path: '/alerts/topics/hosts-eu/handlers' });
  expect(screen.getByRole('rowgroup', { name: 'hosts-eu' })).toBeTruthy();
  expect(screen.getByRole('region', { name: 'Handler handler-1' })).toBeTruthy();
});

/** Opens a new handler on members whose Slack is off, and types an address. `refusing` names members that reject it. */
async function typeSlackAddress(scene: string, refusing = new Set<string>()) {
  const lab = await renderLab(scene);
  const urls = new Map<string, string>();
  lab.host.options.api['GET /config'] = ({ member }) => ({
    sections: { slack: { elements: [{ options: { workspace: '', default: true, enabled: urls.has(member) } }] } },
  });
  lab.host.options.api['POST /config/slack/'] = ({ member, json }) => {
    if (refusing.has(member)) throw new FakeApiError(500, 'disk full');
    urls.set(member, json.set.url);
  };
  act(() => openNewHandler('cpu-alerts'));
  await lab.pass(500);
  fireEvent.change(screen.getByLabelText('url'), { target: { value: 'http://127.0.0.1:9/hook' } });
  const save = async (): Promise<void> => {
    fireEvent.click(screen.getByText('Save handler'));
    await lab.pass(200);
  };
  return { lab, urls, save };
}

test('one Save stores the address and then the handler; a member that fails is named, and can be retried', async () => {
  const refusing = new Set(['kapacitor-2']);
  const { lab, urls, save } = await typeSlackAddress('topics', refusing);
  await save();
  expect(screen.getByRole('alert').textContent).toContain('not saved on kapacitor-2: disk full');
  expect(created(lab)).toMatchObject({ path: '/config/slack/' });
  refusing.clear();
  await save();
  expect([...urls.values()]).toEqual(Array.from({ length: 3 }, () => 'http://127.0.0.1:9/hook'));
  expect(created(lab)).toMatchObject({ path: '/alerts/topics/cpu-alerts/handlers' });
});

test('an address that the members refuse has its error at its field', async () => {
  const { lab, save } = await typeSlackAddress('topics');
  lab.host.options.api['POST /config/slack/'] = () => {
    throw new FakeApiError(400, 'failed to override configuration slack/: failed validation: url must be a URL');
  };
  await save();

  expect(screen.getByLabelText('url').ariaInvalid).toBe('true');
  expect(screen.getByText('This must be a URL.')).toBeTruthy();
  expect(screen.queryByRole('alert')).toBeNull();
});

test('on a connection, Save opens the review, and going back from it saves nothing', async () => {
  const { lab, save } = await typeSlackAddress('topics-read-only');
  const { connection } = lab.host.cluster.state;
  lab.host.cluster.set({
    part: 'connection',
    value: { ...connection, settings: { ...connection.settings, isReadOnly: false } },
  });
  await lab.pass(100);
  await save();
  fireEvent.click(within(screen.getByRole('dialog', { name: 'Change slack' })).getByText('Back to the form'));
  await lab.pass(100);
  expect([created(lab), screen.getByLabelText('url').value]).toEqual([undefined, 'http://127.0.0.1:9/hook']);
});

test("a pager's test alert is followed by its OK, and a chat's is not", async () => {
  const lab = await openTopics('topics');
  const sent: string[] = [];
  lab.host.options.api['POST /cluster/handler-tests'] = ({ json }) => {
    sent.push(`${json.handler} ${json.level}`);
    return { error: null, 'duration-ms': 5 };
  };
  const send = async (handler: string): Promise<void> => {
    await lab.user.click(screen.getAllByLabelText(handler)[0]);
    await lab.user.click(screen.getByRole('button', { name: 'Send test alert' }));
    await lab.pass(100);
  };
  await send('slack-ops');

  await send('pagerduty');
  expect(sent).toEqual(['slack-ops CRITICAL', 'pagerduty CRITICAL', 'pagerduty OK']);
  expect(screen.getByRole('status', { name: 'Outcome of the test' }).textContent).toContain('Its OK was sent too');
});

test('in production, one confirmation covers a test page and its OK', async () => {
  const lab = await openTopics('topics');
  lab.host.cluster.set({ part: 'connection', value: remote({ isReadOnly: false }, 'all answer')(0).connection });
  await lab.pass(100);
  const sent: string[] = [];
  lab.host.options.api['POST /cluster/handler-tests'] = ({ json }) => {
    sent.push(json.level);
    return { error: null, 'duration-ms': 5 };
  };
  await lab.user.click(screen.getAllByLabelText('pagerduty')[0]);
  await lab.user.click(screen.getByRole('button', { name: 'Send test alert' }));
  await lab.pass(100);

  const dialog = within(screen.getByRole('alertdialog'));
  await lab.user.type(dialog.getByRole('textbox'), 'prod-eu');
  await lab.user.click(dialog.getByRole('button', { name: 'Send the change' }));
  await lab.pass(100);
  expect([sent, screen.queryByRole('alertdialog')]).toEqual([['CRITICAL', 'OK'], null]);
});

test('a lost connection keeps the handlers that it has read, and says how old they are', async () => {
  const { host, pass, user } = await openTopics('topics');
  host.cluster.set({ part: 'connection', value: remote({}, 'all answer')(0).connection });
  await user.click(screen.getByRole('link', { name: /^Topology/ }));
  for (const member of host.cluster.state.members)
    host.cluster.set({ part: 'member', value: { ...member, process: 'unreachable' } });
  await pass(20_000);

  await user.click(screen.getByRole('link', { name: /^Topics/ }));
  await pass(500);
  expect(slackOps()).toBeTruthy();
  expect(screen.getByText(/^read \d+ s ago/)).toBeTruthy();
});

test('the topics are unknown while nothing answers', async () => {
  const { host, pass } = await renderLab('remote-well', { screen: 'settings' });
  host.bridge.request = async () => ({ ok: false, error: { code: 'unreachable', message: 'no route', details: null } });
  host.cluster.set({ part: 'topics', value: [] });
  for (const member of host.cluster.state.members)
    host.cluster.set({ part: 'member', value: { ...member, process: 'unreachable' } });
  act(() => session.setState({ screen: 'topics' }));
  await pass(1_000);

  expect(screen.getByText('The topics are unknown')).toBeTruthy();
  expect(screen.queryByText('No topics yet')).toBeNull();
});
