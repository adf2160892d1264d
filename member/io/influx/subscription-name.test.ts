import { expect, test } from 'vitest';
import { namesOf } from './subscription-name.ts';

/** A standalone member has no cluster version. */
const memberIn = (version: number | null) => ({
  memberId: 'member',
  clusterId: () => 'cluster',
  clusterVersion: () => version ?? 12,
  clusterView: () => ({ state: version === null ? 'uninitialized' : 'initialized' }),
});

test.for([
  ['auto', null, 'cluster'],
  ['auto', 11, 'cluster'],
  ['auto', 12, 'member'],
  ['cluster', 12, 'cluster'],
  ['server', null, 'member'],
  ['server', 11, 'member'],
] as const)('in mode %s and cluster version %s, the %s names the subscription', ([mode, clusterVersion, id]) => {
  expect(namesOf(memberIn(clusterVersion))(mode, [{ name: 'kapacitor-other' }]).name).toBe(`kapacitor-${id}`);
});

test('a member keeps its own subscription while it waits for the last upgrade, but not once it is alone', () => {
  const nameIn = (clusterVersion: number | null): string =>
    namesOf(memberIn(clusterVersion))('auto', [{ name: 'kapacitor-member' }]).name;
  expect([nameIn(11), nameIn(null)]).toEqual(['kapacitor-member', 'kapacitor-cluster']);
});
