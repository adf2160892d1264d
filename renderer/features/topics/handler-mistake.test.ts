import { expect, test } from 'vitest';
import { explainRefusal } from './handler-mistake.ts';

test.each([
  [
    'failed to create handler: log path must be absolute: a is not absolute',
    'options.path',
    'Enter the full path of the file.',
  ],
  ['failed to create handler: invalid file mode 400', 'options.mode', 'Invalid file mode 400'],
  ['connect ECONNREFUSED 127.0.0.1:9092', undefined, 'kapacitor-1 is not responding.'],
  ['the store is in read-only mode', undefined, 'the store is in read-only mode'],
])('explains %s', (error, field, message) => {
  expect(explainRefusal(error, { kind: 'log' }, 'kapacitor-1')).toEqual({ field, message });
});
