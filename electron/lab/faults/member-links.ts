/** Tells a member the faults that it applies itself: those of its links (rule D30), its clock and its data. */
import type { LinkSettings } from '../../../member/api/link-settings.ts';
import type { LinkFault, MemberLinks } from '../../../member/api/private-channel.ts';
import type { LabContext } from '../lab-context.ts';
import type { PlannedMember } from '../provisioning/plan.ts';

export function sendFaults(context: LabContext, name: string): void {
  context.supervisor.send(name, { kind: 'link-faults', ...linksOf(context, name) });
  context.supervisor.send(name, { kind: 'member-faults', ...context.faults.memberFaults(name) });
}

/** The faults of the links from and to this member. */
export function linksOf({ faults, plan }: Pick<LabContext, 'faults' | 'plan'>, name: string): MemberLinks {
  return {
    outgoing: plan.members.flatMap((peer) => linkFault(peer, faults.settings(name, peer.name))),
    incoming: plan.members.flatMap((peer) => linkFault(peer, faults.settings(peer.name, name))),
  };
}

function linkFault(peer: PlannedMember, settings: LinkSettings | null): LinkFault[] {
  if (settings === null) return [];
  return [{ peerAddresses: [`127.0.0.1:${peer.gossip}`, `127.0.0.1:${peer.rpc}`], ...settings }];
}
