import { fireEvent, screen } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { renderLab } from '../testing/render-lab.tsx';

vi.hoisted(() => vi.spyOn(navigator, 'userAgent', 'get').mockReturnValue('Macintosh'));

test('on a Mac, no shortcut takes a key that moves the cursor or edits in a text field', async () => {
  await renderLab('topology', { dockTab: 'logs' });
  const field = screen.getByRole('searchbox', { name: 'Filter lines' });
  const arrows = ['ArrowLeft', 'ArrowRight', 'Backspace'].flatMap((key) => [
    { key, altKey: true },
    { key, metaKey: true },
  ]);
  const letters = Array.from('abdefhknoptvwy', (key) => ({ key, ctrlKey: true }));
  const keys = [...arrows, ...letters].flatMap((key) => [key, { ...key, shiftKey: true }]);
  expect(keys.filter((key) => !fireEvent.keyDown(field, key))).toEqual([]);
  expect(fireEvent.keyDown(document.body, { key: 'ArrowLeft', altKey: true })).toBe(false);
  expect(fireEvent.keyDown(field, { key: 'k', metaKey: true })).toBe(false);
});
