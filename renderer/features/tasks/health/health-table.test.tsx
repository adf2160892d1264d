import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { aHost } from '../../../../electron/contract/testing/states.ts';
import { readAgain } from '../../../shared/api/read-again.ts';
import { renderLab } from '../../../testing/render-lab.tsx';
// This view is lazy-loaded. Importing it here makes it open immediately.
import '../tasks-screen.tsx';

test.each(['fields=modified', 'fields=health'])(
  'shows the age of its oldest reading while the answers for %s stay away',
  async (part) => {
    const { host, pass } = await renderLab('topology', { screen: 'tasks' });
    const shownAge = () => screen.getByText(/^This list was/).querySelector('span');
    readAgain();
    await pass(1_000);
    expect(shownAge()).toBeNull();
    const request = host.bridge.request.bind(host.bridge);
    host.bridge.request = (name, input) =>
      input?.path?.includes(part) ? new Promise(() => undefined) : request(name, input);
    await pass(17_000);
    expect([shownAge().textContent, shownAge().dataset.stale]).toEqual([
      expect.stringMatching(/^read 1[6-8] s ago$/),
      'true',
    ]);
  },
);

test("shows the members' warnings about their differences by name, and says what is unknown", async () => {
  const { host, pass } = await renderLab('topology', { screen: 'tasks' });
  const members = aHost().members.map(({ id }, index) => ({ id, api: `10.0.0.${index + 1}:9092` }));
  const differences = ['owners differ in [smtp] port: one version on 10.0.0.1:9092, another on 10.0.0.2:9092'];
  const unknown = [{ api: '10.0.0.3:9092', reason: 'it runs an older release' }];
  host.options.api['GET /cluster'] = () => ({ members, comparison: { result: 'different', differences, unknown } });
  readAgain();
  await pass(1_000);
  const { children } = screen.getByRole('list', { name: 'Differences between members' });
  expect(Array.from(children, ({ textContent }) => textContent)).toEqual([
    'Owners differ in [smtp] port: one version on kapacitor-1, another on kapacitor-2.',
    expect.stringMatching(/^An older release runs on kapacitor-3, so it is unknown/),
  ]);
});
