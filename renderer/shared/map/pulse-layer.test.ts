import { expect, test } from 'vitest';
import { flightsOf } from './pulse-layer.tsx';

const names: Readonly<Record<string, string>> = { a: 'kapacitor-1', b: 'kapacitor-2', c: 'kapacitor-3' };
const seen = (observation: Record<string, unknown>) =>
  flightsOf({ member: 'kapacitor-1', at: 0, observation }, (id) => names[id] ?? id).map(
    ({ from, to, isRumour, after }) => `${after}: ${from} to ${to}${isRumour ? ', rumour' : ''}`,
  );

test('draws probes, their answers, probes through others, and rumours in the direction in which they travelled', () => {
  expect(seen({ kind: 'probe-started', member: 'b' })).toEqual(['0: kapacitor-1 to kapacitor-2']);
  expect(seen({ kind: 'probe-acked', member: 'b' })).toEqual(['0: kapacitor-2 to kapacitor-1']);
  expect(seen({ kind: 'probe-indirect', member: 'b', relays: ['c'] })).toEqual([
    '0: kapacitor-1 to kapacitor-3',
    '1: kapacitor-3 to kapacitor-2',
  ]);
  expect(seen({ kind: 'suspected', member: 'b', from: 'c' })).toEqual(['0: kapacitor-3 to kapacitor-1, rumour']);
  // Nothing is drawn here, because the observer (`a`) raised the suspicion itself, so no message travelled.
  expect(seen({ kind: 'suspected', member: 'b', from: 'a' })).toEqual([]);
  expect(seen({ kind: 'data-received', points: 1 })).toEqual([]);
});
