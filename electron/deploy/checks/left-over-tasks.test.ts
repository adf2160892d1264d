import { expect, test } from 'vitest';
import { leftOverText } from './left-over-tasks.ts';

const task = (id: string, topic: string) => ({ id, outlets: [{ topic, id: [] }] });

test('names the tasks that stay in the topic of a new one', () => {
  const [fresh, others] = [task('new', 'infra'), [task('other', 'db'), { id: 'udf', outlets: null }]];
  expect(leftOverText(fresh, others)).toBeUndefined();
  expect(leftOverText(fresh, [...others, task('old', 'infra')])).toMatch(/^The task old keeps running.*both will page/);
  expect(leftOverText(fresh, [task('a', 'infra'), task('b', 'infra')])).toContain('the same topic: task a, task b.');
});
