import { expect, test } from 'vitest';
import { keyGroups } from '../shared/app/keys.ts';
import { mainScreens } from './places.tsx';

test('the table of shortcuts has a number for every screen', () => {
  expect(keyGroups.flatMap(({ lines }) => lines).flatMap(({ keys }) => keys)).toContain(
    `Ctrl 1 … ${mainScreens(true).length}`,
  );
});
