import { expect, test } from 'vitest';
import { anAlert, idOf } from '../../../electron/contract/testing/states.ts';
import { fakeDeliveries } from '../../testing/fake-inbox.ts';
import { fakeEvents } from '../../testing/fake-topics.ts';
import { alertOf, delayOf, inboxRows, messageBefore, pageAddressOf, senderOf } from './deliveries.ts';

const now = 1_000_000;
const deliveries = fakeDeliveries(now).toReversed();
const alerts = fakeEvents(now);

const repeats = (all, known) => inboxRows(all, known).map(({ repeat }) => repeat);

test('the messages of several handlers for one event are no repeats', () => {
  expect(new Set(repeats(deliveries, alerts))).toEqual(new Set([null]));
});

test('marks a message that has arrived before, and says when that is as it should be', () => {
  const [newest] = deliveries;
  if (newest === undefined) throw new Error('there are no deliveries');
  const twice = [{ ...newest, seq: 99, member: idOf(1) }, newest];
  expect(repeats(twice, alerts)).toEqual(['doubled', null]);
  const inline = anAlert({
    event: newest.event,
    level: newest.level,
    at: newest.eventAt,
    inline: true,
    topic: 'main:a:b',
  });
  expect(repeats(twice, [inline])).toEqual(['inline', null]);
  expect(repeats([{ ...newest, seq: 100 }, ...twice], [inline])).toEqual(['doubled', 'inline', null]);
});

test('finds the alert, the time that passed since, and the message before', () => {
  const slack = deliveries.find(({ kind }) => kind === 'slack');
  if (slack === undefined) throw new Error('there is no Slack message');
  expect(alertOf(slack, alerts)?.key).toBe('web-03 12');
  expect(delayOf(slack, alerts)).toBe(41);
  expect(messageBefore(slack, deliveries)?.level).toBe('WARNING');
});

test("a link opens on its sender, or else on another running member, and never on a host that isn't the lab's", () => {
  const member = (id: string, process: string) => ({ id, process, api: `http://lab:key@127.0.0.1:${id}` });
  const delivery = { ...deliveries[0], member: '2', link: 'https://elsewhere.example/on-call/alert?id=a&topic=t' };
  const addressWith = (...members) => pageAddressOf(delivery, { members });
  const place = '/on-call/alert?id=a&topic=t';
  expect(addressWith(member('1', 'running'), member('2', 'running'))).toBe(`http://lab:key@127.0.0.1:2${place}`);
  expect(addressWith(member('1', 'running'), member('2', 'crashed'))).toBe(`http://lab:key@127.0.0.1:1${place}`);
  expect(addressWith(member('2', 'frozen'))).toBeNull();
});

test('a sender that has left the lab is not shown as its ID', () => {
  expect(senderOf({ member: idOf(4) }, { members: [] })).toBe('a former member');
});
