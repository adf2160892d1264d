import { fireEvent, screen } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { renderLab } from '../testing/render-lab.tsx';

test('while the code of a view is loaded, its title and the other views stay', async () => {
  const view = '../features/configuration/what-if/what-if-view.tsx';
  const ended = new Promise((resolve) => onTestFinished(() => resolve(vi.doUnmock(view))));
  vi.doMock(view, async (load) => ended.then(() => load()));
  await renderLab('topology', { screen: 'configuration', views: { configuration: 'what-if' } });
  expect(screen.getByText('Opening Configuration')).toBeTruthy();
  expect(screen.getByRole('heading', { name: 'Configuration' })).toBeTruthy();
  expect(screen.getByRole('tab', { name: 'What if', selected: true })).toBeTruthy();

  // The placeholder may be gone before the button is released.
  fireEvent.pointerDown(
    screen.getAllByRole('tab', { selected: false }).find((tab) => tab.closest('[aria-label=Views]')),
  );
  expect(await screen.findByRole('tab', { name: 'What if', selected: false })).toBeTruthy();
});
