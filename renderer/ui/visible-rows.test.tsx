import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { giveLayout } from '../testing/layout-stand-in.ts';
import { ButtonMenu } from './menu.tsx';
import { positionIn, VisibleRows } from './visible-rows.tsx';

// Every element is 50 px high, so one row is in view.
beforeEach(() => giveLayout({ width: 500, height: 50 }));
afterEach(cleanup);

const names = (count: number) => Array.from({ length: count }, (_, index) => `row ${index}`);
const drawn = () => screen.getAllByRole('listitem').map((row) => Number(row.dataset.index));

function List({ rows, chosen = -1 }) {
  return (
    <ul style={{ overflowY: 'auto' }}>
      <VisibleRows as="li" rows={rows} keyOf={String} rowPx={50} chosen={chosen}>
        {(name, place, index) => (
          <li {...place} {...positionIn(rows, index)}>
            <button>{name}</button>
          </li>
        )}
      </VisibleRows>
    </ul>
  );
}

test('draws a short list whole', () => {
  render(<List rows={names(100)} />);
  expect(screen.getByRole('list').children).toHaveLength(100);
});

test('draws of a long list the rows in view, its ends, the chosen row, and the focused one with its neighbours', () => {
  render(<List rows={names(2_000)} chosen={700} />);
  expect(drawn()).toEqual([0, 1, 2, 3, 4, 5, 6, 700, 1_999]);
  fireEvent.focus(screen.getByText('row 4'));
  const list = screen.getByRole('list');
  // The list's first element moves up as the list scrolls.
  list.firstElementChild.getBoundingClientRect = () => ({ top: -list.scrollTop });
  fireEvent.scroll(list, { target: { scrollTop: 50_000 } });
  expect(drawn()).toEqual([0, 3, 4, 5, 700, ...Array.from({ length: 13 }, (_, at) => 994 + at), 1_999]);
  const gaps = [...list.querySelectorAll('[data-gap]')].map((gap) => parseFloat(gap.style.height) || 0);
  expect(gaps.reduce((sum, px) => sum + px) + 50 * drawn().length).toBe(100_000);
  expect(screen.getByText('row 700').parentElement.getAttribute('aria-posinset')).toBe('701');
});

test('a long menu reaches its end with End, and any item by typing', async () => {
  const run = vi.fn();
  const items = names(2_000).map((name) => ({ name, run: () => run(name) }));
  render(<ButtonMenu label="Topics" groups={[items]} trigger={<button>Open</button>} />);
  await userEvent.keyboard('{Tab}{Enter}{End}');
  await vi.waitFor(() => expect(document.activeElement.textContent).toBe('row 1999'));
  expect(screen.getAllByRole('menuitem').length).toBeLessThan(40);
  await userEvent.keyboard('w 1235{Backspace}4');
  expect(screen.getByRole('menu').textContent).toBe('1 of 2000 contain “w 1234”row 1234');
  await userEvent.keyboard('{Enter}');
  expect(run.mock.calls).toEqual([['row 1234']]);
});
