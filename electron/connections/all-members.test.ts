import { expect, onTestFinished, test } from 'vitest';
import { aConnection } from '../contract/testing/states.ts';
import { connectionHost } from '../host/gateways/connection-gateway.ts';
import { StateStore } from '../watch/state-store.ts';
import { reachAllMembers } from './all-members.ts';
import { someMember, type SomeMember } from './testing/some-member.ts';

/** The member list gets a 404 from the moment when the command's clients are made. */
function reachWithLate404(member: SomeMember) {
  onTestFinished(member.stop);
  const settings = aConnection({ urls: [member.url] });
  const store = new StateStore(connectionHost(settings));
  const auditOf = () => void member.listFailures.push(404, 404, 404);

  return reachAllMembers({ settings, secrets: {}, store }, auditOf, false);
}

test('a member that has listed its cluster does not pass for an original', async () => {
  const member = await someMember('a', () => [member]);

  expect((await reachWithLate404(member)).error).toContain("does not list its cluster's members");
});

test('an original needs no member list', async () => {
  const { value } = await reachWithLate404(await someMember('a', null));
  value.close();

  expect(value.isCluster).toBe(false);
});
