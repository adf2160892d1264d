/** The inspector section that lists a connection’s members, each with its release, uptime, readiness and load. */
import type { ReactElement } from 'react';
import type { LabMember } from '../../../../electron/contract/state.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { select } from '../../../shared/app/session.ts';
import { Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { MemberName } from '../../../shared/text/member-name.tsx';
import { membersByRelease, releaseOf } from '../../../state/selectors/releases.ts';
import { ageAt, loadText, readinessText } from './member-texts.ts';

export function MembersSection(): ReactElement {
  const members = useHost((host) => host.members);
  return (
    <Section title={membersByRelease(members).size > 1 ? 'Members run different releases' : 'Members'}>
      <ul aria-label="Members’ figures" className="flex flex-col gap-1.5">
        {members.map((member) => (
          <MemberFigures key={member.name} member={member} release={releaseOf(members, member.name)} />
        ))}
      </ul>
    </Section>
  );
}

function MemberFigures({
  member,
  release,
}: {
  readonly member: LabMember;
  readonly release: string | null;
}): ReactElement {
  const { name, process, seenAt } = member;
  const report = process === 'running' ? (member.report ?? null) : null;
  const startedAt = report?.startedAt ?? null;
  const isTroubled = report === null || report.isReady === false;

  return (
    <li className="num text-xs">
      <div className="flex items-baseline gap-2">
        <button
          type="button"
          onClick={() => select({ kind: 'member', name })}
          className="truncate font-[550] hover:underline"
        >
          <MemberName name={name} />
        </button>
        <span className="shrink-0 text-ink-2">
          {release ?? 'release unknown'}
          {startedAt !== null && `, up ${ageAt(startedAt, seenAt)}`}
        </span>
        <span className={`ml-auto shrink-0 ${isTroubled ? 'text-suspect' : 'text-ink-2'}`}>
          {readinessText(report)}
        </span>
      </div>
      {report !== null && <p className="text-2xs text-ink-3">{loadText(report, seenAt)} </p>}
    </li>
  );
}
