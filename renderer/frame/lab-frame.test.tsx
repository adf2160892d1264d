import { screen } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { renderLab } from '../testing/render-lab.tsx';

test('while the code of a view is loaded, its title and the other views stay', async () => {
  const view = '../features/data/influx-view.tsx';
  const ended = new Promise((resolve) => onTestFinished(() => resolve(vi.doUnmock(view))));
  vi.doMock(view, async (load) => ended.then(() => load()));
  await renderLab('topology', { screen: 'data', views: { data: 'influxdb' } });
  expect(screen.getByText('Opening Data')).toBeTruthy();
  expect(screen.getByRole('heading', { name: 'Data' })).toBeTruthy();
  expect(screen.getByRole('tab', { name: 'InfluxDB', selected: true })).toBeTruthy();
});
