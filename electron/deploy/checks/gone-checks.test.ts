import { expect, test } from 'vitest';
import { Outlines } from '../routes/outlines.ts';
import { stubClient } from '../testing/stub-client.ts';
import { checkGoneSeries } from './gone-checks.ts';

const [asking, plain] = ['', '// '].map((start) => ({
  steps: [
    {
      wanted: {
        script: `${start}var alertsEndWhenGone = 10m\nvar alertsGoneWithin = ['host']\nstream|from().groupBy('host')|alert()`,
      },
    },
  ],
}));

test.each([
  ['an original', undefined, [asking]],
  ['members that are too old', { members: [{ release: '0.9.0' }] }, [asking]],
  ['our members', { members: [{ release: '0.10.0' }] }, []],
])('a plan for %s says whether gone series stay open', async (_, view, noted) => {
  const checks = await checkGoneSeries([asking, plain], [{ api: stubClient(() => view ?? 404) }], new Outlines());
  expect([...checks.keys()]).toEqual(noted);
});
