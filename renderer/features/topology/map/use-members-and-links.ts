/** Reads the members and links that a map draws. */
import { useMemo } from 'react';
import { areOriginals } from '../../../../electron/contract/originals.ts';
import { useWorld } from '../../../shared/app/lab-context.tsx';
import { allLinks, type LinkFacts } from '../../../state/selectors/links.ts';
import { allMembers, type MemberFacts } from '../../../state/selectors/members.ts';

interface MembersAndLinks {
  readonly members: readonly MemberFacts[];
  readonly links: readonly LinkFacts[];
  /** True if the lab is not responding. The links then have no state. */
  readonly isLost: boolean;
}

export function useMembersAndLinks(): MembersAndLinks {
  const host = useWorld((world) => world.host);
  const facts = useWorld((world) => world.facts);
  const members = useMemo(() => (host === null ? [] : allMembers(host)), [host]);
  const isLost = useWorld((world) => world.connection === 'lost');

  const links = useMemo(() => {
    // Servers without a member list may not know about each other, so they get no links.
    const lacksMemberList = host?.connection?.lacks.includes('members') === true;
    if (host === null || areOriginals(host) || lacksMemberList) return [];

    const lastKnown = allLinks(host, facts);
    return isLost ? lastKnown.map(withUnknownState) : lastKnown;
  }, [host, facts, isLost]);

  return { members, links, isLost };
}

function withUnknownState(link: LinkFacts): LinkFacts {
  // `there` and `back` are the link's two directions. One that is `down` is drawn as not probed.
  const idle = { state: 'down', fault: null, isUnanswered: false } as const;
  const there = { ...link.there, ...idle };
  const back = { ...link.back, ...idle };
  return { ...link, there, back, sign: null, label: null, words: 'state unknown', hasFault: false };
}
