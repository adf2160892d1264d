import { expect, test } from 'vitest';
import { sampleTemplateTasks } from './template-sample.ts';

test('takes the unusual tasks among thousands, in whatever order they come', () => {
  const tasks = Array.from({ length: 2_000 }, (_, index) => ({
    id: `t${index}`,
    dbrps: [{ db: index === 1_500 ? 'other' : 'telegraf', rp: 'autogen' }],
    vars: { host: { value: `h${index}` }, ...(index === 777 && { field: { value: 'rare' } }) },
  }));

  const sample = sampleTemplateTasks(tasks);
  expect(new Set(sample).size).toBe(12);
  expect(sample).toEqual(expect.arrayContaining([tasks[777], tasks[1_500]]));
  expect(sampleTemplateTasks(tasks.toReversed())).toEqual(sample);
});
