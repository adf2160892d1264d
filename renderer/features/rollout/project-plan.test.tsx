import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { ProjectChoices } from './project-plan.tsx';

afterEach(cleanup);

test.for([
  ['a whole project offers', { lab: 'rules' }, 1],
  ["one rule doesn't offer", { lab: 'rules', task: 'cpu' }, 0],
])('the review of %s to prune', ([, source, count]) => {
  render(<ProjectChoices source={source} project={{ environments: ['staging'] }} onChange={() => undefined} />);
  expect(screen.getByLabelText('Environment')).toBeTruthy();
  expect(screen.queryAllByRole('checkbox', { name: 'Prune what has no file' })).toHaveLength(count);
});
