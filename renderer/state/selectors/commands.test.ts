import { expect, test } from 'vitest';
import { shellWord } from '../../../electron/contract/shell-word.ts';
import { scenarioCommand, showTopicCommand } from './commands.ts';

test('a name is quoted, so that pasting the command does not run it', () => {
  const name = 'disk full $(echo hi)';
  expect([showTopicCommand(name), scenarioCommand(name)]).toEqual([
    `kapacitor show-topic ${shellWord(name)}`,
    `kapacitor-lab scenario ${shellWord(name)}`,
  ]);
});
