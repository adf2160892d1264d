import { expect, test } from 'vitest';
import { listedWarnings } from '../../member/api/listed-warnings.ts';
import { findDifferences } from '../../member/cluster/differences.ts';
import { warning } from '../../member/health/warnings/warning.ts';
import { fetchMemberWarnings } from './plan.ts';
import { stubClient } from './testing/stub-client.ts';

test("a plan leaves out the members' comparison of their tasks, which lags behind", async () => {
  const task = (id, digest) => ({ id, digest, members: [] });
  const member = (api, tasks) => ({ id: api, api, setup: { tasks, options: [] } });
  const members = [member('a:1', [task('gone', '1'), task('edited', '1')]), member('b:1', [task('edited', '2')])];
  const differences = findDifferences({ members, redundancy: 2, uses: [] });
  expect(differences).toHaveLength(2);

  const listed = listedWarnings([...differences, warning('certificate-expires', [], 'it expires soon')], () => 0);
  const tasks = { running: 1, fed: 1, heard: 1 };
  const report = { 'uptime-ms': 1, ready: true, 'last-point-ms': 1, cpu: 0, 'memory-bytes': 1, tasks, ...listed };
  const api = stubClient(() => ({ report }));
  expect(await fetchMemberWarnings([{ name: 'a:1', api }])).toEqual(['Warning from a:1: it expires soon']);
});
