import { expect, test } from 'vitest';
import { answerChanges, askedChanges, confirmation } from './confirm-change.ts';

test.for([
  { when: 'the list still has its ID instead of its name', clusters: ['c', 'c'], listed: ['id-1'], mates: ['b'] },
  { when: 'it has not answered yet', clusters: ['c', null], listed: ['id-1'], mates: ['b'] },
  { when: 'no list has been read yet', clusters: [null, null], mates: ['b'] },
  { when: 'it is in another cluster', clusters: ['c', 'd'], mates: [] },
  { when: 'both are originals', clusters: [null, null], lacks: ['members', 'alerts'], mates: [] },
])('a change on a also names $mates if $when', async ({ clusters, listed = [], lacks = [], mates }) => {
  const views = listed.map((member) => ({ member }));
  const members = ['a', 'b'].map((name, at) => ({ name, id: `id-${at}`, clusterId: clusters[at], views }));
  const host = { members, connection: { lacks, settings: { name: 'prod', isProduction: true } } };
  const answer = confirmation(host, [{ member: 'a', command: 'kapacitor disable cpu' }]);
  const asked = askedChanges.getState();
  answerChanges(false);
  await answer;
  expect(asked.mates).toEqual(mates);
});
