/** After a restart, a whole fleet connects while the member is at its busiest. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
/** Node's default queue has 511 places. */
const hostCount = 700;
const systemLimit = Number(readFileSync('/proc/sys/net/core/somaxconn', 'utf8'));

test.skipIf(systemLimit < hostCount)('hundreds of hosts can connect while the member accepts none', async () => {
  const folder = await members.folder();
  const member = await members.start(folder);
  const { hostname, port } = new URL(folder.api.url);

  member.process.kill('SIGSTOP');
  const sockets = Array.from({ length: hostCount }, () => connect(Number(port), hostname));
  onTestFinished(() => sockets.forEach((socket) => socket.destroy()));
  await Promise.all(sockets.map((socket) => once(socket, 'connect')));

  expect(sockets.filter(({ connecting }) => connecting)).toEqual([]);
});
