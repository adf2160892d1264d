import { expect, test } from 'vitest';
import { err } from '../../../member/base/errors/result.ts';
import { readDefinitions } from '../server/definitions.ts';
import { stubClient } from '../testing/stub-client.ts';
import { probeReplacement } from '../write/writer.ts';
import { checkSending } from './sending-checks.ts';
import { compareSideloads } from './sideload-checks.ts';

const membersAnswering = (status: number) => [{ name: 'a', api: stubClient(() => status) }];

test.each([403, 404])('with status %i, it is said to be unknown whether a handler can send', async (status) => {
  const change = { steps: [{ wanted: { topic: 't', id: 'h', kind: 'slack', options: {} } }] };
  const checks = await checkSending([change], membersAnswering(status));

  expect(checks.value.get(change)).toMatchObject([{ result: 'unknown' }]);
});

test.each([
  [404, 'only members of Kapacitor Lab report theirs'],
  [502, 'they could not be read: HTTP status 502'],
])('status %i is given its own reason for sideload files that were not compared', async (status, reason) => {
  const { unchecked } = await compareSideloads([{ source: 's', copy: 'c', files: {} }], membersAnswering(status));

  expect(unchecked).toEqual([`The sideload files were not compared on a, because ${reason}.`]);
});

test('a failed read does not make a plan delete a task that could be replaced', async () => {
  const had = { id: 'cpu', dbrps: [], 'template-id': 'old' };
  const probed = await probeReplacement(
    stubClient(() => 502),
    { had, wanted: { ...had, 'template-id': '' } },
  );

  expect(probed).toEqual(err('could not check whether cpu can be replaced on http://stub: HTTP status 502'));
});

test('a failed read does not make a member pass for one whose tasks have no members', async () => {
  const api = stubClient(({ path }) => (path.includes('members') ? 502 : { tasks: [], templates: [], topics: [] }));

  expect(await readDefinitions(api)).toEqual(err(expect.stringContaining('refused to list /tasks')));
});
