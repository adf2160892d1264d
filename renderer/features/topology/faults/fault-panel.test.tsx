import { act, fireEvent, screen, within } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { verdictOf } from '../../../../electron/contract/verdict/verdict.ts';
import { storyLine, storyText } from '../../../state/selectors/story.ts';
import { renderLab } from '../../../testing/render-lab.tsx';

const toggle = (name: string) => screen.getAllByRole('switch', { name })[0];
const switchedOn = () => screen.queryAllByRole('switch', { checked: true }).map(({ labels }) => labels[0].textContent);

test('a lab opens on twelve switches, aimed at the first owner, which follow what others do', async () => {
  const { host, pass } = await renderLab('topology');
  expect([screen.getAllByRole('switch').length, switchedOn()]).toEqual([12, []]);
  await host.bridge.request('member.crash', { name: 'kapacitor-2' });
  await host.bridge.request('faults.inbox', { member: 'kapacitor-3', fault: { kind: 'inbox-429', delayMs: 0 } });
  await pass(100);
  expect(switchedOn()).toEqual(['Crash', 'Error']);
  expect(toggle('Freeze').title).toBe('kapacitor-2 is not running. Switch off Crash first.');
  expect(screen.getByRole('radio', { name: 'kapacitor-2 (faulty)', checked: true })).toBeTruthy();
  expect(screen.getByRole('group', { name: /inbox, when kapacitor-3 sends/ }).textContent).toContain('Error429');
});

test('a pending switch says what is happening, and ignores clicks', async () => {
  const { user, pass, asked, holdAnswers } = await renderLab('topology');
  const release = holdAnswers('member.stop');
  await user.click(toggle('Stop'));
  await pass(100);
  await user.click(toggle('Stop'));
  expect(screen.getByText('Stopping…')).toBeTruthy();
  release();
  await pass(100);
  expect([switchedOn(), asked().filter((name) => name.startsWith('member.st'))]).toEqual([['Stop'], ['member.stop']]);
});

test('a refused switch returns, with the reason, which stays with its member', async () => {
  const { user, pass } = await renderLab('refused');
  await user.click(toggle('Crash'));
  await pass(100);
  expect([switchedOn(), screen.getByRole('alert').textContent]).toEqual([[], 'kill ESRCH: no such process 49950']);
  await user.keyboard('{ArrowRight}');
  expect(screen.queryByRole('alert')).toBeNull();
});

test('an edit waits for the switch, applies at once while it is on, and refuses what is out of range', async () => {
  const { user, pass, host } = await renderLab('topology');
  const delays = async () => (await pass(100), host.cluster.state.links.map(({ delayMs }) => delayMs));
  act(() => toggle('Delay').focus());
  await user.keyboard('{Enter}350{Enter}');
  expect(await delays()).toEqual([]);
  await user.keyboard(' ');
  expect(await delays()).toEqual([350, 350]);
  await user.keyboard('{Enter}70000{Enter}');
  expect(within(screen.getByRole('dialog')).getByText('Enter a number from 1 to 60000.')).toBeTruthy();
  expect(await delays()).toEqual([350, 350]);
  await user.keyboard('{Backspace}{Enter}');
  expect(await delays()).toEqual([7_000, 7_000]);
});

test('arrows choose the fault and its target, and Ctrl C copies the command', async () => {
  const { user } = await renderLab('topology', { inspectorTab: 'details' });
  fireEvent.contextMenu(screen.getByRole('button', { name: 'kapacitor-1, alive' }));
  const written = vi.spyOn(navigator.clipboard, 'writeText');
  await user.keyboard('{ArrowDown}{ArrowLeft}{Control>}c{/Control}');
  expect(written).toHaveBeenCalledWith('kapacitor-lab fault freeze kapacitor-3');
});

test('one member has no links and no choosers', async () => {
  await renderLab('one');
  expect(screen.getAllByRole('switch')).toHaveLength(8);
  expect(screen.queryByRole('radiogroup', { name: 'Member' })).toBeNull();
});

test('a large lab chooses a link by its two ends', async () => {
  const { user } = await renderLab('many-7', { faultTargets: { link: ['kapacitor-1', 'kapacitor-2'] } });
  await user.click(screen.getByRole('button', { name: 'Other end of the link: kapacitor-2' }));
  await user.click(screen.getByRole('menuitem', { name: 'kapacitor-7' }));
  expect(screen.getByRole('group', { name: 'Faults for the link between kapacitor-1 and kapacitor-7' })).toBeTruthy();
});

test('in a presentation, keys on a switch never change the step, and the next step shows its text', async () => {
  const { user, pass, host } = await renderLab('topology', { isPresenting: true });
  void host.bridge.request('scenario.start', { name: 'failover' });
  await pass(300);
  await user.click(screen.getByRole('button', { name: 'Faults' }));
  expect(screen.getByRole('button', { name: 'Raise an alert' })).toBeTruthy();
  await user.keyboard('{ArrowDown}{ArrowRight}{PageDown} ');
  await pass(100);
  expect([switchedOn(), host.cluster.state.scenario.current]).toEqual([['Crash'], 0]);
  await user.click(screen.getByRole('button', { name: 'Next step' }));
  await pass(100);
  expect(screen.queryByRole('switch')).toBeNull();
});

test('the headline says at once that the only receiver is down, while the verdict stays that of the members', async () => {
  const { user, pass, feed } = await renderLab('topology');
  await user.click(screen.getByRole('switch', { name: 'Down' }));
  await pass(200);

  const world = feed.store.getState();
  const headline = (shown, room = {}) => storyText(storyLine(shown, Date.now(), room));
  expect(screen.getByRole('status', { name: 'What is happening' }).textContent).toBe(
    'The next alert will fail: the inbox is down. The members don’t know yet.',
  );
  expect(verdictOf(world.host).state).toBe('good');
  expect(headline(world, { receiverPlaces: { outside: 1 } })).toMatch(/^Alerts can get through/);
  expect(headline({ ...world, host: { ...world.host, exercise: {} } })).toBe('Alerts can get through.');
});
