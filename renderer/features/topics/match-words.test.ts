import { expect, test } from 'vitest';
import { matchWords } from './match-words.ts';

test('only known matches become words', () => {
  const text = "taskName() == 'a' OR taskName() == 'b'";
  expect(['level() == CRITICAL', "taskName() == 'a'", text].map(matchWords)).toEqual([
    { kind: 'words', text: 'Critical ones' },
    { kind: 'rule', task: 'a' },
    { kind: 'code', text },
  ]);
});
