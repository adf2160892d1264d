/** What the user has done to a lab. It stands beside the verdict, which knows nothing of it. */
import { inboxSentence } from '../../../electron/contract/inbox-faults.ts';
import { linkFaultKind } from '../../../electron/contract/link-faults.ts';
import { memberSentence } from '../../../electron/contract/member-faults.ts';
import type { HostState } from '../../../electron/contract/state.ts';
import { isPaused } from '../../../electron/contract/stoppage.ts';
import { inboxFaults } from './inbox.ts';
import { linkFaultWords } from './link-faults.ts';
import { allLinks, type LinkFacts } from './links.ts';
import { allMembers, carriesOn, type MemberFacts } from './members.ts';
import { emptyFacts } from '../gossip-facts.ts';
import { counted, listed, numberOf } from './words.ts';

const verbs = { crash: 'crashed', freeze: 'froze', stop: 'stopped', 'no-data': 'cut off the data of' } as const;

/** One sentence for each kind of fault. */
export function ownFaults(host: HostState): readonly string[] {
  const members = allMembers(host);
  return [
    ...Object.entries(verbs).flatMap(([kind, verb]) => {
      const names = host.faults.flatMap((fault) => (fault.kind === kind ? fault.members : []));
      return names.length === 0 ? [] : `You ${verb} ${listed(names.sort())}.`;
    }),
    ...(isPaused(host.data) ? ['The sample data is paused.'] : []),
    ...inboxFaults(host).map((fault) => inboxSentence(fault, fault.member)),
    ...aboutLinks(
      allLinks(host, emptyFacts).filter((link) => link.hasFault),
      members,
    ),
    ...members.flatMap(({ name, faults: { clockAheadMs } }) =>
      clockAheadMs === 0 ? [] : memberSentence(name, { clockAheadMs }),
    ),
  ];
}

function aboutLinks(faulty: readonly LinkFacts[], members: readonly MemberFacts[]): readonly string[] {
  const [link] = faulty;
  if (link === undefined) return [];
  if (faulty.length > 1) return [`${counted(faulty.length, 'link')} have faults.`];
  const between = `The link between ${numberOf(link.a)} and ${numberOf(link.b)}`;
  const [cut, both] = [link.there, link.back].filter((lane) => lane.state === 'cut');
  if (cut === undefined) {
    const fault = link.there.fault ?? link.back.fault;
    const kind = linkFaultKind(fault);
    return fault === null || kind === null ? [] : [`${between} ${linkFaultWords[kind].sentence(fault)}`];
  }
  const which = both === undefined ? `The link from ${numberOf(cut.from)} to ${numberOf(cut.to)}` : between;
  const relays = members.filter((member) => member.name !== link.a && member.name !== link.b && carriesOn(member));
  const who = relays.length === 1 ? `${relays[0]?.name} relays` : 'the others relay';
  return [relays.length === 0 ? `${which} is cut.` : `${which} is cut, so ${who} the probes.`];
}
