import { expect, test } from 'vitest';
import { agreeingMembers, aHost, aView, memberName } from '../../../electron/contract/testing/states.ts';
import { clusterStatus } from './cluster-status.ts';

/** Three members that agree, with the changes that `change` returns for each member's number. */
const hostWith = (change) =>
  aHost({ members: agreeingMembers(3).map((member, index) => ({ ...member, ...change(index + 1) })) });

const thirdCutOff = (number) => {
  const others = [1, 2, 3].filter((other) => other !== number);
  return { views: others.map((other) => aView(memberName(other), number === 3 || other === 3 ? 'dead' : 'alive')) };
};

test.each([
  ['no members', 'unknown', null],
  ['3 of 3 alive', 'alive', aHost()],
  ['0 of 3 running', 'dead', hostWith(() => ({ process: 'crashed' }))],
  ['partition, 2 and 1 of 3', 'suspect', hostWith(thirdCutOff)],
  ['three clusters', 'suspect', hostWith((number) => ({ clusterId: `cluster-${number}` }))],
])('the status is %s', (text, shape, host) => {
  expect(clusterStatus(host, { isShort: false })).toEqual({ text, shape });
});

test('a crashed member stops counting before the others have noticed', () => {
  const host = hostWith((number) => (number === 2 ? { process: 'crashed' } : {}));
  expect(clusterStatus(host, { isShort: false }).text).toBe('2 of 3 alive');
});

test.each([
  [false, 'uninitialized, 3 of 3 alive'],
  [true, '3 of 3 alive'],
])('with isShort %s, a cluster that is not initialized is %s', (isShort, text) => {
  const host = hostWith(() => ({ clusterState: 'uninitialized' }));
  expect(clusterStatus(host, { isShort }).text).toBe(text);
});
