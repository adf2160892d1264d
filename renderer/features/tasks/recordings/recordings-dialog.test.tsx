import { EditorView } from '@codemirror/view';
import { act, fireEvent, screen, within } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { readAgain } from '../../../shared/api/read-again.ts';
import { renderLab, type RenderedLab } from '../../../testing/render-lab.tsx';
import { useDataChoice } from '../view/data-choice.ts';

// This screen is lazy-loaded. Importing it here makes it open immediately.
import '../tasks-screen.tsx';

afterEach(() => useDataChoice.setState(useDataChoice.getInitialState(), true));

async function recordings(scene = 'topology'): Promise<RenderedLab> {
  const lab = await renderLab(scene, { screen: 'tasks', task: 'cpu_high' });
  await lab.pass(300);
  fireEvent.keyDown(screen.getByLabelText(/^Data: /), { key: 'Enter' });
  fireEvent.click(screen.getByRole('menuitem', { name: 'Recordings' }));
  await lab.pass(600);
  return lab;
}

test('replays the chosen recording into a task and lists its alerts', async () => {
  const lab = await recordings();
  const list = within(screen.getByRole('listbox', { name: 'Recordings' }));
  expect(list.getAllByRole('option').map((row) => row.querySelector('.sr-only')?.textContent)).toEqual([
    'web-03 runs hot, stream, 2 min 29 s',
    'Failover for the talk, stream, 5 min',
    'Disk of db-01, query, 7 days',
  ]);
  for (const day of ['Today', 'Yesterday', '23 Nov']) expect(list.getByText(day)).toBeTruthy();

  fireEvent.click(screen.getByText('Use this recording'));
  await lab.pass(600);
  expect(screen.getByLabelText('What it sees').textContent).toContain('It would have raised 5 events');

  fireEvent.change(screen.getByLabelText('warn'), { target: { value: '16' } });
  await lab.pass(600);
  expect(screen.getByLabelText('What it sees').textContent).toMatch(
    /^With this change, web-02 would not have been warning/,
  );
  fireEvent.click(screen.getByText('Discard'));
});

test('deletes old recordings together once they take much space', async () => {
  const lab = await recordings('recordings-full');
  await lab.user.click(screen.getByRole('button', { name: 'Delete old recordings' }));
  const dialog = screen.getByRole('dialog', { name: 'Delete 2 recordings?' });
  expect(within(dialog).getAllByRole('listitem')).toHaveLength(2);
  await lab.user.click(within(dialog).getByRole('button', { name: 'Delete 2 recordings' }));
  await lab.pass(2_000);
  const left = within(screen.getByRole('listbox', { name: 'Recordings' })).getAllByRole('option');
  expect(left.map((row) => row.textContent)).toEqual([expect.stringContaining('web-03 runs hot')]);
  expect(screen.queryByRole('button', { name: 'Delete old recordings' })).toBeNull();
});

test('says if a recording was made for another type of task', async () => {
  const lab = await recordings();
  await lab.user.click(screen.getByRole('option', { name: /^Disk of db-01/ }));
  await lab.pass(600);
  expect(screen.getByText('It was made for a batch task, and this is a stream task.')).toBeTruthy();
});

test('says that only a part of a long recording is replayed, and asks before deleting it', async () => {
  const lab = await recordings();
  await lab.user.click(screen.getByRole('option', { name: /^Failover for the talk/ }));
  await lab.pass(600);
  expect(screen.getByText(/^Only the first 100.000 points/)).toBeTruthy();
  await lab.user.click(screen.getByRole('button', { name: 'Delete Failover for the talk' }));
  await lab.pass(100);
  expect(screen.getByRole('dialog', { name: 'Delete 1 recording?' }).textContent).not.toContain('a week old');
  expect(screen.getAllByRole('dialog', { hidden: true })).toHaveLength(1);
  expect(lab.host.cluster.state.commands.map(({ line }) => line).join()).not.toContain('delete recordings');
});

test('the Record dialog says what is missing, and its empty fields look empty', async () => {
  const lab = await recordings();
  await lab.user.click(screen.getByText('Record a query'));
  await lab.pass(100);
  expect(screen.getByText('To record, enter a name and a query.')).toBeTruthy();
  const name = screen.getByLabelText<HTMLInputElement>('Name');
  expect(name.placeholder).toBe('');
  await lab.user.type(name, 'night');
  expect(screen.getByText('To record, enter a query.')).toBeTruthy();
  const query = screen.getByLabelText('Query');
  act(() => EditorView.findFromDOM(query)?.dispatch({ changes: { from: 0, insert: 'SELECT selected FROM cpu' } }));
  expect([...query.querySelectorAll('.cm-line span')].map(({ textContent }) => textContent)).toEqual([
    'SELECT',
    'FROM',
  ]);
  expect(screen.getByText('Record').getAttribute('aria-disabled')).toBeNull();
  act(() => query.focus());
  // Tab must leave the editor. `fireEvent` would return false if the editor had captured the key to indent the line.
  expect(fireEvent.keyDown(query, { key: 'Tab', keyCode: 9 })).toBe(true);
});

test('the form for a recording takes the place of the list, which comes back', async () => {
  const lab = await recordings();
  const titles = () =>
    screen.getAllByRole('dialog', { hidden: true }).map((box) => box.querySelector('h2').textContent);

  await lab.user.click(screen.getByText('Record the stream'));
  await lab.pass(100);
  expect(titles()).toEqual(['Record data']);

  await lab.user.click(screen.getByText('Cancel'));
  await lab.pass(100);
  expect(titles()).toEqual(['Recordings']);

  await lab.user.click(screen.getByText('Close'));
  await lab.pass(100);
  expect(document.activeElement).toBe(screen.getByLabelText(/^Data: /));
});

test('without recordings, it offers only the ways to make one', async () => {
  const lab = await recordings();
  lab.host.options.api['GET /recordings'] = () => ({ recordings: [] });
  act(() => readAgain());
  await lab.pass(1_000);

  const buttons = within(screen.getByRole('dialog')).getAllByRole('button');
  expect(buttons.map(({ textContent }) => textContent).filter(Boolean)).toEqual([
    'Use the last 5 minutes',
    'Record the stream',
    'Record a query',
  ]);
});
