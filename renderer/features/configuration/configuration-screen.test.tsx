import { EditorView } from '@codemirror/view';
import { act, fireEvent, screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
// The app lazy-loads this screen. Importing it here makes it open immediately.
import './configuration-screen.tsx';
import { present } from '../../../member/base/errors/assert.ts';
import { offeredCommands, renderLab, type RenderedLab } from '../../testing/render-lab.tsx';

async function configuration(): Promise<RenderedLab> {
  const lab = await renderLab('topology', { screen: 'configuration' });
  await lab.pass(200);
  return lab;
}

const editor = (): EditorView =>
  present(EditorView.findFromDOM(screen.getByRole('textbox', { name: /^kapacitor.conf of/ })), 'no editor');

async function write(lab: RenderedLab, before: string, now: string): Promise<void> {
  const from = editor().state.doc.toString().indexOf(before);
  const changes = { from, to: from + before.length, insert: now };
  act(() => editor().dispatch({ changes, selection: { anchor: from } }));
  await lab.pass(300);
}

const inspector = () => screen.getByRole('complementary', { name: 'Inspector' });
const apply = () => screen.getByRole('button', { name: 'Save and restart kapacitor-1' });
const commands = ({ host }: RenderedLab): readonly string[] => host.cluster.state.commands.map(({ line }) => line);
const saves = (lab: RenderedLab): number =>
  commands(lab).filter((line) => line.startsWith('kapacitor-lab config')).length;

test('explains the option at the cursor: meaning, value, source, other members and price', async () => {
  const lab = await configuration();
  await write(lab, 'level = "INFO"', 'level = "INFO"');
  expect(inspector().textContent).toMatch(/^\[logging\]levelThe lowest level/);
  expect(inspector().textContent).toContain('Running"INFO" from the file');
  expect(inspector().textContent).toContain('Otherskapacitor-3 says "DEBUG"');
  expect(inspector().textContent).toContain('Details are missing when you look for a cause.');
});

test("shows the member's own message at a wrong value, offers the right one, and then applies it", async () => {
  const lab = await configuration();
  await write(lab, '"2s"', '"5"');
  expect(screen.getByRole('alert').textContent).toContain(
    '[alert] delay-per-member = "5": must be a duration such as "10s" or "1m30s". kapacitor-1 is still running',
  );
  expect(apply().getAttribute('aria-disabled')).toBe('true');
  await lab.user.click(screen.getByRole('button', { name: 'Use "5s"' }));
  await lab.pass(300);
  expect(screen.queryByRole('alert')).toBeNull();
  expect(screen.getByRole('region', { name: 'Your changes to this file' }).textContent).toContain('"5s"');
  await lab.user.click(apply());
  await lab.pass(300);
  expect(commands(lab).at(-1)).toBe('kapacitor-lab config kapacitor-1 alert.delay-per-member=5s');
  expect(screen.queryByRole('region', { name: 'Your changes to this file' })).toBeNull();
});

test('applying to all members makes the same change in each file, and keeps what differs there', async () => {
  const lab = await configuration();
  await write(lab, 'redundancy = 2', 'redundancy = 3');
  await lab.user.click(screen.getByRole('button', { name: 'Save on all three' }));
  await lab.pass(300);
  expect(commands(lab).slice(-3)).toEqual(
    [1, 2, 3].map((number) => `kapacitor-lab config kapacitor-${number} alert.redundancy=3`),
  );
});

test.each([
  ['redundancy = 2', 'redundancy = 1', 3],
  ['level = "INFO"', 'level = "ERROR"', 1],
])('after a change from %s to %s, the main action saves on %i', async (before, now, members) => {
  const lab = await configuration();
  await write(lab, before, now);
  fireEvent.keyDown(editor().contentDOM, { key: 's', ctrlKey: true });
  await lab.pass(300);
  expect(saves(lab)).toBe(members);
});

test('the next member restarts only when the previous one is ready, and the user can stop there', async () => {
  const lab = await configuration();
  const setReady = (index: number, isReady: boolean): void => {
    const member = lab.feed.live.getState().host.members[index];
    lab.host.cluster.set({ part: 'member', value: { ...member, report: { ...member.report, isReady } } });
  };
  const restarted = async () => (await lab.pass(100), saves(lab));
  await write(lab, 'redundancy = 2', 'redundancy = 3');
  setReady(0, false);
  setReady(1, false);
  await lab.pass(50);
  fireEvent.click(screen.getByText('Save on all three'));
  expect(await restarted()).toBe(1);
  setReady(0, true);
  expect(await restarted()).toBe(2);
  fireEvent.click(screen.getByText('Stop here'));
  expect(await restarted()).toBe(2);
  expect(screen.getByText('Saved only on kapacitor-1 and kapacitor-2.')).toBeTruthy();
});

test('a change that was made through the API is shown at its key and can be taken back', async () => {
  const lab = await configuration();
  expect(editor().dom.textContent).toContain('changed to 2525');
  await lab.user.click(within(inspector()).getByRole('button', { name: 'Reset smtp.port' }));
  expect(commands(lab).at(-1)).toBe(
    `curl -X POST http://127.0.0.1:19092/kapacitor/v1/config/smtp/ -d '{"delete":["port"]}'`,
  );
});

test('shows secrets as dots in the editor and in the changes, and writes their real values', async () => {
  const lab = await configuration();
  expect(editor().dom.textContent).not.toMatch(/the-key-of-this-lab|hunter2/);
  await write(lab, 'username = "lab"', 'username = "ops"');
  const changes = screen.getByRole('region', { name: 'Your changes to this file' });
  expect(changes.textContent).toContain('password = "••••••••"');
  await lab.user.click(within(changes).getByRole('button', { name: 'Show secret' }));
  expect(changes.textContent).toContain('password = "hunter2"');

  act(() => editor().dispatch({ selection: { anchor: editor().state.doc.toString().indexOf('password') } }));
  const toggle = within(inspector()).getByRole('button', { name: 'Show or hide in editor' });
  await lab.user.click(toggle);
  expect(editor().dom.textContent).toContain('password = "hunter2"');
  act(() => editor().dispatch({ selection: { anchor: 0 } }));
  expect(editor().dom.textContent).not.toContain('hunter2');

  await lab.user.click(apply());
  await lab.pass(300);
  const answer = await lab.host.bridge.request('config.read', { name: 'kapacitor-1' });
  expect(answer.ok ? answer.value.file : '').toContain('username = "ops"\n  password = "hunter2"');
});

test('says that a stopped member takes the new file when it starts', async () => {
  const lab = await configuration();
  await lab.host.bridge.request('member.stop', { name: 'kapacitor-1' });
  await lab.pass(1_000);
  await write(lab, 'redundancy = 2', 'redundancy = 3');
  await lab.user.click(screen.getByRole('button', { name: 'Save on kapacitor-1' }));
  await lab.pass(300);
  expect(screen.getByText('kapacitor-1 will start with the new settings.')).toBeTruthy();
});

test("marks an invalid line and its member's tab, also while another member is shown", async () => {
  const lab = await configuration();
  await write(lab, '"2s"', '"5"');
  expect(document.querySelector('.cm-line-wrong .cm-line-note-bad')?.textContent).toBe('invalid');
  await lab.user.click(screen.getByRole('tab', { name: 'kapacitor-2' }));
  await lab.pass(300);
  await lab.user.click(screen.getByRole('tab', { name: 'kapacitor-1 has an error' }));
  await lab.user.click(screen.getByRole('button', { name: 'Discard' }));
  expect(screen.getByRole('tab', { name: 'kapacitor-1' })).toBeTruthy();
});

test('shows how long an alert waits with the running, the edited and the default delay', async () => {
  const lab = await configuration();
  await write(lab, '"2s"', '"500ms"');
  const bars = within(screen.getByRole('list', { name: 'Time until the second owner delivers' }));
  expect(bars.getAllByRole('listitem').map((bar) => bar.textContent)).toEqual([
    '"2s"2 s',
    '"500ms"500 ms',
    '"10s"5.9 s',
  ]);
  await lab.user.click(screen.getByRole('button', { name: 'Discard' }));
});

test('offers no command for a wrong value, or for an option that the lab manages', async () => {
  const lab = await configuration();
  await write(lab, '"2s"', '"5s"');
  expect(offeredCommands()).toContain('kapacitor-lab config kapacitor-1 alert.delay-per-member=5s');
  await write(lab, '"5s"', '"5"');
  expect(offeredCommands()).not.toContain('kapacitor-lab config');
  await write(lab, 'hostname', 'hostname');
  expect(inspector().textContent).toContain('Managed by the lab.');
  expect(offeredCommands()).not.toContain('kapacitor-lab config');
});

test('shows the position of the cursor in the status bar', async () => {
  await configuration();
  act(() => editor().dispatch({ selection: { anchor: 2 } }));
  expect(screen.getByLabelText('Status').textContent).toContain('Line 1, column 3TOML');
});

test('the switch Share tasks sets the option on every member, and takes it away again', async () => {
  const lab = await configuration();
  // Drafts outlive a test, and the switch is hidden while the file is being edited.
  for (const discard of screen.queryAllByText('Discard')) fireEvent.click(discard);
  const toggled = async () => {
    fireEvent.click(screen.getByLabelText('Share tasks'));
    await lab.pass(300);
    const isInFile = editor().state.doc.toString().includes('share-tasks = true');
    const restarts = saves(lab);
    return [screen.getByLabelText('Share tasks').getAttribute('aria-checked'), isInFile, restarts];
  };
  expect(await toggled()).toEqual(['true', true, 3]);
  expect(await toggled()).toEqual(['false', false, 6]);
});

test('a mistyped key is marked at its line, and is saved only after a question', async () => {
  const lab = await configuration();
  await write(lab, 'redundancy = 2', 'redundancy = 2\ndelay-per-membr = "1s"');
  expect(editor().dom.textContent).toContain('unknown key "alert.delay-per-membr"');

  fireEvent.click(apply());
  await lab.pass(300);
  expect(screen.getByRole('alertdialog').textContent).toMatch(/Line \d+: unknown key "alert.delay-per-membr"/);
  expect(saves(lab)).toBe(0);

  fireEvent.click(screen.getByText('Save anyway'));
  await lab.pass(300);
  expect(saves(lab)).toBe(1);
});
