/** The sidebar’s list of members, each with its status and a short note. */
import { Fragment, type ReactElement } from 'react';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useHost, useWorld } from '../../shared/app/lab-context.tsx';
import { goTo, select, useSession } from '../../shared/app/session.ts';
import { MemberName } from '../../shared/text/member-name.tsx';
import { topicScene } from '../../state/selectors/deliveries.ts';
import { statusWord } from '../../state/selectors/member-words.ts';
import { allMembers, beliefMatrix, shownStatus, type MemberFacts } from '../../state/selectors/members.ts';
import { partedText } from '../../state/selectors/sides.ts';
import { shownTopic } from '../../state/selectors/topics.ts';
import { countdown } from '../../state/selectors/words.ts';
import { classes } from '../../ui/class-names.ts';
import { StatusGlyph } from '../../ui/glyphs.tsx';
import { Spoken } from '../../ui/spoken.tsx';
import { useNow } from '../../ui/use-now.ts';
import { railLinkLook, RailTip, wideLinkLook } from './link-parts.tsx';
import { aloneNote, memberNote } from './member-note.ts';

export function MembersTitle(): ReactElement {
  const partitionText = useHost(partedText);
  return (
    <h3 className="px-2 pt-3.5 pb-[5px] text-2xs font-medium text-ink-3">
      {partitionText === null ? 'Members' : `Members (${partitionText})`}
    </h3>
  );
}

/**
 * Lists members in the same order as the map and the matrix. During a network split, they are grouped by side, with a
 * divider between the sides.
 */
export function MemberLinks(): ReactElement {
  const host = useWorld((world) => world.host);
  const topic = useSession((state) => state.topic);
  const now = useNow(1000);
  const isLost = useWorld((world) => world.connection === 'lost');
  if (host === null) return <></>;

  const members = allMembers(host).map((member) => (isLost ? withUnknownStatus(member) : member));
  const byName = new Map(members.map((member) => [member.name, member] as const));
  const { owners } = topicScene(host, shownTopic(host, topic)?.topic ?? null, now);
  const isCrowded = host.members.length > 9;

  return (
    <>
      {beliefMatrix(host).rows.map(({ observer, startsSide }) => {
        const member = byName.get(observer);
        if (member === undefined) return null;

        const owner = owners.find(({ name }) => name === observer);

        return (
          <Fragment key={observer}>
            {startsSide && <div className="mx-2 my-1 h-px shrink-0 self-stretch bg-line-3" />}
            <MemberLink member={member} note={memberNote(host, member, owner)} isCrowded={isCrowded} />
          </Fragment>
        );
      })}
    </>
  );
}

/** Marks a member's state as unknown. Used while the lab is not responding. */
function withUnknownStatus(member: MemberFacts): MemberFacts {
  return { ...member, status: 'unknown', process: 'running', badge: null, deadAt: null };
}

interface MemberLinkProps {
  readonly member: MemberFacts;
  readonly note: string | null;
  readonly isCrowded: boolean;
}

function MemberLink({ member, note, isCrowded }: MemberLinkProps): ReactElement {
  const { isNarrow } = useFrame();
  const isSelected = useSession(
    (state) => state.screen === 'topology' && state.selection.kind === 'member' && state.selection.name === member.name,
  );

  // Screen readers hear the note only where the status alone says too little.
  const isNoteSpoken = note !== null && (member.status === 'unknown' || note === aloneNote);
  const nameAndStatus = `${member.name}, ${statusWord(member)}`;
  const name = isNoteSpoken ? `${nameAndStatus}, ${note}` : nameAndStatus;

  return (
    <RailTip label={name}>
      <a
        href={`#member=${member.name}`}
        onClick={(event) => {
          event.preventDefault();
          goTo('topology');
          select({ kind: 'member', name: member.name });
        }}
        className={classes(
          isNarrow ? railLinkLook : wideLinkLook,
          isNarrow ? 'h-[30px]' : isCrowded && '!h-[22px] text-xs',
          isSelected && 'text-ink-1',
        )}
      >
        <Spoken layout="through" name={name}>
          {isNarrow ? (
            <span aria-hidden="true" className="text-xs font-[550]">
              {member.number}
            </span>
          ) : null}
          <span className={classes('grid place-items-center', !isNarrow && 'w-4 shrink-0')}>
            <StatusGlyph of={shownStatus(member)} size={isNarrow ? 10 : 12} />
          </span>
          {!isNarrow && <MemberName name={member.name} />}
          {!isNarrow && <MemberNote member={member} note={note} />}
        </Spoken>
      </a>
    </RailTip>
  );
}

function MemberNote({ member, note }: Pick<MemberLinkProps, 'member' | 'note'>): ReactElement | null {
  if (member.deadAt !== null) return <SecondsLeft until={member.deadAt} />;
  return note === null ? null : (
    <span aria-hidden="true" className="ml-auto text-2xs whitespace-nowrap text-ink-3">
      {note}
    </span>
  );
}

function SecondsLeft({ until }: { readonly until: number }): ReactElement {
  const now = useNow(100);
  return (
    <span aria-hidden="true" className="num ml-auto text-2xs text-ink-3">
      {countdown(until - now)}
    </span>
  );
}
