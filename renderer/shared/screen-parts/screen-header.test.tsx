import { fireEvent, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { renderLab } from '../../testing/render-lab.tsx';
// These views are lazy-loaded. Importing them here makes them open immediately.
import '../../features/alerts/firing/firing-view.tsx';
import '../../features/alerts/history/history-view.tsx';
import '../../features/alerts/silences/silences-view.tsx';

test('the arrow keys move through all views of a screen without losing the focus', async () => {
  const lab = await renderLab('topology', { screen: 'alerts', views: { alerts: 'firing' } });
  await lab.pass(1_000);
  screen.getByRole('tab', { name: /^Firing/ }).focus();
  for (const name of [/^History/, /^Silences/, /^Firing/]) {
    fireEvent.keyDown(document.activeElement ?? document.body, { key: 'ArrowRight' });
    await lab.pass(1_000);
    expect(screen.queryByText('Opening Alerts')).toBeNull();
    expect(document.activeElement).toBe(screen.getByRole('tab', { name, selected: true }));
  }
});
