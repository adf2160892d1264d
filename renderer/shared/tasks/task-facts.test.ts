import { expect, test } from 'vitest';
import { factsOf } from './task-facts.ts';

test('finds a topic that a variable names', () => {
  const script = `var team string\nvar suffix = '-alerts'\n// .topic('old')\nstream|from().measurement('cpu')|alert().topic(team + suffix)`;
  const vars = { team: { type: 'string', value: 'shop', description: '' } };
  expect(factsOf({ id: 'cpu', script, vars })).toMatchObject({
    name: 'cpu',
    hasHandlers: false,
    topics: ['shop-alerts'],
    measurements: ['cpu'],
  });
});

test('calls a rule of Chronograf by its own name', () => {
  const script = `var name = 'Disk almost full'\nvar every = 30s\nvar data = batch|query('SELECT 1').every(every)`;
  expect(factsOf({ id: 'chronograf-v1-1b2c', script, vars: null })).toMatchObject({
    name: 'Disk almost full',
  });
  expect(factsOf({ id: 'disk', script, vars: null }).name).toBe('disk');
});
