import { expect, test } from 'vitest';
import { Conversation } from './testing/conversation.ts';

function logOf(...lines) {
  const conversation = new Conversation();
  for (const line of lines) conversation.play(line);

  const decided = conversation.member.world.logs.filter(({ message }) => message === 'level decided');
  return decided.map(({ level, fields }) => [level, Object.fromEntries(fields)]);
}

const task = 'task data|alert().crit(lambda: "v" > 5)…';

test('the debug log names the rule that has decided a change, and leaves out repeats', () => {
  expect(logOf(task, '1s point a v=1', '2s point a v=9', '3s point a v=9')).toEqual([
    [
      'debug',
      {
        id: 'a',
        level: 'CRITICAL',
        outcome: 'publish',
        rule: 'sure',
        reason: 'Nothing suggests that this member lacks data.',
      },
    ],
  ]);
});

test('the debug log has a question, and then the level that nobody has objected to', () => {
  const lines = ['1s point a v=1', '2s another member publishes CRITICAL a of 2s', '3s point a v=1'];
  expect(logOf(task, ...lines, 'nobody answers')).toMatchObject([
    ['debug', { level: 'OK', rule: 'against-others', outcome: 'ask' }],
    ['debug', { level: 'OK', rule: 'against-others', outcome: 'publish' }],
  ]);
});
