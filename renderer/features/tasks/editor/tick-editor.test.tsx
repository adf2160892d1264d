import { act, cleanup, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { aHost } from '../../../../electron/contract/testing/states.ts';
import { FakeHost } from '../../../testing/fake-host.ts';
import { giveLayout } from '../../../testing/layout-stand-in.ts';
import { feedWorld } from '../../../state/store.ts';
import { wallNow } from '../../../ui/clock.ts';
import { LabProvider } from '../../../shared/app/lab-context.tsx';
import { TickEditor } from './tick-editor.tsx';

beforeEach(() => {
  giveLayout();
  vi.useFakeTimers();
});
afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

test('underlines an error within 300 ms, and says what is wrong under its line', async () => {
  const host = new FakeHost({ state: aHost() });
  const handle = { bridge: host.bridge, feed: feedWorld(host.bridge, wallNow) };
  const editor = (script: string) => (
    <LabProvider handle={handle}>
      <TickEditor label="TICKscript of cpu" value={script} />
    </LabProvider>
  );
  const right = "stream\n    |from()\n        .measurement('cpu')\n    |log()\n";
  const { container, rerender } = render(editor(right));
  await act(() => vi.advanceTimersByTimeAsync(300));
  expect(container.querySelector('.cm-problem')).toBeNull();

  rerender(editor(right.replace('measurement', 'measurment')));
  await act(() => vi.advanceTimersByTimeAsync(300));
  const text = 'from() has no property or node named measurment.';
  expect(container.querySelector('.cm-lintRange-error')?.textContent).toBe('measurment');
  expect(container.querySelector('.cm-problem')?.textContent).toBe(text);
  expect(screen.getByRole('alert').textContent).toBe(text);

  rerender(editor(right));
  await act(() => vi.advanceTimersByTimeAsync(300));
  expect(container.querySelector('.cm-problem')).toBeNull();
});
