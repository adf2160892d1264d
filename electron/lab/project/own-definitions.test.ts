import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readSamples } from '../data/samples.ts';
import { withoutUntouchedSamples } from './own-definitions.ts';

const samples = await readSamples(join(import.meta.dirname, '../../../resources'), 'http://127.0.0.1:19080');
const [high, inline] = samples.tasks;
const inbox = { ...samples.handlers[0], match: '' };

test.for([
  ['a task of its own', [high, inline, { ...high, id: 'own', script: 'stream' }], [inbox], [], ['own']],
  ['a changed sample', [{ ...high, script: `${high.script}// mine` }, inline], [inbox], [], ['cpu_high', 'inbox']],
  ['a tested sample', [high, inline], [inbox], ['cpu_inline'], ['cpu_inline']],
  ["a handler on a sample's topic", [high, inline], [{ ...inbox, id: 'chat' }], [], ['cpu_high', 'chat']],
])('a lab with %s exports only what the user needs', async ([, tasks, handlers, tested, ids]) => {
  const own = await withoutUntouchedSamples({ tasks, handlers }, samples, tested);
  expect([...own.tasks, ...own.handlers].map(({ id }) => id)).toEqual(ids);
});
