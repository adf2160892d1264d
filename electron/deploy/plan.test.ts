import { expect, test } from 'vitest';
import { findDifferences } from '../../member/cluster/differences.ts';
import { fetchMemberWarnings } from './plan.ts';
import { stubClient } from './testing/stub-client.ts';

test("a plan leaves out the members' comparison of their tasks, which lags behind", async () => {
  const task = (id, digest) => ({ id, digest, members: [] });
  const member = (api, tasks) => ({ id: api, api, setup: { tasks, options: [] } });
  const members = [member('a:1', [task('gone', '1'), task('edited', '1')]), member('b:1', [task('edited', '2')])];
  const differences = findDifferences({ members, redundancy: 2, uses: [] }).map(({ text }) => text);
  expect(differences).toHaveLength(2);
  const api = stubClient(() => ({ warnings: [...differences, 'the disk is full'] }));
  expect(await fetchMemberWarnings([{ name: 'a:1', api }])).toEqual(['Warning from a:1: the disk is full']);
});
