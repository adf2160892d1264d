import { render, screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { LabProvider } from '../../shared/app/lab-context.tsx';
import { renderLab } from '../../testing/render-lab.tsx';
import { LastHour } from './last-hour.tsx';

const version = (limit: number) => ({
  script: `stream
    |from()
        .measurement('cpu')
    |alert()
        .crit(lambda: "usage_idle" < ${limit})
        .topic('cpu')`,
  dbrps: [{ db: 'telegraf', rp: 'autogen' }],
  vars: {},
});

test('plays the last hour through both versions, and counts their alerts', async () => {
  const { tabs, user, pass } = await renderLab('remote');
  const [tab] = tabs.store.getState().tabs;
  if (tab === undefined) throw new Error('the window has no tab');
  render(
    <LabProvider handle={tab.handle}>
      <LastHour versions={{ before: version(1_000), after: version(-1) }} />
    </LabProvider>,
  );
  const part = within(screen.getByRole('region', { name: 'The last hour' }));
  await user.click(part.getByRole('button', { name: 'Test both versions' }));
  await pass(500);
  const counts = part.getAllByText(/ alerts?$/).map(({ textContent }) => Number(/\d+/.exec(textContent)?.[0]));
  expect(counts[0]).toBeGreaterThan(10);
  expect(counts[1]).toBe(0);
  expect(part.getByRole('status').textContent).toMatch(
    /^With this change, the task would have raised .*0 alerts instead of .*\d alerts\.$/,
  );
});
