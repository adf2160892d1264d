import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { renderLab } from '../testing/render-lab.tsx';

const tab = (name: string) =>
  within(screen.getByRole('tablist', { name: 'Labs and connections' })).getByRole('tab', { name });
const colour = (name: string) => tab(name).querySelector<HTMLElement>('[style]')?.style.background;

test('a new lab opens in its own tab with its own colour, and each tab keeps its screen', async () => {
  const { user, pass, links } = await renderLab('topology');
  await user.keyboard('{Control>}2{/Control}');
  await user.click(screen.getByRole('button', { name: 'New lab' }));
  await pass(100);
  expect(screen.getByRole('main', { name: 'Home' })).toBeTruthy();
  await user.click(screen.getByRole('button', { name: /^Start lab/ }));
  await pass(5_000);
  expect(links.host('square-2').cluster.state.lab.status).toBe('running');
  expect(colour('square-2, lab')).not.toBe(colour('triangle-mon, lab'));

  expect(screen.getByRole('main', { name: 'Topology' })).toBeTruthy();
  await user.click(tab('triangle-mon, lab'));
  await pass(100);
  expect(screen.getByRole('main', { name: 'Alerts' })).toBeTruthy();
  expect(links.host('triangle-mon').cluster.state.lab.status).toBe('running');
});

test('the list shows all labs; closing a tab leaves its lab running', async () => {
  const { user, pass, links } = await renderLab('topology');
  await user.click(screen.getByRole('button', { name: 'New lab' }));
  await pass(100);
  await user.click(tab('Home'));
  await pass(100);
  const list = screen.getByRole('list', { name: 'Other labs' });
  expect(within(list).getAllByRole('listitem')).toHaveLength(1);
  await user.click(within(list).getByRole('button', { name: 'More for triangle-mon' }));
  await user.click(screen.getByRole('menuitem', { name: 'Close tab' }));
  await pass(100);
  expect(links.left).toEqual(['triangle-mon']);
  expect(links.host('triangle-mon').cluster.state.lab.status).toBe('running');
  await user.click(screen.getByRole('button', { name: /^triangle-mon/ }));
  await pass(100);
  expect(screen.getByRole('main', { name: 'Topology' })).toBeTruthy();
});

test('a tab closes with its own cross', async () => {
  const { user, pass, links } = await renderLab('topology');
  await user.click(screen.getByRole('button', { name: 'New lab' }));
  await pass(100);
  await user.click(within(tab('triangle-mon, lab')).getByTitle('Close tab'));
  await pass(100);
  expect(links.left).toEqual(['triangle-mon']);
});
