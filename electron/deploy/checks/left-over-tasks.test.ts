import { expect, test } from 'vitest';
import { outlineOfTask } from '../../../member/tasks/outline-task.ts';
import { leftOverText } from './left-over-tasks.ts';

const rule = (id: string, outlet: string, measurement = 'm') => ({
  id,
  outline: outlineOfTask({ id, script: `stream|from().measurement('${measurement}')|alert()${outlet}` }),
});
const task = (id: string, topic: string) => rule(id, `.topic('${topic}')`);

test('names the tasks that stay in the topic of a new one', () => {
  const [fresh, others] = [task('new', 'infra'), [task('other', 'db'), rule('broken', '.nope()')]];
  expect(leftOverText(fresh, others)).toBeUndefined();
  expect(leftOverText(fresh, [...others, task('old', 'infra')])).toMatch(/^The task old keeps running.*both will page/);
  expect(leftOverText(fresh, [task('a', 'infra'), task('b', 'infra')])).toContain('the same topic: task a, task b.');
});

test('names a task with the same handlers in its script, if it watches the same measurement', () => {
  const staying = [rule('old', '.slack()'), rule('other', '.slack()', 'n')];
  expect(leftOverText(rule('new', '.slack()'), staying)).toMatch(/^The task old keeps running.*same receivers/);
});
