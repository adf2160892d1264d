import { fireEvent, screen, within } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { session } from '../../shared/app/session.ts';
import { renderLab, type RenderedLab } from '../../testing/render-lab.tsx';
import { openScene } from '../../testing/scenes.ts';
import { wallNow } from '../../ui/clock.ts';

async function connections(): Promise<RenderedLab> {
  const lab = await renderLab('remote');
  lab.links.add('triangle-mon', openScene('topology', wallNow()));
  await lab.pass(200);
  return lab;
}

async function choose(user, item) {
  await user.click(screen.getByRole('button', { name: 'Connection prod-eu' }));
  await user.click(screen.getByRole('menuitem', { name: item }));
}

test('a connection is forgotten only after a question', async () => {
  const { user, asked } = await connections();
  await choose(user, 'Forget connection…');
  expect(asked()).not.toContain('connections.remove');
  await user.click(screen.getByRole('button', { name: 'Forget prod-eu' }));
  expect(screen.getByRole('main', { name: 'Home' })).toBeTruthy();
});

test.each(['isReadOnly', 'isProduction'])('the sidebar says so while a saved %s is not in effect', async (setting) => {
  const { links, pass } = await connections();
  const menu = screen.getByRole('button', { name: 'Connection prod-eu' });
  expect(menu.textContent).toContain('2 of 3 responding');

  const list = structuredClone(links.list());
  const { connection } = list.clusters.find(({ name }) => name === 'prod-eu');
  connection[setting] = !connection[setting];
  const changed = vi.spyOn(links, 'list').mockReturnValue(list);
  await pass(200);
  expect(menu.textContent).toContain('Settings not in effect yet');

  changed.mockRestore();
  await pass(200);
  expect(menu.textContent).toContain('2 of 3 responding');
});

test('the inspector shows where the probe of a member failed, and probes again', async () => {
  const { user, asked } = await connections();
  await user.click(screen.getByRole('link', { name: /^kapacitor-3/ }));
  const inspector = within(screen.getByRole('complementary', { name: 'Inspector' }));
  expect(inspector.getByRole('list', { name: 'Steps' }).textContent).toContain('port failed connect ECONNREFUSED');
  expect(inspector.getByText('4 min 12 s ago')).toBeTruthy();
  await user.click(inspector.getByRole('button', { name: 'Try now' }));
  expect(asked()).toContain('connection.probe');
});

test('the copy dialog shows the source and the chosen target', async () => {
  const { user, pass } = await connections();
  await choose(user, 'Copy into a lab…');
  await pass(100);
  const cards = within(screen.getByRole('group', { name: 'Source and target' }));
  expect(cards.getByText(/^3 members(, release [\d.]+)?$/)).toBeTruthy();
  await user.selectOptions(cards.getByRole('combobox', { name: 'Into' }), 'triangle-mon');
  expect(cards.getByText('Existing lab, 3 members')).toBeTruthy();
  expect(screen.getByRole('button', { name: 'Copy into triangle-mon' })).toBeTruthy();
});

test('the copy dialog marks what cannot be copied, and offers the command only while everything is ticked', async () => {
  const { user, pass } = await connections();
  await choose(user, 'Copy into a lab…');
  await pass(100);
  const dialog = screen.getByRole('dialog');
  expect(dialog.textContent).toContain('cannot be copied: unknown node anomaly');
  expect(screen.getByRole('button', { name: 'Copy as command' }).title).toBe('kapacitor-lab copy --from prod-eu');
  await user.click(screen.getByRole('checkbox', { name: 'cpu_high' }));
  expect(screen.queryByRole('button', { name: 'Copy as command' })).toBeNull();
});

test('the list shows how many members of an open connection respond', async () => {
  const { user } = await connections();
  await user.click(screen.getByRole('tab', { name: 'Home' }));
  expect(screen.getByRole('list', { name: 'Connections' }).textContent).toContain('2 of 3');
});

test('a connection that is renamed stays open, on its screen', async () => {
  const { user, links, tabs, pass } = await connections();
  vi.spyOn(links, 'list').mockReturnValue(links.list());
  links.add('prod-us', links.host('prod-eu'));
  await user.click(screen.getByRole('link', { name: /^Settings/ }));
  await choose(user, /^Edit connection/);
  await user.click(screen.getByRole('button', { name: 'Next' }));
  await pass(100);
  fireEvent.change(screen.getByRole('textbox', { name: 'Name' }), { target: { value: 'prod-us' } });
  await user.click(screen.getByRole('button', { name: 'Save' }));
  await pass(100);

  expect(tabs.store.getState().tabs.map(({ name }) => name)).toEqual(['prod-us']);
  expect(session.getState()).toMatchObject({ cluster: 'prod-us', screen: 'settings' });
});
