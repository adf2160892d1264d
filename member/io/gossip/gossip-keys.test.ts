/** Tests how gossip uses keys (rules D28, D29), with the real cipher in virtual time. */
import { randomBytes } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import type { GossipOptions } from '../../gossip/options.ts';
import { VirtualNetwork, type VirtualMember } from '../../gossip/testing/virtual-network.ts';
import { nodeAesGcm } from './node-aes-gcm.ts';

const [old, next, other] = [randomBytes(32), randomBytes(32), randomBytes(32)];

function withKeys(...keys: readonly Uint8Array[]): Partial<GossipOptions> {
  return { encryption: { keys, aesGcm: nodeAesGcm } };
}

function setKeys(network: VirtualNetwork, members: readonly VirtualMember[], ...keys: readonly Uint8Array[]): void {
  for (const member of members) network.command(member, { kind: 'set-keys', keys });
}

const allAlive = { m1: 'alive', m2: 'alive', m3: 'alive' };

describe('gossip with keys', () => {
  test.each([
    ['no key', {}],
    ['another key', withKeys(other)],
  ])("an outsider with %s can change nothing, even when using a member's name", (_case, stranger) => {
    const network = new VirtualNetwork({ seed: 1 });
    const members = network.startCluster(3, withKeys(old));
    network.runFor(2_000);
    const eventsBefore = members.map(({ events }) => events.length);
    for (const name of ['stranger', 'm2']) {
      const attacker = network.start(name, stranger);
      for (const member of members) network.join(attacker, member);
      network.runFor(5_000);
      // The attacker announces that it is leaving. When it uses the name m2, this is an attempt to remove the real m2.
      network.command(attacker, { kind: 'leave', timeoutMs: 100 });
      network.runFor(20_000);
      expect(attacker.events.filter(({ event }) => event.kind === 'join').length).toBe(1);
    }
    expect(members.map((member) => member.view())).toEqual([allAlive, allAlive, allAlive]);
    expect(members.map(({ events }) => events.length)).toEqual(eventsBefore);
    expect(
      members.some(({ observations }) => observations.some((one) => one.observation.kind === 'packet-rejected')),
    ).toBe(true);
  });

  test('members with the old and the new key stay one cluster while keys are replaced one by one', () => {
    const network = new VirtualNetwork({ seed: 2 });
    const members = network.startCluster(3, withKeys(old));
    network.runFor(2_000);
    const steps = [[old, next], [next, old], [next]];
    for (const keys of steps)
      for (const member of members) {
        setKeys(network, [member], ...keys);
        network.runFor(5_000);
      }
    expect(members.map((member) => member.view())).toEqual([allAlive, allAlive, allAlive]);
    const changes = members.flatMap(({ events }) => events.filter(({ event }) => event.kind === 'leave'));
    expect(changes).toEqual([]);
    const late = network.start('late', withKeys(old));
    for (const member of members) network.join(late, member);
    network.runFor(5_000);
    expect(members[0]?.view()).toEqual(allAlive);
  });
});
