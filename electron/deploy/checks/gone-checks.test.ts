import { expect, test } from 'vitest';
import { goneChecks } from './gone-checks.ts';

const [asking, plain] = ['var alertsEndWhenGone = 10m', 'stream'].map((script) => ({
  steps: [{ wanted: { script } }],
}));

test.each([
  ['an original', undefined, [asking]],
  ['a mixed cluster', { members: [{ release: '0.6.0' }, { release: '0.5.0' }] }, [asking]],
  ['members that name no release', { members: [{}] }, [asking]],
  ['a new cluster', { members: [{ release: '0.6.0' }, { release: '0.10.0' }] }, []],
])('a plan for %s says whether gone series stay open', async (_, view, noted) => {
  const checks = await goneChecks([asking, plain], [{ api: { read: () => Promise.resolve(view) } }]);
  expect([...checks.keys()]).toEqual(noted);
});
