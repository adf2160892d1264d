import { act, screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { present } from '../../../member/base/errors/assert.ts';
import { session } from '../../shared/app/session.ts';
import { renderLab } from '../../testing/render-lab.tsx';

const player = () => screen.getByRole('application', { name: 'Scenario player' });
const next = () => within(player()).getByRole('button', { name: 'Next step' });

test('lists what each scenario does, how long it takes, and its command', async () => {
  await renderLab('topology', { screen: 'scenarios' });
  const card = screen.getByRole('button', { name: /^Failover/ }).closest('li');
  expect(card?.textContent).toMatch(/30\ssThe first owner of a topic crashes/);
  expect(screen.getByRole('button', { name: 'Copy command for Failover' })).toBeTruthy();
});

test('says how each scenario ended the last time', async () => {
  const { host, pass } = await renderLab('topology', { screen: 'scenarios' });
  const { scenarios } = host.cluster.state;
  const last = { at: host.cluster.now - 125_000, outcome: 'failed', step: 3, tookMs: 9_000, error: 'waited' } as const;
  host.cluster.set({ part: 'scenarios', value: scenarios.map((one) => ({ ...one, last })) });
  await pass(50);
  expect(screen.getByText('Failed 2 min ago at step 3: waited').closest('li').textContent).toContain('Failover');
});

test('remembers a passed lesson outside the lab, also if it fails later', async () => {
  const { host, pass } = await renderLab('topology', { screen: 'scenarios' });
  const [first, ...others] = host.cluster.state.scenarios;
  for (const outcome of ['done', 'failed']) {
    const last = { at: host.cluster.now, outcome, step: 3, tookMs: 9_000, error: null };
    host.cluster.set({ part: 'scenarios', value: [{ ...first, last }, ...others] });
    await pass(50);
  }
  expect(session.getState().passed).toEqual([`lesson ${first.name}`]);
});

test('a scenario acts, waits and lets the trainer continue, from three members that agree to exactly one delivery', async () => {
  const { user, pass } = await renderLab('topology', { screen: 'scenarios' });
  await user.click(screen.getByRole('button', { name: 'Start lesson' }));
  await pass(200);
  expect(screen.getByRole('main', { name: 'Topology' })).toBeTruthy();
  const headings: string[] = [];
  for (let step = 0; step < 5; step++) {
    await pass(3_000);
    headings.push(within(player()).getByRole('heading').textContent ?? '');
    expect(next().getAttribute('aria-disabled')).toBeNull();
    await user.click(next());
  }
  expect(headings).toEqual([
    'Three members agree.',
    'Crash the first owner.',
    'web-03 runs hot.',
    'The second owner waits its turn.',
    'Exactly one delivery.',
  ]);
});

test.each([
  [true, 1],
  [false, 0],
])('Build a cluster offers its exercise at the end only if it was finished: %s', async (finished, offers) => {
  const { host, pass } = await renderLab('topology');
  void host.bridge.request('scenario.start', { name: 'failover' });
  await pass(100);
  const run = { ...host.cluster.state.scenario, name: 'build', finished };
  void host.bridge.request('scenario.leave', { heal: true });
  await pass(100);
  host.cluster.set({ part: 'scenario', value: run });
  await pass(50);
  act(() => session.setState({ isPresenting: true }));
  host.cluster.set({ part: 'scenario', value: null });
  await pass(50);
  act(() => session.setState({ isPresenting: false }));
  await pass(200);
  expect(screen.queryAllByText('Try it yourself: Build your first cluster')).toHaveLength(offers);
  expect(screen.queryAllByRole('button', { name: 'Open exercise' })).toHaveLength(offers);
});

test('while a step waits, Next is disabled and the wait is shown; pausing stops the scenario, not the lab', async () => {
  const { user, pass, host } = await renderLab('topology');
  void host.bridge.request('scenario.start', { name: 'failover' });
  await pass(100);
  for (let step = 0; step < 3; step++) {
    await pass(300);
    await user.click(next());
  }
  expect(next().getAttribute('aria-disabled')).toBe('true');
  expect(within(player()).getByRole('progressbar', { name: 'Wait' })).toBeTruthy();
  expect(player().textContent).toContain('Waiting for kapacitor-3 to take over');
  await user.click(within(player()).getByRole('button', { name: 'Pause scenario' }));
  await pass(3_000);
  expect(host.cluster.state.scenario?.paused).toBe(true);
  expect(host.cluster.state.alerts[0]?.outcome).toBe('once');
});

test('asks whether to heal active faults when the trainer leaves', async () => {
  const { user, pass, asked } = await renderLab('topology');
  await user.keyboard('{Control>}k{/Control}failover{Enter}');
  await pass(300);
  await user.click(next());
  await pass(300);
  await user.click(within(player()).getByRole('button', { name: 'Leave scenario' }));
  await user.click(
    within(screen.getByRole('dialog', { name: 'Leave the scenario' })).getByRole('button', {
      name: 'Heal all and leave',
    }),
  );
  await pass(2_000);
  expect(asked()).toContain('scenario.leave');
  expect(screen.queryByRole('application', { name: 'Scenario player' })).toBeNull();
  expect(screen.queryByRole('button', { name: 'Heal all faults' })).toBeNull();
});

test('Escape leaves presenter mode when no scenario runs', async () => {
  const { user } = await renderLab('topology', { isPresenting: true });
  expect(screen.getByRole('main', { name: 'Presenter' })).toBeTruthy();
  await user.keyboard('{Escape}');
  expect(screen.getByRole('main', { name: 'Topology' })).toBeTruthy();
});

test("presenter mode shows large text, a list of steps and the trainer's keys", async () => {
  const { user, pass } = await renderLab('topology');
  await user.click(screen.getByRole('button', { name: 'Presenter mode' }));
  expect(screen.getByRole('main', { name: 'Presenter' }).textContent).toContain(
    'All three members agree on membership.',
  );
  await user.click(screen.getByRole('button', { name: 'Run scenario' }));
  await user.click(screen.getByRole('menuitem', { name: 'Failover' }));
  await pass(300);
  expect(within(within(player()).getByRole('list', { name: 'Steps' })).getAllByRole('listitem')).toHaveLength(6);
  act(() => document.querySelector<HTMLElement>(':focus')?.blur());
  await user.keyboard(' ');
  await pass(200);
  expect(within(player()).getByRole('heading', { level: 1 }).textContent).toBe('Crash the first owner.');
});

test('in presenter mode, a presentation remote continues and goes back', async () => {
  const { user, pass, asked } = await renderLab('topology', { isPresenting: true });
  await user.click(screen.getByRole('button', { name: 'Run scenario' }));
  await user.click(screen.getByRole('menuitem', { name: 'Failover' }));
  const heading = () => within(player()).getByRole('heading', { level: 1 }).textContent;
  await pass(300);
  await user.keyboard('{ArrowRight}');
  await pass(300);
  expect(heading()).toBe('Crash the first owner.');
  await user.keyboard('{PageDown}');
  await pass(300);
  expect(heading()).toBe('web-03 runs hot.');
  await user.keyboard('{PageUp}');
  await pass(300);
  await user.keyboard('{ArrowLeft}');
  expect(asked().filter((name) => name === 'scenario.back')).toHaveLength(2);
});

test('while a member starts, the player says so instead of calling the step done', async () => {
  const { host, pass } = await renderLab('topology');
  void host.bridge.request('scenario.start', { name: 'failover' });
  await pass(300);
  const run = present(host.cluster.state.scenario, 'scenario');
  const steps = run.steps.with(0, { ...present(run.steps[0], 'step'), state: 'acting' });
  host.cluster.set({ part: 'scenario', value: { ...run, steps, waitingFor: 'kapacitor-2 to start' } });
  await pass(50);
  expect(player().textContent).toContain('Waiting for kapacitor-2 to start');
  expect(player().textContent).not.toContain('Done.');
});

test('the inspector closes for a scenario and reopens after it', async () => {
  const { user, pass } = await renderLab('topology');
  const isOpen = () => session.getState().panes.topology.isInspectorOpen;
  await user.keyboard('{Control>}k{/Control}failover{Enter}');
  await pass(300);
  expect(isOpen()).toBe(false);
  await user.click(within(player()).getByRole('button', { name: 'Leave scenario' }));
  await user.click(screen.getByRole('button', { name: 'Leave' }));
  await pass(300);
  expect(isOpen()).toBe(true);
});
