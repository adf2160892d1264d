import { expect, test } from 'vitest';
import { outlineOfTask } from '../../../../member/tasks/outline-task.ts';
import { findSending } from './task-receivers.ts';

const topics = {
  web: [
    { id: 'hook', kind: 'post', options: { url: 'https://u:secret@tickets.example.com/key' } },
    { id: 'on', kind: 'publish', options: { topics: ['pager'] } },
  ],
  pager: [{ id: 'page', kind: 'pagerduty2' }],
  others: [{ id: 'rule-b', kind: 'slack', match: "taskName() == 'b'" }],
};
const wiring = {
  handlersOf: (topic) => topics[topic]?.map((handler) => ({ topic, match: '', options: {}, ...handler })) ?? null,
  services: { globals: [], obstacle: () => null },
};

test.for([
  [".topic('web')", ['PagerDuty', 'tickets.example.com'], null],
  [".topic('others')", [], 'Nobody'],
  [".topic('unread').slack().channel('#ops')", ['ops'], 'Not read yet'],
])('names the receivers of %s', ([outlet, names, note]) => {
  const outline = outlineOfTask({ id: 'a', script: `stream|from()|alert().crit(lambda: TRUE)${String(outlet)}` });
  expect(findSending(outline, wiring, null)).toMatchObject({ note, receivers: names.map((name) => ({ name })) });
});
