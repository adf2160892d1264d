import { expect, test } from 'vitest';
import { withMacPackages } from './search-path.ts';

test("adds the missing package folders after the user's own", () => {
  expect(withMacPackages('/usr/local/bin:/usr/bin')).toBe('/usr/local/bin:/usr/bin:/opt/homebrew/bin:/opt/local/bin');
});
