import { expect, test } from 'vitest';
import { copyOf } from './scenario-copy.ts';

const failover = { name: 'failover', title: 'Failover' };

test('a copy keeps the comments and the steps’ titles', () => {
  expect(copyOf(failover, '# why\ntitle: Failover\nsteps:\n  - title: One\n', [failover])).toEqual({
    name: 'my-failover',
    text: '# why\ntitle: "Failover (copy)"\nsteps:\n  - title: One\n',
  });
});

test('a copy never replaces another scenario', () => {
  const first = { name: 'my-failover', title: 'Failover (copy)' };
  expect(copyOf(first, 'title: >-\n  Failover\n  (copy)\nabout: 1s', [failover, first])).toEqual({
    name: 'my-failover-2',
    text: 'title: "Failover (copy 2)"\nabout: 1s',
  });
});

test('a title stays text', () => {
  expect(copyOf({ name: 'a', title: '$& "b": c' }, 'title: x', []).text).toBe('title: "$& \\"b\\": c (copy)"');
});
