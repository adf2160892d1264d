import { fireEvent, screen, within } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { renderLab } from '../../testing/render-lab.tsx';

const notes = () =>
  screen.getAllByRole('status').filter((note) => note.querySelector('[aria-label="Close notification"]'));

function fromPalette(title: string): void {
  fireEvent.click(screen.getByRole('button', { name: 'Command palette' }));
  fireEvent.change(screen.getByRole('combobox'), { target: { value: title } });
  fireEvent.click(screen.getByRole('option'));
}

test('a double click adds one member, and the button waits until it has joined', async () => {
  const { user, pass, host, asked } = await renderLab('topology');
  let release = (): void => undefined;
  const joined = new Promise<void>((resolve) => (release = resolve));
  const request = host.bridge.request.bind(host.bridge);
  vi.spyOn(host.bridge, 'request').mockImplementation(async (...call) => {
    const answered = await request(...call);
    if (call[0] === 'member.add') await joined;
    return answered;
  });
  const button = within(screen.getByRole('main')).getByRole('button', { name: 'Add member' });
  await user.dblClick(button);
  // Running the same action from the command palette while it is in progress is ignored too, like the second click.
  await user.keyboard('{Control>}k{/Control}add member{Enter}');
  await pass(100);
  expect(asked().filter((name) => name === 'member.add')).toHaveLength(1);
  expect(button.getAttribute('aria-busy')).toBe('true');
  expect(button.getAttribute('aria-disabled')).toBe('true');
  release();
  await pass(100);
  expect(button.getAttribute('aria-busy')).toBeNull();
  expect(button.getAttribute('aria-disabled')).toBeNull();
  await user.click(button);
  expect(asked().filter((name) => name === 'member.add')).toHaveLength(2);
});

test('isolating a member is one call, so one undo reverts it', async () => {
  const { pass, host } = await renderLab('topology');
  fromPalette('kapacitor-3 alone');
  await pass(100);
  const faults = host.asked.filter(({ name }) => name === 'link.fault');
  expect(faults).toMatchObject([{ input: { links: { length: 4 }, fault: { cut: true } } }]);
});

test('removing a member asks first', async () => {
  const { pass, user, asked } = await renderLab('topology');
  fromPalette('Remove kapacitor-3');
  const dialog = screen.getByRole('dialog', { name: 'Remove kapacitor-3 from the cluster?' });
  expect(dialog.textContent).toContain("This can't be undone");
  await user.click(within(dialog).getByRole('button', { name: 'Cancel' }));
  expect([screen.queryByRole('dialog'), asked().includes('member.remove')]).toEqual([null, false]);
  fromPalette('Remove kapacitor-3');
  await user.click(screen.getByRole('button', { name: 'Remove kapacitor-3' }));
  await pass(100);
  expect([screen.queryByRole('dialog'), asked().includes('member.remove')]).toEqual([null, true]);
});

test('several faults share one note, and a single Undo reverts them all', async () => {
  const { pass, user, host } = await renderLab('topology');
  fromPalette('Crash kapacitor-2');
  await pass(500);
  fromPalette('Crash kapacitor-3');
  await pass(500);
  expect(notes().map((note) => note.querySelector('b')?.textContent)).toEqual(['You crashed 2 members.']);
  await user.click(within(notes()[0] ?? document.body).getByRole('button', { name: /^Undo/ }));
  await pass(2_000);
  expect(host.cluster.state.members.map(({ process }) => process)).toEqual(['running', 'running', 'running']);
});

test('away from the map, raising an alert says that the data is paused', async () => {
  const { user, pass, host } = await renderLab('topology', { screen: 'settings' });
  await host.bridge.request('data.pause', { paused: true });
  await pass(100);
  await user.keyboard('{Control>}k{/Control}raise an alert for web-05{Enter}');
  await pass(100);
  expect(screen.getByText('The alert may not come, because the sample data is paused.')).toBeTruthy();
});
