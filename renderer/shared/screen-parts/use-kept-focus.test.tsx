import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { Segmented } from '../../ui/segmented.tsx';
import { useKeptFocus } from './use-kept-focus.ts';

afterEach(cleanup);

const names = ['Views', 'Member', 'Range'];

function Header() {
  return (
    <header ref={useKeptFocus()}>
      {names.map((name) => (
        <Segmented
          key={name}
          label={name}
          areTabs={name !== 'Range'}
          value="2"
          onChange={() => {}}
          segments={['1', '2'].map((value) => ({ value, label: `${name} ${value}` }))}
        />
      ))}
    </header>
  );
}

test.each(names)('%s keeps the focus when a screen that has loaded replaces its header', (name) => {
  const { rerender } = render(<Header key="loading" />);
  screen.getByText(`${name} 2`).focus();
  rerender(<Header key="loaded" />);
  expect(document.activeElement).toBe(screen.getByText(`${name} 2`));
});
