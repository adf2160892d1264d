import type { LinkFault, MemberLinks } from '../../../member/api/private-channel.ts';
import type { LabContext } from '../lab-context.ts';

/** The faults that a member must apply in its own sockets (rule D30). */
export function linksOf({ faults, plan }: Pick<LabContext, 'faults' | 'plan'>, name: string): MemberLinks {
  const towards = (ends: (peer: string) => readonly [from: string, to: string]): LinkFault[] =>
    plan.members.flatMap((peer) => {
      const settings = faults.settings(...ends(peer.name));
      return settings === null
        ? []
        : { peerAddresses: [`127.0.0.1:${peer.gossip}`, `127.0.0.1:${peer.rpc}`], ...settings };
    });
  return { outgoing: towards((peer) => [name, peer]), incoming: towards((peer) => [peer, name]) };
}
