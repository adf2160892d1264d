import { expect, test } from 'vitest';
import { complaintOf, messagesOf } from './judge-pages.ts';

const round = { host: 'web-03', raisedAt: 0, withinMs: 15_000 };

// The incident ends after 10 s.
test.for([
  ['CRITICAL 3, OK 13', null],
  ['WARNING 2, CRITICAL 3, WARNING 12, OK 13', null],
  ['OK 1 web-01, CRITICAL 3 load, OK 13 load', null],
  ['CRITICAL 3 web-01, OK 13 web-01', expect.stringContaining('no page')],
  ['CRITICAL 16, OK 17', expect.stringContaining('no page')],
  ['CRITICAL 3, CRITICAL 5, OK 13', '2 pages arrived for one incident'],
  ['CRITICAL 3, OK 5', 'an OK arrived while the incident lasted'],
  ['CRITICAL 3, OK 13, OK 14', 'its OK arrived 2 times'],
  ['CRITICAL 3, OK 26', expect.stringContaining('no OK')],
  ['OK 11, CRITICAL 12', expect.stringContaining('no OK')],
])('the inbox gets %s', ([text, complaint]) => {
  const inbox = text.split(', ').map((one) => {
    const [level, second, event = 'web-03'] = one.split(' ');
    return { level, event, message: '', at: second * 1_000, eventAt: second * 1_000 };
  });
  expect(complaintOf(round, 10_000, messagesOf(round, inbox))).toEqual(complaint);
});

const pager = { kind: 'post', url: 'http://inbox/pager' };
const [slack, file] = [{ kind: 'slack' }, { kind: 'log' }];

test.for([
  [pager.url, [pager, slack, slack], null],
  [pager.url, [slack, file], 'no page arrived at http://inbox/pager within 15 s'],
  ['log', [file], null],
  [undefined, [pager, slack], null],
  [undefined, [slack, pager, pager], '2 pages arrived for one incident'],
  [undefined, [file], 'no page arrived within 15 s'],
])('the receiver is %s, and the alert goes to %j', ([receiver, targets, complaint]) => {
  const sent = (level, at) => targets.map((target) => ({ ...target, level, event: 'web-03', at, eventAt: at }));
  const own = { ...round, receiver };
  expect(complaintOf(own, 10_000, messagesOf(own, [...sent('CRITICAL', 3_000), ...sent('OK', 13_000)]))).toBe(
    complaint,
  );
});

test.for([
  [[pager, { ...pager, url: 'http://inbox/old' }], '2 pages arrived for one incident'],
  [[pager], null],
  [[file], null],
])('an older exercise counts %j together', ([targets, complaint]) => {
  const sent = (level, at) => targets.map((target) => ({ ...target, level, event: 'web-03', at, eventAt: at }));
  const older = { ...round, countsTogether: true };
  const messages = messagesOf(older, [...sent('CRITICAL', 3_000), ...sent('OK', 13_000)]);
  expect(complaintOf(older, 10_000, messages)).toBe(complaint);
});
