import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { aHost } from '../../../../electron/contract/testing/states.ts';
import { feedWorld } from '../../../state/store.ts';
import { FakeHost, type FakeHostOptions } from '../../../testing/fake-host.ts';
import { giveLayout } from '../../../testing/layout-stand-in.ts';
import { WorkerStandIn } from '../../../testing/worker-stand-in.ts';
import { wallNow } from '../../../ui/clock.ts';
import { LabProvider } from '../../../shared/app/lab-context.tsx';
import { useTryChoice } from '../../../shared/try/try-choice.tsx';
import { TryPanel } from './try-panel.tsx';

const script = `var warn = 20.0
stream
    |from().measurement('cpu').groupBy('host')
    |alert().id('{{ .TaskName }}:{{ index .Tags "host" }}').warn(lambda: "usage_idle" < warn)
        .crit(lambda: "usage_idle" < 10.0).stateChangesOnly().topic('cpu-alerts')`;

beforeEach(() => {
  giveLayout();
  vi.stubGlobal('Worker', WorkerStandIn);
  vi.useFakeTimers({ now: 1_600_000_000_000 });
  useTryChoice.setState(useTryChoice.getInitialState(), true);
});
afterEach(() => {
  cleanup();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** Advances time in short steps, because React renders only after each step. */
async function pass(ms: number): Promise<void> {
  for (let left = ms; left > 0; left -= 50) await act(() => vi.advanceTimersByTimeAsync(50));
}

const outcome = () => screen.getByRole('status', { name: 'Trial run result' }).textContent;

async function show(props: Partial<Parameters<typeof TryPanel>[0]> = {}, options: FakeHostOptions = {}): Promise<void> {
  const host = new FakeHost({ state: aHost(), now: wallNow(), ...options });
  const handle = { bridge: host.bridge, feed: feedWorld(host.bridge, wallNow) };
  render(
    <LabProvider handle={handle}>
      <TryPanel script={script} type="stream" task="cpu_high" dbrps={[]} {...props} />
    </LabProvider>,
  );
  await pass(400);
}

test('says what would fire on the last five minutes, and draws the field with its limits', async () => {
  await show();
  expect(outcome()).toBe('2 events would fire: CRITICAL, OK.');
  const chart = screen.getByRole('img', { name: 'usage_idle and the events that would fire' });
  expect(chart.textContent).toContain('warn 20');
  expect(within(chart).getByText(/^CRITICAL cpu_high:web-03, /)).toBeTruthy();
});

test('shows the points after every node, and who gets the events', async () => {
  await show({ node: 'from1' });
  fireEvent.click(screen.getByRole('radio', { name: 'Points' }));
  const rows = () => within(screen.getByRole('region', { name: /^Points of/ })).getAllByRole('row').length;
  expect(screen.getByRole('region', { name: 'Points of from1' })).toBeTruthy();
  expect(rows()).toBe(101);
  fireEvent.click(screen.getByRole('button', { name: /^alert2/ }));
  expect(screen.getByRole('region', { name: 'Points of alert2' })).toBeTruthy();
  expect(rows()).toBe(3);
  fireEvent.click(screen.getByRole('radio', { name: 'Events' }));
  const events = within(screen.getByRole('region', { name: 'Events that would fire' })).getAllByRole('row');
  expect(events[1]?.textContent).toMatch(/CRITICALcpu_high:web-03cpu_high:web-03 is CRITICALtopic cpu-alerts$/);
});

test('scrolls the selected node into view', async () => {
  const scroll = vi.spyOn(Element.prototype, 'scrollIntoView');
  await show();
  fireEvent.click(screen.getByRole('radio', { name: 'Points' }));
  expect(scroll.mock.contexts).toContain(screen.getByRole('button', { pressed: true }));
});

test('says that nobody would be told, if an alert node fires but has neither a topic nor a handler', async () => {
  await show({ script: script.replace(".topic('cpu-alerts')", '') });
  expect(outcome()).toBe('Nobody would be notified. alert2 fires 2 times, but has neither a topic nor a handler.');
});

test('tries pasted lines, and says what is wrong with them', async () => {
  await show();
  fireEvent.click(screen.getByRole('radio', { name: 'Pasted lines' }));
  expect(screen.queryByRole('status')).toBeNull();
  const paste = (value: string) => fireEvent.change(screen.getByRole('textbox'), { target: { value } });
  paste('cpu,host=a usage_idle=15');
  await pass(400);
  expect(outcome()).toBe('1 event would fire: WARNING.');
  paste('mem,host=a free=15');
  await pass(400);
  expect(outcome()).toBe('No event would fire.');
  expect(screen.getByText(/^stream lets nothing through: no data has the measurement cpu\./)).toBeTruthy();
  paste('cpu usage_idle=');
  await pass(400);
  expect(outcome()).toMatch(/^The data can't be read: /);
  // A key alone begins the description of a series.
  paste('cpu');
  await pass(400);
  expect(screen.getByText(/line 1, column \d+/).textContent).toContain('field');
});

test("tries a member's recording, and shows no earlier result for one that can't be read", async () => {
  await show(
    {},
    {
      api: {
        'GET /recordings': ({ member }) => ({
          recordings: member === 'kapacitor-2' ? ['hot', 'gone'].map((id) => ({ id, status: 'finished' })) : [],
        }),
        'GET /recordings/hot/data': () => ({
          points: 1,
          writes: [{ db: 'telegraf', rp: 'autogen', lines: 'cpu,host=a usage_idle=5 1600000000000000000\n' }],
          queries: [],
        }),
      },
    },
  );
  fireEvent.click(screen.getByRole('radio', { name: 'Recording' }));
  await pass(100);
  fireEvent.change(screen.getByRole('combobox', { name: 'Recording to use' }), {
    target: { value: 'kapacitor-2/hot' },
  });
  await pass(400);
  expect(outcome()).toBe('1 event would fire: CRITICAL.');
  fireEvent.change(screen.getByRole('combobox', { name: 'Recording to use' }), {
    target: { value: 'kapacitor-2/gone' },
  });
  await pass(400);
  expect(screen.getByText(/^The data could not be read/)).toBeTruthy();
});

test('a batch script queries the pasted points, and shows its query and its rows', async () => {
  useTryChoice.setState({ kind: 'lines', text: 'm v: 4, 7', view: 'points' });
  await show({
    script: `dbrp "a"."b"\nbatch|query('SELECT mean(v) FROM a.b.m').period(1m).every(1m)|alert().crit(lambda: "mean" > 5.0).topic('t')`,
    type: null,
  });
  expect(outcome()).toBe('1 event would fire: CRITICAL.');
  expect(screen.getByRole('region', { name: 'Last query' }).textContent).toContain(
    "SELECT mean(v) FROM a.b.m WHERE time >= '2026-01-01T00:00:00Z' AND time < '2026-01-01T00:01:00Z'",
  );
  expect(screen.getByRole('cell', { name: /^5\.50?$/ })).toBeTruthy();
});

test('warns if the events would go to a topic without handlers', async () => {
  await show({ script: script.replace('cpu-alerts', 'mine') });
  expect(screen.getByText(/^The topic mine has no handlers/)).toBeTruthy();
});
