import { EditorView } from '@codemirror/view';
import { act, fireEvent, renderHook, screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
// This screen is lazy-loaded. Importing it here makes it open immediately.
import './recordings-screen.tsx';
import { useDraft } from '../../shared/app/drafts.ts';
import { renderLab, type RenderedLab } from '../../testing/render-lab.tsx';

/** Edits cpu_high, and returns a function that discards the draft. */
async function edit(lab: RenderedLab, change: (script: string) => string): Promise<() => void> {
  const answer = await lab.host.bridge.request('api.read', { member: 'kapacitor-1', path: '/tasks' });
  const { tasks } = JSON.parse(answer.ok ? answer.value.body : '') as { tasks: { id: string; script: string }[] };
  const saved = tasks.find(({ id }) => id === 'cpu_high')?.script ?? '';
  const draft = renderHook(() => useDraft('cpu_high', saved)).result.current;
  act(() => draft.edit(change(saved)));
  await lab.pass(1_000);
  return () => act(() => draft.edit(null));
}

async function recordings(): Promise<RenderedLab> {
  const lab = await renderLab('topology', { screen: 'tasks', views: { tasks: 'recordings' } });
  await lab.pass(600);
  return lab;
}

const rows = (table: string): readonly string[] =>
  within(screen.getByRole('table', { name: table }))
    .getAllByRole('row')
    .slice(1)
    .map((row) => [...row.children].map(({ textContent }) => textContent).join(' | '));

test('replays the chosen recording into a task and lists its alerts', async () => {
  await recordings();
  const list = within(screen.getByRole('listbox', { name: 'Recordings' }));
  expect(list.getAllByRole('option').map((row) => row.querySelector('.sr-only')?.textContent)).toEqual([
    'web-03 runs hot, stream, 2 min 29 s',
    'Failover for the talk, stream, 5 min',
    'Disk of db-01, query, 7 days',
  ]);
  for (const day of ['Today', 'Yesterday', '23 Nov']) expect(list.getByText(day)).toBeTruthy();
  expect(screen.getByRole('status', { name: 'Outcome' }).textContent).toBe(
    'cpu_high raises 5 events for web-03 and web-02.',
  );
  expect(rows('Alerts').map((row) => row.split(' | ').slice(0, 2))).toEqual([
    ['+0:40', 'WARNINGcpu_high:web-03'],
    ['+0:45', 'CRITICALcpu_high:web-03'],
    ['+1:10', 'WARNINGcpu_high:web-02'],
    ['+1:25', 'OKcpu_high:web-02'],
    ['+1:45', 'OKcpu_high:web-03'],
  ]);
});

test('compares the alerts of the saved script with those of the draft', async () => {
  const lab = await recordings();
  const discard = await edit(lab, (saved) =>
    saved.replace('var warn = 20.0', 'var warn = 16.0').replace('.period(10s)', '.period(5s)'),
  );
  expect(rows('Alerts compared')).toEqual([
    'moved | WARNINGcpu_high:web-03 | +0:40 | +0:35 | 5 s earlier',
    'moved | CRITICALcpu_high:web-03 | +0:45 | +0:40 | 5 s earlier',
    '− lost | WARNINGcpu_high:web-02 | +1:10 | – | idle was 17',
    '− lost | OKcpu_high:web-02 | +1:25 | – | no alert to end',
    'the same | OKcpu_high:web-03 | +1:45 | +1:45 | ',
  ]);
  expect(screen.getByRole('status', { name: 'Outcome' }).textContent).toBe(
    'The edited script sees web-03 5 s earlier and no longer alerts about web-02.',
  );
  expect(screen.getAllByText('lost', { selector: 'svg text' })).not.toHaveLength(0);
  discard();
});

test('the chart names the series whose alerts have changed', async () => {
  const discard = await edit(await recordings(), (saved) => saved.replace('var warn = 20.0', 'var warn = 16.0'));
  expect(screen.getByText(/^web-\d+$/, { selector: 'svg text' }).textContent).toBe('web-02');
  discard();
});

test('Left and Right go from difference to difference', async () => {
  const lab = await recordings();
  const discard = await edit(lab, (saved) => saved.replace('var warn = 20.0', 'var warn = 16.0'));
  const view = screen.getByRole('region', { name: 'web-03 runs hot' });
  act(() => view.focus());
  await lab.user.keyboard('{ArrowRight}{ArrowRight}');
  const chosen = within(screen.getByRole('table', { name: 'Alerts compared' })).getByRole('row', { selected: true });
  expect(chosen.textContent).toContain('OKcpu_high:web-02');
  discard();
});

test('deletes old recordings together once they take much space', async () => {
  const lab = await renderLab('recordings-full', { screen: 'tasks', views: { tasks: 'recordings' } });
  await lab.pass(600);
  await lab.user.click(screen.getByRole('button', { name: 'Delete old recordings' }));
  const dialog = screen.getByRole('dialog', { name: 'Delete 2 recordings?' });
  expect(within(dialog).getAllByRole('listitem')).toHaveLength(2);
  await lab.user.click(within(dialog).getByRole('button', { name: 'Delete 2 recordings' }));
  await lab.pass(2_000);
  const left = within(screen.getByRole('listbox', { name: 'Recordings' })).getAllByRole('option');
  expect(left.map((row) => row.textContent)).toEqual([expect.stringContaining('web-03 runs hot')]);
  expect(screen.queryByRole('button', { name: 'Delete old recordings' })).toBeNull();
});

test('says which tasks a recording needs, if the member has none', async () => {
  const lab = await recordings();
  await lab.user.click(screen.getByRole('option', { name: /^Disk of db-01/ }));
  await lab.pass(600);
  expect(screen.getByText('kapacitor-3 has no batch tasks')).toBeTruthy();
});

test('says that nobody is notified if a script fires without a topic or handler', async () => {
  const lab = await recordings();
  const discard = await edit(lab, (saved) => saved.replace(".topic('cpu-alerts')", ''));
  expect(screen.getByRole('status', { name: 'Problem' }).textContent).toBe(
    'Edited: Nobody would be notified. alert4 fires 5 times, but has neither a topic nor a handler.',
  );
  discard();
});

test('says that only a part of a long recording is replayed, and asks before deleting it', async () => {
  const lab = await recordings();
  await lab.user.click(screen.getByRole('option', { name: /^Failover for the talk/ }));
  await lab.pass(600);
  expect(screen.getByText(/^Only the first 100.000 points/)).toBeTruthy();
  await lab.user.click(screen.getByRole('button', { name: 'Delete Failover for the talk' }));
  await lab.pass(100);
  expect(screen.getByRole('dialog', { name: 'Delete 1 recording?' })).toBeTruthy();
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
