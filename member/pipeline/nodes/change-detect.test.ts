import { expect, test } from 'vitest';
import { parsePage } from '../engine/stored-groups.ts';
import { CopyingScript } from '../testing/copying-script.ts';

test.each([
  ['', 1],
  [`|derivative('v')`, 0],
])('changeDetect%s saves %i rows while it runs, and its last value when it stops', (below, rows) => {
  const script = new CopyingScript(`data|changeDetect('v')${below}`);
  const listStates = () => [...script.saved].filter(([key]) => key !== 'nodes').map(([, row]) => row);
  script.write('m,h=a v=7');
  script.run.wake(10_000);
  expect(listStates()).toHaveLength(rows);

  script.run.close();
  expect(listStates().flatMap((page) => parsePage(page, 0))).toMatchObject([{ state: ['float', 7] }]);
});
