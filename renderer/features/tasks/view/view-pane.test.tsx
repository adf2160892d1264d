import { act, fireEvent, screen, within } from '@testing-library/react';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { renderLab } from '../../../testing/render-lab.tsx';
import '../tasks-screen.tsx';
import { useDataChoice } from './data-choice.ts';
import { changeBacktest } from '../../../shared/backtest/backtest-run.ts';

afterEach(() => useDataChoice.setState(useDataChoice.getInitialState(), true));

const headline = () => screen.getByLabelText('What it sees').textContent;
const type = (name, value) => fireEvent.change(screen.getByLabelText(name), { target: { value } });
const click = (text) => fireEvent.click(screen.getByText(text));

/** `answer` may replace the host's replay. `jobs` has what the view has asked for. */
async function open(scene, answer = () => undefined) {
  const lab = await renderLab(scene, { screen: 'tasks', task: 'cpu_high' });
  const jobs = [];
  const request = lab.host.bridge.request.bind(lab.host.bridge);
  lab.host.bridge.request = async (name, input) => {
    if (name === 'backtest.sight') jobs.push(input);
    const value = name === 'backtest.sight' ? answer(input) : undefined;
    return value === undefined ? request(name, input) : { ok: true, value };
  };

  act(() => changeBacktest({ influx: 'http://influxdb:8086', password: '' }));
  await lab.pass(1_000);
  return { ...lab, jobs };
}

test('a moved threshold changes its var, and the headline is about that change', async () => {
  const lab = await open('topology');
  expect(
    within(screen.getByLabelText('Groups', { selector: '[role=listbox]' })).getAllByRole('option').length,
  ).toBeGreaterThan(2);

  fireEvent.keyDown(screen.getByLabelText('Critical threshold'), { key: 'ArrowDown' });
  expect(screen.getByLabelText('crit').value).toBe('9');

  type('crit', '1');
  await lab.pass(500);
  // The fake members' alerts have nothing to do with the fake data.
  expect(headline()).toMatch(/^The replay can’t tell what this change would do for cpu_high:web-02 and web-03\./);

  fireEvent.click(screen.getByLabelText('Reset crit'));
  expect(screen.queryByText('Discard')).toBeNull();
});

test('replays pasted lines, and says what is wrong with them', async () => {
  useDataChoice.setState({ kind: 'lines' });
  const lab = await open('topology');
  expect([headline(), lab.jobs]).toEqual([expect.stringMatching(/^Paste line protocol/), []]);

  type('Pasted lines', 'cpu,cpu=cpu-total,host=a usage_idle: 5 for 2m');
  await lab.pass(500);
  expect(headline()).toMatch(/^a would be critical, at 5\./);

  type('Pasted lines', 'cpu usage_idle=');
  await lab.pass(500);
  expect(headline()).toMatch(/^The data can’t be read\./);
});

test('the pasted lines of another rule are kept, but are not the source', async () => {
  useDataChoice.setState({ kind: 'lines', text: 'cpu v=1', lastRuleKey: 'other' });
  const lab = await open('topology');

  expect(lab.jobs.length).toBeGreaterThan(0);
  expect(useDataChoice.getState()).toMatchObject({ kind: 'recent', text: 'cpu v=1' });
});

test("an earlier draft's remarks go when the script no longer compiles", async () => {
  let isBroken = false;
  const lab = await open('topology', () => (isBroken ? { kind: 'failed', cause: 'script', message: 'no' } : undefined));
  expect(screen.queryByText(/Approximate/)).not.toBeNull();

  isBroken = true;
  await lab.pass(3_000);
  expect([headline(), screen.queryByText(/Approximate/)]).toEqual(['The script can’t run. No.', null]);
});

test('after a dropped connection, it greys the chart and reads nothing until the user asks', async () => {
  let isDown = false;
  const failure = { kind: 'failed', cause: 'unreachable', message: 'socket hang up' };
  const lab = await open('remote', ({ reads }) => (isDown && reads !== 'nothing' ? failure : undefined));

  isDown = true;
  await lab.pass(31_000);
  expect(headline()).toBe('InfluxDB has not answered. Socket hang up.');
  expect(screen.getByLabelText(/^Chart of/).closest('.grayscale')).not.toBeNull();

  lab.jobs.length = 0;
  type('crit', '1');
  await lab.pass(31_000);
  expect(lab.jobs.map(({ reads }) => reads)).toEqual(['nothing']);

  isDown = false;
  click('Try again');
  await lab.pass(500);
  expect(headline()).toMatch(/what this change would do/);
  click('Discard');
});

test('a hidden view reads nothing', async () => {
  const lab = await open('topology');
  const hidden = vi.spyOn(document, 'hidden', 'get').mockReturnValue(true);
  onTestFinished(() => hidden.mockRestore());

  lab.jobs.length = 0;
  await lab.pass(6_000);
  expect(lab.jobs).toEqual([]);
});

test('shows a query before it runs, and asks for InfluxDB’s login in the chart’s place', async () => {
  const asking = { kind: 'asking', why: 'batch', statements: ['SELECT 1'], consent: 'yes' };
  const login = { kind: 'failed', cause: 'login', message: 'status 401' };
  const lab = await open('remote', ({ agreed, influx }) =>
    agreed.length === 0 ? asking : influx.includes('ada:pw@') ? undefined : login,
  );
  expect(screen.getByLabelText('What would be read').textContent).toBe('SELECT 1');

  click('Run the query');
  await lab.pass(1_000);
  type('User', 'ada');
  type('Password or token', 'pw');
  await act(async () => click('Use this login'));
  await lab.pass(1_000);
  expect(screen.getByLabelText(/^Chart of/)).toBeTruthy();
});

test.for([
  ['script', 'The script can’t run. No.'],
  ['unreplayable', 'This rule can’t be replayed. No.'],
])('without a replay (%s), the steps have the member’s counters', async ([cause, said]) => {
  await open('topology', () => ({ kind: 'failed', cause, message: 'no' }));
  click('Steps');

  expect(headline()).toBe(said);
  expect(screen.getByLabelText('Steps', { selector: 'ul' }).textContent).toMatch(/from.*on the member: \d/);
});

test('while no member responds, it keeps the InfluxDB that they have named', async () => {
  const lab = await renderLab('remote-well', { screen: 'tasks', task: 'cpu_high' });
  act(() => changeBacktest({ influx: '', password: '' }));
  await lab.pass(3_000);
  await lab.pass(3_000);
  expect(screen.getByLabelText(/^Chart of/)).toBeTruthy();

  const known = 'http://influxdb.example.com:8086/';
  const jobs = [];
  const request = lab.host.bridge.request.bind(lab.host.bridge);
  lab.host.bridge.request = async (name, input) => {
    if (name === 'backtest.sight') jobs.push(input.influx);
    return request(name, input);
  };
  act(() => {
    for (const member of lab.host.cluster.state.members)
      lab.host.cluster.set({ part: 'member', value: { ...member, process: 'unreachable' } });
  });
  await lab.pass(31_000);
  expect(new Set(jobs)).toEqual(new Set([known]));
  expect(headline()).not.toMatch(/InfluxDB/);
  expect(screen.getByLabelText(/^Chart of/).closest('.grayscale')).toBeNull();
});

test('the table is wide enough for a value of ten digits', async () => {
  useDataChoice.setState({ kind: 'lines', text: 'cpu,cpu=cpu-total,host=a usage_idle: 9876543210 for 1m' });
  await open('topology');

  const cell = screen.getByTitle('9876543210');
  expect(cell.closest('[style*=--figure-width]').style.getPropertyValue('--figure-width')).toBe('117px');
});
