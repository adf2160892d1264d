import { expect, test } from 'vitest';
import { arrangementOf } from './terminal-layout.ts';

test.each([
  [{}, 'rows'],
  [{ isLow: true }, 'tabs'],
  [{ isLow: true, memberCount: 4 }, 'tabs'],
  [{ isLow: true, memberCount: 2 }, 'columns'],
  [{ isLow: true, layout: 'all' }, 'columns'],
  [{ isLow: true, isTypingToAll: true }, 'columns'],
  [{ layout: 'one' }, 'tabs'],
  [{ layout: 'all', memberCount: 5 }, 'tabs'],
])('with %o, the terminals are in %s', (facts, arrangement) => {
  expect(arrangementOf({ memberCount: 3, layout: null, isLow: false, isTypingToAll: false, ...facts })).toBe(
    arrangement,
  );
});
