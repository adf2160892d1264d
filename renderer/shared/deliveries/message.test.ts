import { expect, test } from 'vitest';
import type { InboxDelivery } from '../../../electron/contract/inbox.ts';
import { userShell } from '../../../electron/contract/shell-word.ts';
import { fakeDeliveries } from '../../testing/fake-inbox.ts';
import { curlOf, messageOf, readerOf, titleOf } from './message.ts';
import { withPage } from './use-inbox.ts';

const all = fakeDeliveries(1_000_000);
const of = (kind: string, part: Partial<InboxDelivery> = {}): InboxDelivery => {
  const found = all.findLast((delivery) => delivery.kind === kind) ?? all[0];
  if (found === undefined) throw new Error('there are no deliveries');
  return { ...found, kind, ...part };
};

test('names each delivery by where it goes and who reads it', () => {
  const named = ['slack', 'smtp', 'pagerduty2', 'post'].map((kind) => [titleOf(of(kind)), readerOf(of(kind))]);
  expect(named).toEqual([
    ['Slack, #ops', 'What #ops sees'],
    ['Mail to lead@example.com', 'What lead@example.com sees'],
    ['PagerDuty incident', 'What the person on call sees'],
    ['POST to /pager', 'What a program receives'],
  ]);
  expect(titleOf(of('tcp', { to: 'h:5000', body: 'x' }))).toBe('TCP, h:5000');
});

test('reads what a person sees from the request', () => {
  expect(messageOf(of('slack'))).toMatchObject({ author: 'kapacitor', text: 'cpu_high:web-03 is CRITICAL' });
  expect(messageOf(of('smtp'))).toMatchObject({
    subject: 'cpu_high:web-03 is CRITICAL',
    from: 'kapacitor@example.com',
  });
  expect(messageOf(of('pagerduty2'))).toMatchObject({ title: 'cpu_high:web-03 is CRITICAL', isOver: false });
  expect(messageOf(of('pushover', { body: 'message=a+b&device=phone&title=T' }))).toEqual({
    kind: 'chat',
    place: 'phone',
    author: 'T',
    text: 'a b',
  });
  // If the body is not in the service's format, for example because it is truncated, it is treated as a plain event.
  expect(messageOf(of('slack', { body: '{"channel":' }))).toEqual({ kind: 'event' });
});

test.runIf(userShell === 'posix')('the curl command sends the same request, also with quotes in it', () => {
  const url = 'http://h/a';
  expect(
    curlOf(
      of('post', {
        url,
        headers: [
          ['Host', 'h'],
          ['X-A', "it's"],
        ],
        body: "{'a'}\n",
      }),
    ),
  ).toBe(String.raw`curl -X POST http://h/a -H 'X-A: it'\''s' --data-raw '{'\''a'\''}'`);
  expect(curlOf(of('smtp'))).toBeNull();
});

test('new deliveries come first, and those from before the inbox was emptied go', () => {
  const [one, two, three] = all;
  if (one === undefined || two === undefined || three === undefined) throw new Error('three deliveries are needed');
  const seqs = (known: readonly InboxDelivery[]): readonly number[] => known.map(({ seq }) => seq);
  const first = withPage([], { first: 1, deliveries: [one, two] });
  expect(seqs(first)).toEqual([2, 1]);
  expect(seqs(withPage(first, { first: 2, deliveries: [three] }))).toEqual([3, 2]);
  expect(withPage(first, { first: 1, deliveries: [] })).toBe(first);
  expect(seqs(withPage(first, { first: 4, deliveries: [] }))).toEqual([]);
  // After the page has reconnected, everything is sent again.
  expect(seqs(withPage(first, { first: 1, deliveries: [one, two, three] }))).toEqual([3, 2, 1]);
});

test.each([
  ['bigpanda', { description: 'hot', status: 'ok', host: 'web-1' }, true],
  ['servicenow', { records: [{ description: 'hot', node: 'web-1', severity: '0' }] }, true],
  ['servicenow', { records: [{ description: 'hot', node: 'web-1', severity: '5' }] }, false],
  ['servicenow', { records: [{ description: 'hot', node: 'web-1', severity: '1' }] }, false],
  ['zenoss', { data: [{ summary: 'hot', device: 'web-1', severity: 'Clear' }] }, true],
  ['zenoss', { data: [{ summary: 'hot', device: 'web-1', severity: 0 }] }, true],
  ['zenoss', { data: [{ summary: 'hot', device: 'web-1', severity: 'Info' }] }, false],
])('shows an incident in %s as resolved only if the request says so: %j', (kind, body, isOver) => {
  const message = messageOf(of(kind, { level: 'OK', body: JSON.stringify(body) }));
  expect(message).toMatchObject({ kind: 'incident', title: 'hot', isOver });
  expect(message.fields[0]).toContain('web-1');
});
