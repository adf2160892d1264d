import { cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { ButtonMenu } from './menu.tsx';
import { Overlays } from './overlays.tsx';

afterEach(cleanup);

function Screen() {
  return (
    <main>
      <ButtonMenu label="Marks" groups={[[{ name: 'two is down', run: () => {} }]]} trigger={<button>Open</button>} />
      <Overlays />
    </main>
  );
}

test.each([
  ['is the first one', <main key="none" />],
  ['replaces another one', <Screen key="earlier" />],
])('a menu opens at once, and stays open, on a screen that %s', async (_, earlier) => {
  const { rerender } = render(earlier);
  rerender(<Screen />);
  await userEvent.keyboard('{Tab}{Enter}');
  const item = screen.getByRole('menuitem');
  expect(screen.getByRole('main').contains(item)).toBe(true);
  rerender(<Screen />);
  expect(document.activeElement).toBe(item);
});
