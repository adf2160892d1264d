import { act, screen, within } from '@testing-library/react';
import { describe, expect, test, vi } from 'vitest';
import { renderLab } from '../../../testing/render-lab.tsx';

const list = () => screen.getByRole('listbox', { name: 'Alert events' });
const options = () =>
  within(list())
    .getAllByRole('option')
    .map((option) => option.querySelector('.sr-only')?.textContent?.replace(/, .*/, ''));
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
  test('the header counts deliveries, duplicates and losses', async () => {
    await renderLab('topology', { screen: 'alerts', views: { alerts: 'traces' } });
    const banner = screen.getByRole('heading', { name: 'Alerts' }).parentElement;
    for (const fact of [
      'Traces 10',
      '9 delivered once',
      '1 of them after a takeover',
      '1 inline',
      '0 duplicates',
      '0 lost',
    ])
      expect(banner?.textContent).toContain(fact);
  });

  test('selects the newest event; its sentence, picture and table agree', async () => {
    await renderLab('topology', { screen: 'alerts', views: { alerts: 'traces' } });
    expect(options()[0]).toBe('OK cpu_high:web-03');
    expect(screen.getByRole('status', { name: 'What happened to this alert' }).textContent).toBe(
      'Delivered once, by kapacitor-2, 38 ms after the event. ',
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

  test('names the silent owner of an event that another owner took over', async () => {
    const { user } = await renderLab('topology', { screen: 'alerts', views: { alerts: 'traces' } });
    await user.click(within(list()).getByRole('option', { name: /^CRITICAL cpu_high:web-03/ }));
    expect(screen.getByRole('status', { name: 'What happened to this alert' }).textContent).toBe(
      'Delivered once, by kapacitor-3, 2.03 s after the event. The first owner, kapacitor-2, did not respond.',
    );
    expect(table().map((row) => row.at(-1))).toEqual(['held', 'same event', 'silent', 'took over', 'delivered']);
  });

  test('shows one delivery per member for inline handlers', async () => {
    const { user } = await renderLab('topology', { screen: 'alerts', views: { alerts: 'traces' } });
    const option = within(list()).getByRole('option', { name: /^CRITICAL cpu_inline:web-05/ });
    expect(option.textContent).toContain('delivered 3 times');
    await user.click(option);
    expect(screen.getByRole('status', { name: 'What happened to this alert' }).textContent).toMatch(
      /^Delivered three times, by kapacitor-1, kapacitor-2 and kapacitor-3\./,
    );
  });

  test('arrow keys move through the list', async () => {
    const { user } = await renderLab('topology', { screen: 'alerts', views: { alerts: 'traces' } });
    act(() => list().focus());
    await user.keyboard('{ArrowDown}');
    expect(within(list()).getByRole('option', { selected: true }).textContent).toContain('took over');
    await user.keyboard('{End}');
    expect(within(list()).getByRole('option', { selected: true }).textContent).toContain('web-06');
  });

  test('filters by severity, topic and text; an empty result says so and offers to clear the filter', async () => {
    const { user } = await renderLab('topology', { screen: 'alerts', views: { alerts: 'traces' } });
    await user.click(screen.getByRole('radio', { name: 'CRITICAL' }));
    expect(options()).toEqual(['CRITICAL cpu_high:web-03', 'CRITICAL cpu_inline:web-05']);
    await user.type(screen.getByRole('searchbox', { name: 'Filter by ID or member' }), 'no such thing');
    expect(screen.getByText('No matching events')).toBeTruthy();
    await user.click(screen.getByRole('button', { name: 'Clear filter' }));
    expect(options()).toHaveLength(10);
  });

  test('Copy as text copies the sentence and the table', async () => {
    const { user, pass } = await renderLab('topology', { screen: 'alerts', views: { alerts: 'traces' } });
    const written = vi.fn<(text: string) => Promise<void>>(async () => undefined);
    vi.stubGlobal('navigator', { userAgent: '', clipboard: { writeText: written } });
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
  const { pass } = await renderLab('failover', { screen: 'alerts', views: { alerts: 'traces' } });
  expect(screen.getByRole('status', { name: 'What happened to this alert' }).textContent).toBe(
    'Not delivered yet. The first owner, kapacitor-2, did not respond: you crashed it two seconds earlier.',
  );
  await pass(1_500);
  expect(screen.getByRole('status', { name: 'What happened to this alert' }).textContent).toMatch(
    /^Delivered once, by kapacitor-3, 2\.0\d s after the event\./,
  );
});

test('an empty list offers a way to raise an alert', async () => {
  const { user, pass } = await renderLab('empty', { screen: 'alerts', views: { alerts: 'traces' } });
  expect(screen.getByText('No alerts yet')).toBeTruthy();
  await user.click(screen.getByRole('button', { name: 'Make web-03 run hot' }));
  await pass(2_000);
  expect(options()).toEqual(['CRITICAL cpu_high:web-03']);
});

test('the moment of an alert shows that alert, not the time before it', async () => {
  const { user, pass } = await renderLab('empty', { screen: 'alerts', views: { alerts: 'traces' } });
  await user.click(screen.getByRole('button', { name: 'Make web-03 run hot' }));
  await pass(2_000);
  await user.click(screen.getByRole('button', { name: 'Show this moment' }));
  expect(screen.getByRole('main', { name: 'Topology, past' })).toBeTruthy();
  expect(screen.getByRole('status', { name: 'What was happening' }).textContent).toContain(
    'This alert, CRITICAL cpu_high:web-03, was handled once, by kapacitor-2',
  );
});

test('sends a test alert from the selected member', async () => {
  const { user, pass, host } = await renderLab('topology', { screen: 'alerts', views: { alerts: 'traces' } });
  await user.click(screen.getByRole('button', { name: 'Send test alert' }));
  await user.click(screen.getByRole('menuitem', { name: 'From kapacitor-3' }));
  await pass(300);
  expect(host.asked.at(-1)).toEqual({ name: 'alerts.test', input: { topic: 'cpu-alerts', member: 'kapacitor-3' } });
  expect(options()[0]).toBe('INFO test:cpu-alerts');
});
