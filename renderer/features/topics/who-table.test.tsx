import { render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { WhoTable } from './who-table.tsx';

test('the topic of a script’s own handler does not say that nobody is notified', () => {
  render(<WhoTable topic="main:door:alert2" rows={[]} events={[]} chosen={null} />);
  expect(screen.getByText('The task sends these alerts itself.')).toBeTruthy();
  expect(screen.queryByText(/Nobody is notified/)).toBeNull();
});
