import { expect, test } from 'vitest';
import { keyTable } from '../shared/app/keys.ts';
import { mainScreens } from './places.tsx';

test('the table of shortcuts has a number for every screen', () => {
  expect(keyTable.map(({ keys }) => keys)).toContain(`Ctrl 1 … ${mainScreens(true).length}`);
});
