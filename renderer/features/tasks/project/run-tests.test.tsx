import { act, cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { aHost } from '../../../../electron/contract/testing/states.ts';
import { feedWorld } from '../../../state/store.ts';
import { FakeHost } from '../../../testing/fake-host.ts';
import { wallNow } from '../../../ui/clock.ts';
import { LabProvider } from '../../../shared/app/lab-context.tsx';
import { RunTests } from './run-tests.tsx';

afterEach(cleanup);

test('runs all tests on the current scripts, and shows first which alerts differ', async () => {
  const host = new FakeHost({ state: aHost() });
  const body = JSON.stringify({ tasks: [{ id: 'cpu_high', script: 'the current script' }] });
  const bridge = {
    ...host.bridge,
    request: async (name, input) =>
      name === 'api.read' ? { ok: true, value: { status: 200, body } } : host.bridge.request(name, input),
  };
  render(
    <LabProvider handle={{ bridge, feed: feedWorld(bridge, wallNow) }}>
      <RunTests />
    </LabProvider>,
  );
  await act(async () => fireEvent.click(screen.getByRole('button', { name: 'Run tests' })));
  expect(screen.getByRole('status').textContent).toBe('1 of 2 tests failed.');
  expect(host.asked.at(-1).input).toEqual({ tasks: { cpu_high: { script: 'the current script', vars: {} } } });
  const rows = screen.getAllByRole('listitem').map((row) => row.textContent);
  expect(rows[0]).toMatch(/^tests\/web-03-runs-hot/);
  expect(rows[1]).toMatch(/^−.*cpu_high:web-03 is CRITICALexpected, did not fire$/);
  expect(rows[2]).toMatch(/^\+.*cpu_high:web-03 is WARNINGfired, not expected$/);
});
