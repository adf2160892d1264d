import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { MemberEndpoint } from '../watch/member-endpoint.ts';
import { someMember } from './testing/some-member.ts';
import { readMemberList, fetchVendorList } from './vendor-list.ts';

const ends: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0)) await end();
});

/** Sample output, as shown in the Kapacitor Enterprise 1.5 documentation. */
const documented = `State: initialized
Cluster ID: 876ddfb4-1879-4f40-87e2-4080c04d3096
Local Member ID: f74f3547-efaf-4e6e-8b05-fb12b19f8287
Member ID                               Gossip Address     RPC Address        API Address        Roles  Status
f74f3547-efaf-4e6e-8b05-fb12b19f8287    kapacitor-1:9090   kapacitor-1:9091   kapacitor-1:9092   worker alive
13eeefdd-41b5-453f-928e-cb9c55fd2a5d    kapacitor-2:9090   kapacitor-2:9091   kapacitor-2:9092   worker dead
`;

it("reads the documented output of the vendor's kapacitorctl", () => {
  const view = readMemberList(documented, 0);
  expect(view).toMatchObject({ state: 'initialized', 'member-id': 'f74f3547-efaf-4e6e-8b05-fb12b19f8287' });
  expect(view?.members.map(({ api, roles, status }) => [api, roles, status])).toEqual([
    ['kapacitor-1:9092', ['worker'], 'alive'],
    ['kapacitor-2:9092', ['worker'], 'dead'],
  ]);
  expect(readMemberList('kapacitorctl: Not Found', 0)).toBeNull();
});

/**
 * A fake `kapacitorctl`. It sends a GET and a DELETE to `KAPACITOR_URL`. It prints the sample output (`documented`)
 * only if the GET succeeds, the DELETE is refused, and the URL doesn't contain the credentials. Otherwise it fails.
 */
const program = `#!/usr/bin/env node
const http = require('node:http');
const ask = (method) => new Promise((resolve) => {
  const url = process.env.KAPACITOR_URL + '/kapacitor/v1/tasks';
  http.request(url, { method }, (answer) => resolve(answer.resume().statusCode)).end();
});
ask('GET').then(async (status) => {
  if (status !== 200 || (await ask('DELETE')) !== 403 || process.env.KAPACITOR_URL.includes('right')) process.exit(1);
  process.stdout.write(${JSON.stringify(documented)});
});
`;

it('lets the program read a member without telling it the login, even if ours comes first on the PATH', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'kl-vendor-'));
  ends.push(() => rm(dir, { recursive: true }));
  const file = join(dir, 'kapacitorctl');
  await writeFile(file, program, { mode: 0o755 });
  const member = await someMember('a', null);
  ends.push(member.stop);
  const endpoint = new MemberEndpoint(member.url, { headers: { authorization: 'Bearer right' } });
  await mkdir(join(dir, 'ours'));
  await writeFile(join(dir, 'ours/kapacitorctl'), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
  expect((await fetchVendorList(endpoint, join(dir, 'ours') + delimiter + dir))?.members).toHaveLength(2);
  expect(member.asked).toEqual(['GET /kapacitor/v1/tasks']);
  expect(await fetchVendorList(endpoint, join(dir, 'missing'))).toBeNull();
});
