import { describe, expect, test } from 'vitest';
import { judgeSubscriptions, type Surroundings } from './subscription-states.ts';
import type { FullSubscription } from '../../watch/subscriptions.ts';

const one = (name: string, ...destinations: string[]): FullSubscription => ({
  database: 'telegraf',
  retentionPolicy: 'autogen',
  name,
  mode: 'ANY',
  destinations,
});
const surroundings: Surroundings = {
  members: [
    { name: 'kapacitor-1', id: 'aaa', api: 'http://127.0.0.1:19092', isRunning: true },
    { name: 'kapacitor-2', id: 'bbb', api: 'http://127.0.0.1:19095', isRunning: false },
  ],
  removed: [{ name: 'kapacitor-4', api: 'http://127.0.0.1:19101' }],
  probes: new Map([
    ['http://127.0.0.1:19101', 'connect ECONNREFUSED'],
    ['http://old-laptop:9092', 'getaddrinfo ENOTFOUND old-laptop'],
    ['http://127.0.0.1:9999', null],
  ]),
};
const judged = (...subscriptions: FullSubscription[]) =>
  judgeSubscriptions(subscriptions, surroundings).map(({ state, member, isSafeToDrop }) => [
    state,
    member,
    isSafeToDrop,
  ]);

describe('the state of a subscription', () => {
  test("a member's own subscription counts as receiving; any other one to its address is a duplicate", () => {
    expect(
      judged(one('kapacitor-cluster', 'http://localhost:19092'), one('kapacitor-aaa', 'http://127.0.0.1:19092')),
    ).toEqual([
      ['duplicate', 'kapacitor-1', true],
      ['receives', 'kapacitor-1', false],
    ]);
  });

  test('subscriptions to other databases are not duplicates', () => {
    const other = { ...one('kapacitor-aaa', 'http://127.0.0.1:19092'), database: '_internal' };
    expect(judged(one('kapacitor-aaa', 'http://127.0.0.1:19092'), other).map(([state]) => state)).toEqual([
      'receives',
      'receives',
    ]);
  });

  test('if two foreign subscriptions point to a member, the lab cannot tell which one is needed', () => {
    expect(judged(one('x', 'http://127.0.0.1:19092'), one('y', 'http://127.0.0.1:19092'))[1]).toEqual([
      'duplicate',
      'kapacitor-1',
      false,
    ]);
  });

  test('is stale if its member was removed, and unreachable if the address is unknown or its member is down', () => {
    expect(
      judged(
        one('kapacitor-ddd', 'http://127.0.0.1:19101'),
        one('other', 'http://old-laptop:9092'),
        one('kapacitor-bbb', 'http://127.0.0.1:19095'),
      ),
    ).toEqual([
      ['stale', 'kapacitor-4', true],
      ['unreachable', null, false],
      ['unreachable', 'kapacitor-2', false],
    ]);
  });

  test('a program that answers, and an address that cannot be checked, are left alone', () => {
    expect(judged(one('a', 'http://127.0.0.1:9999'), one('b', 'udp://127.0.0.1:9100'))).toEqual([
      ['receives', null, false],
      ['receives', null, false],
    ]);
  });

  test('a subscription that also points to a live member is never marked useless', () => {
    expect(judged(one('both', 'http://127.0.0.1:19101', 'http://127.0.0.1:19092'))).toEqual([
      ['receives', 'kapacitor-1', false],
    ]);
  });
});
