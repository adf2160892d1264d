/** `/ready` tells a rolling update when it may stop the next member. */
import { expect, test } from 'vitest';
import type { MemberApi } from '../testing/member-api.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();

async function ready({ url }: MemberApi) {
  const answer = await fetch(new URL('/ready', url));
  return [answer.status, ...(await answer.json()).reasons];
}

test('a restarted member is ready once it has caught up, and stays so when another one stops', async () => {
  const [first, second] = await Promise.all([members.startNew(), members.startNew()]);
  await first.api.post('/cluster/members', { rpc: second.member.listening.rpc });
  await Promise.all([first, second].map(({ member }) => member.end('SIGTERM')));
  await members.start(first.folder);
  expect(await ready(first.api)).toEqual([503, expect.stringContaining('has not caught up')]);
  const other = await members.start(second.folder);
  await expect.poll(() => ready(first.api)).toEqual([200]);
  await other.end('SIGKILL');
  expect(await ready(first.api)).toEqual([200]);
});

test('a member is not ready before it has found its cluster', async () => {
  const [{ member: apart }, folder] = await Promise.all([members.startNew(), members.folder()]);
  await members.start(folder, [], {
    KAPACITOR_RPC_JOIN_ADDRESSES: apart.listening.rpc,
    KAPACITOR_RPC_JOIN_SECRET: 'a-secret-for-this-test',
  });
  expect(await ready(folder.api)).toEqual([503, 'this member has not found its cluster']);
});

test('a restarted member is not ready until its windows are full again', async () => {
  const { api, member, folder } = await members.startNew();
  const script = `stream|from()|window().period(10s).every(1s)|mean('v')|alert().crit(lambda: "mean" > 1).topic('t')`;
  const points = (from: number) => Array.from({ length: 30 }, (_, at) => `m v=2 ${from + at}000000000`).join('\n');
  await api.define({ id: 't', script });
  await api.write(points(1));
  await member.end('SIGTERM');
  await members.start(folder);
  expect(await ready(api)).toEqual([503, expect.stringContaining('warming up')]);
  await api.write(points(100));
  await expect.poll(() => ready(api)).toEqual([200]);
});
