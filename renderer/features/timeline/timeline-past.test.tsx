import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { present } from '../../../member/base/errors/assert.ts';
import { renderLab } from '../../testing/render-lab.tsx';

const nameOf = (name: string) =>
  within(screen.getByRole('application', { name: 'Cluster map' }))
    .getByRole('button', { name: new RegExp(`^${name}, `) })
    .getAttribute('aria-label');

test('Pause shows the past: the map of each moment, the journal, and nothing that changes the lab', async () => {
  const { user, pass, asked } = await renderLab('failover');
  // Showing gossip is purely a display setting. No request goes to the lab, so the lab's timing is unaffected.
  const before = asked().length;
  await user.click(screen.getByRole('button', { name: 'Legend' }));
  await user.click(screen.getByRole('switch', { name: 'Show gossip' }));
  expect(asked().length).toBe(before);
  await pass(3_000);
  expect(nameOf('kapacitor-2')).toContain('dead');
  await user.click(screen.getByRole('button', { name: 'Pause' }));
  expect(screen.getByRole('main', { name: 'Topology, past' })).toBeTruthy();
  expect(screen.getByRole('status', { name: 'What was happening' }).textContent).toMatch(/^14:36:0\d\.\d, .* ago\. /);
  expect(screen.getByRole('complementary', { name: 'Journal' }).textContent).toContain('Declares kapacitor-2 dead');
  expect(screen.queryByRole('switch', { name: 'Crash' })).toBeNull();
  for (const name of ['Add member', 'Raise an alert', 'Heal all faults'])
    expect(screen.queryByRole('button', { name })).toBeNull();

  screen.getByRole('slider', { name: 'Moment' }).focus();
  await user.keyboard('{Home}');
  expect(nameOf('kapacitor-2')).toMatch(/suspect, dead in \d\.\d s/);
  // During playback, shortcuts that change the lab are disabled too.
  await user.keyboard('{Control>}z{/Control}');
  expect(asked()).not.toContain('faults.undo');
  await user.keyboard('{Escape}');
  expect(screen.getByRole('main', { name: 'Topology' })).toBeTruthy();
  expect(nameOf('kapacitor-2')).toContain('dead');
}, 90_000);

test('the logs follow the moment, and a line leads to its own', async () => {
  const { host, user, pass } = await renderLab('topology', { dockTab: 'logs' });
  await host.bridge.request('member.crash', { name: 'kapacitor-2' });
  await pass(1_000);
  const line = present(screen.getAllByRole('button', { name: /^Show 14:36:0/ })[0], 'there is no line');
  await user.click(line);
  const time = /Show (\S+?\.\d)/.exec(line.textContent ?? '')?.[1];
  expect(screen.getByRole('status', { name: 'What was happening' }).textContent).toContain(time);
  expect(screen.getByRole('log', { name: 'Log lines' }).textContent).toContain('process is crashed');
});
