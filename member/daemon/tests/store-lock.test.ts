import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { MemberFolder } from '../testing/member-process.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();

/**
 * Creates a folder for a second member that has its own ports but shares the first member's store, as if both had been
 * started in the same folder.
 */
async function onStoreOf(owner: MemberFolder): Promise<MemberFolder> {
  const second = await members.folder();
  const config = readFileSync(second.config, 'utf8');
  writeFileSync(
    second.config,
    config.replaceAll(join(second.dir, 'data/kapacitor.db'), join(owner.dir, 'data/kapacitor.db')),
  );
  return second;
}

test('a second member refuses to start on a store in use, and names the process holding it, even a frozen one', async () => {
  const folder = await members.folder();
  const owner = await members.start(folder);
  const second = await onStoreOf(folder);
  const refusal = `process ${owner.process.pid} already uses the store ${folder.dir}/data/kapacitor.db`;
  await expect(members.start(second)).rejects.toThrow(refusal);
  owner.process.kill('SIGSTOP');
  await expect(members.start(second)).rejects.toThrow(refusal);
});

test('a store can be used again as soon as its member was killed', async () => {
  const folder = await members.folder();
  const owner = await members.start(folder);
  await owner.end('SIGKILL');
  const second = await members.start(await onStoreOf(folder));
  expect(second.listening.memberId).toBe(owner.listening.memberId);
});

test('when several members start on the same store, exactly one runs', async () => {
  const folder = await members.folder();
  const folders = [folder, await onStoreOf(folder), await onStoreOf(folder)];
  const started = await Promise.allSettled(folders.map((one) => members.start(one)));
  expect(started.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected', 'rejected']);
});
