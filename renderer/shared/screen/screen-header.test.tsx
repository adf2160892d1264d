import { fireEvent, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { renderLab } from '../../testing/render-lab.tsx';
// These views are lazy-loaded. Importing them here makes them open immediately.
import '../../features/data/generator-view.tsx';
import '../../features/data/influx-view.tsx';
import '../../features/data/lines-view.tsx';

test('the arrow keys move through all views of a screen without losing the focus', async () => {
  const lab = await renderLab('topology', { screen: 'data', views: { data: 'generator' } });
  await lab.pass(1_000);
  screen.getByRole('tab', { name: 'Generator' }).focus();
  for (const name of ['Write points', 'InfluxDB', 'Generator']) {
    fireEvent.keyDown(document.activeElement ?? document.body, { key: 'ArrowRight' });
    await lab.pass(1_000);
    expect(screen.queryByText('Opening Data')).toBeNull();
    expect(document.activeElement).toBe(screen.getByRole('tab', { name, selected: true }));
  }
});
