import { expect, test } from 'vitest';
import { problem } from '../../../electron/contract/verdict/problem.ts';
import { handlerProblems } from '../../shared/verdict/handler-problems.ts';
import { searchBlocks, topicBlocks, unfoldedLines } from './topic-blocks.ts';

function row(topic: string, ids: string) {
  const handlers = ids.split('').map((id) => ({ id, topic, kind: 'slack', match: '', options: { channel: `#${id}` } }));
  return { topic, name: topic, inline: [], state: { handlers } };
}

const backlogs = [
  { topic: 'web', handler: 'g', state: 'failing' },
  { topic: 'web', handler: 'z', state: 'behind' },
];
const troubles = handlerProblems([problem('handler-unusable', 'at-risk', '', { subjects: ['f of topic web'] })]);
const blocks = topicBlocks([row('db', 'a'), row('web', 'abcdefg')], { backlogs, troubles, alerts: [] });
const listIds = (lines) => lines.map(({ handler }) => handler.id).join('');

test('failing topics and handlers come first, and only healthy handlers fold', () => {
  expect(blocks.map(({ lines }) => listIds(unfoldedLines(lines, null)))).toEqual(['fgabcz', 'a']);
});

test('a search finds a handler that would be folded', () => {
  expect(searchBlocks(blocks, '#E').map(({ lines }) => listIds(lines))).toEqual(['e']);
});
