import { act, screen, within } from '@testing-library/react';
import { describe, expect, test, vi } from 'vitest';
import { openAlert } from '../../../shared/app/session.ts';
import { renderLab } from '../../../testing/render-lab.tsx';
import { freshFilter } from './history-filter.ts';
// This view is lazy-loaded. Importing it here makes it open immediately.
import './history-view.tsx';
import { setHistoryFilter } from './open-history.ts';

async function open(scene: string, filter = freshFilter) {
  const lab = await renderLab(scene, { screen: 'alerts', views: { alerts: 'history' } });
  act(() => setHistoryFilter(filter));
  await lab.pass(600);
  return lab;
}

const list = () => screen.getByRole('grid', { name: 'History' });
const rows = () => within(list()).getAllByRole('row').slice(1);
const row = (name: RegExp) => within(list()).getByRole('row', { name });
const options = () => rows().map(({ children }) => /^\S+ \S+/.exec(children[1].textContent)?.[0]);
const table = () =>
  within(screen.getByRole('table', { name: 'What each member did' }))
    .getAllByRole('row')
    .slice(1)
    .map((row) =>
      within(row)
        .getAllByRole('cell')
        .map((cell) => cell.textContent),
    );

describe('given ten events within a quarter of an hour', () => {
  test('another screen can open a trace, even if the filter hides its entry', async () => {
    const { host } = await open('topology', { ...freshFilter, text: 'nothing' });
    act(() => openAlert(host.cluster.state.alerts[1].key));
    expect(screen.getByText('No matching entries')).toBeTruthy();
    expect(screen.getByRole('status', { name: 'What happened to this alert' }).textContent).toMatch(/by kapacitor-3/);
  });

  test('an entry has its trace; its sentence, picture and table agree', async () => {
    const { user } = await open('topology');
    await user.click(rows()[0]);
    expect(options()[0]).toBe('OK cpu_high:web-03');
    expect(screen.getByRole('status', { name: 'What happened to this alert' }).textContent).toBe(
      'Delivered once, by kapacitor-2, 38 ms after the event.',
    );
    expect(screen.getByRole('img', { name: 'Life of the alert cpu_high:web-03' })).toBeTruthy();
    expect(table()).toEqual([
      ['12 ms', 'kapacitor-1', '–', 'Published the event', 'published'],
      ['14 ms', 'kapacitor-3', '2nd owner', 'Published the event and began a 2 s wait', 'held'],
      ['14 ms', 'kapacitor-2', '1st owner', 'Received the event', 'held'],
      ['15 ms', 'kapacitor-2', '1st owner', 'Handled the event', 'handled'],
      ['38 ms', 'kapacitor-2', '1st owner', 'Finished handler pager: POST /t/cpu-alerts, 200 in 21 ms', 'delivered'],
      ['40 ms', 'kapacitor-3', '2nd owner', 'Learned that the event had been handled by kapacitor-2', 'notified'],
      ['41 ms', 'kapacitor-3', '2nd owner', 'Dropped its copy as a duplicate', 'dropped'],
    ]);
  });

  test('the trace comes before the chart', async () => {
    const { user, pass } = await open('topology');
    await user.click(row(/CRITICAL ?cpu_high:web-03/));
    await pass(600);

    const parts = screen.getAllByRole('region', { name: /^(Trace|Its values)$/ });
    expect(parts.map(({ ariaLabel }) => ariaLabel)).toEqual(['Trace', 'Its values']);
  });

  test('names the silent owner of an event that another owner took over', async () => {
    const { user } = await open('topology');
    await user.click(row(/CRITICAL ?cpu_high:web-03/));
    expect(screen.getByRole('status', { name: 'What happened to this alert' }).textContent).toBe(
      'Delivered once, by kapacitor-3, 2.03 s after the event. The first owner, kapacitor-2, did not respond.',
    );
    expect(table().map((row) => row.at(-1))).toEqual(['held', 'same event', 'silent', 'took over', 'delivered']);
  });

  test('shows one delivery per member for inline handlers', async () => {
    const { user } = await open('topology');
    const option = row(/CRITICAL ?cpu_inline:web-05/);
    expect(option.textContent).toContain('delivered 3 times');
    await user.click(option);
    expect(screen.getByRole('status', { name: 'What happened to this alert' }).textContent).toMatch(
      /^Delivered three times, by kapacitor-1, kapacitor-2 and kapacitor-3\./,
    );
  });

  test('arrow keys move through the list', async () => {
    const { user } = await open('topology', { ...freshFilter, isSeen: true });
    act(() => list().focus());
    await user.keyboard('{ArrowDown}{ArrowDown}');
    expect(within(list()).getByRole('row', { selected: true }).textContent).toContain('took over');
    await user.keyboard('{End}');
    expect(within(list()).getByRole('row', { selected: true }).textContent).toContain('web-06');
  });

  test('what the window saw can be filtered by level, text and member', async () => {
    const { user } = await open('topology', { ...freshFilter, isSeen: true, level: 'CRITICAL' });
    expect(options()).toEqual(['CRITICAL cpu_high:web-03', 'CRITICAL cpu_inline:web-05']);
    const search = screen.getByLabelText('Search ID or tag=value');
    await user.type(search, 'inline');
    expect(options()).toEqual(['CRITICAL cpu_inline:web-05']);
    await user.clear(search);
    await user.type(search, 'kapacitor-3');
    expect(options()).toHaveLength(2);
    await user.type(search, '0');
    expect(screen.getByText('No matching entries')).toBeTruthy();
    await user.click(screen.getByRole('button', { name: 'Clear filters' }));
    expect(options()).toHaveLength(10);
  });

  test('Copy as text copies the sentence and the table', async () => {
    const { user, pass } = await open('topology');
    const written = vi.fn<(text: string) => Promise<void>>(async () => undefined);
    vi.stubGlobal('navigator', { userAgent: '', clipboard: { writeText: written } });
    await user.click(rows()[0]);
    await user.click(screen.getByRole('button', { name: 'Copy as text' }));
    await pass(50);
    const text = written.mock.calls[0]?.[0] ?? '';
    expect(text.split('\n').slice(0, 5)).toEqual([
      expect.stringMatching(/^OK cpu_high:web-03, topic cpu-alerts, \d\d:\d\d:\d\d\.000$/),
      'Delivered once, by kapacitor-2, 38 ms after the event.',
      '1 delivery: /t/cpu-alerts by kapacitor-2 +38 ms',
      '',
      'After  Member       Role       Action                                                    Outcome',
    ]);
  });
});

test('an unfinished event names the member that holds it, and then becomes a delivery', async () => {
  const { pass, host } = await renderLab('failover');
  act(() => openAlert(host.cluster.state.alerts[0].key));
  await pass(50);
  expect(screen.getByRole('status', { name: 'What happened to this alert' }).textContent).toBe(
    'Not delivered yet: kapacitor-3 is waiting for its turn. The first owner, kapacitor-2, did not respond: you crashed it two seconds earlier.',
  );
  await pass(1_500);
  expect(screen.getByRole('status', { name: 'What happened to this alert' }).textContent).toMatch(
    /^Delivered once, by kapacitor-3, 2\.0\d s after the event\./,
  );
});

test('an empty list offers a way to raise an alert', async () => {
  const { user, pass } = await open('empty');
  expect(screen.getByText('The history is empty')).toBeTruthy();
  await user.click(screen.getByRole('button', { name: 'Raise an alert for web-03' }));
  await pass(4_000);
  expect(options()).toEqual(['CRITICAL cpu_high:web-03']);
});

test('the moment of an alert shows that alert, not the time before it', async () => {
  const { user, pass } = await open('empty');
  await user.click(screen.getByRole('button', { name: 'Raise an alert for web-03' }));
  await pass(4_000);
  await user.click(rows()[0]);
  await user.click(screen.getByRole('button', { name: 'Show this moment' }));
  expect(screen.getByRole('main', { name: 'Topology, past' })).toBeTruthy();
  expect(screen.getByRole('status', { name: 'What was happening' }).textContent).toContain(
    'CRITICAL cpu_high:web-03 was delivered once, by kapacitor-2',
  );
});

test('sends a test alert from the selected member', async () => {
  const { user, pass, host } = await open('topology');
  await user.click(screen.getByRole('button', { name: 'Send test alert' }));
  await user.click(screen.getByRole('menuitem', { name: 'From kapacitor-3' }));
  await pass(300);
  expect(host.asked).toContainEqual({ name: 'alerts.test', input: { topic: 'cpu-alerts', member: 'kapacitor-3' } });
  expect(options()[0]).toBe('INFO test:cpu-alerts');
});
