/** The inspector's sections that show what the members report: problems, losses, and each member's figures. */
import { ChevronRight } from 'lucide-react';
import { useMemo, type ReactElement } from 'react';
import { losses as takenAway } from '../../../electron/contract/change-lines.ts';
import type { LabMember } from '../../../electron/contract/state.ts';
import type { Problem } from '../../../electron/contract/verdict/problem.ts';
import { useMemberEvents } from '../../shared/api/member-events.ts';
import { useHost } from '../../shared/app/lab-context.tsx';
import { select } from '../../shared/app/session.ts';
import { Section } from '../../shared/screen/inspector-parts.tsx';
import { Named } from '../../shared/tasks/rule-names.tsx';
import { ProblemList } from './problem-list.tsx';
import { useVerdict } from '../../shared/verdict/use-verdict.ts';
import { problemTitle } from '../../state/selectors/problem-words.ts';
import { membersByRelease, releaseOf } from '../../state/selectors/releases.ts';
import { age, bytes, counted, dayAndTime, figure, percent } from '../../state/selectors/words.ts';
import { StatusGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { useNow } from '../../ui/use-now.ts';

const mostLosses = 3;

/** A new lab comes with this task disabled, so that is no news there. */
const isAboutSample = ({ code, subjects }: Problem): boolean =>
  code === 'task-disabled' && subjects.join() === 'cpu_inline';

export function ProblemsSection(): ReactElement | null {
  const all = useVerdict(({ roots }) => roots).filter((one) => !isAboutSample(one));

  const problems = all.filter(({ weight }) => weight !== 'note');
  if (all.length === 0) return null;
  return (
    <Section title="Problems">
      {problems.length === 0 ? (
        <p className="text-xs text-ink-2">None. Data arrives, tasks run, and no handler is behind.</p>
      ) : (
        <ProblemList problems={problems} />
      )}
      <Notes notes={all.filter(({ weight }) => weight === 'note')} />
      <UnlistedWarnings />
    </Section>
  );
}

export function UnlistedWarnings(): ReactElement | null {
  const count = useHost(({ members }) => Math.max(0, ...members.map(({ report }) => report?.unlisted ?? 0)));
  if (count === 0) return null;

  return <p className="mt-1.5 text-xs text-ink-3">The members have {counted(count, 'more warning')}.</p>;
}

export function Notes({
  notes,
  isOpen = false,
}: {
  readonly notes: readonly Problem[];
  readonly isOpen?: boolean;
}): ReactElement | null {
  const [first] = notes;
  if (first === undefined) return null;

  return (
    <details open={isOpen} className="group/notes">
      <summary className="flex items-center gap-2 rounded-sm py-1 text-ink-2">
        <StatusGlyph of="ghost" size={14} />
        <span className="shrink-0">{counted(notes.length, 'note')}</span>{' '}
        <span className="truncate text-xs text-ink-3 group-open/notes:hidden">
          <Named text={problemTitle(first)} />
        </span>
        <Icon of={ChevronRight} size={14} className="ml-auto group-open/notes:rotate-90" />
      </summary>
      <ProblemList problems={notes} label="Notes" mostShown={8} />
    </details>
  );
}

export function LossesSection(): ReactElement | null {
  const pages = useMemberEvents(takenAway.query, 10_000);
  const now = useNow(5000);
  const losses = useMemo(() => takenAway.in(new Map(pages.map(({ name, changes }) => [name, changes]))), [pages]);
  if (losses.length === 0) return null;
  return (
    <Section title={takenAway.title}>
      <ul className="flex flex-col gap-1 text-xs break-words">
        {losses.slice(0, mostLosses).map(({ at, text }) => (
          <li key={`${at} ${text}`}>
            <Named text={text} /> <span className="num text-2xs text-ink-3">{dayAndTime(at, now)}</span>
          </li>
        ))}
      </ul>
      {losses.length > mostLosses && (
        <p className="mt-1 text-xs text-ink-3">The timeline has {figure(losses.length - mostLosses)} more.</p>
      )}
    </Section>
  );
}

export function MemberProblems({ name }: { readonly name: string }): ReactElement | null {
  // The rest of the inspector explains a member that is down or suspected.
  const own = useVerdict(({ roots }) => roots).filter(
    ({ code, members }) => members.includes(name) && code !== 'member-down' && code !== 'member-suspected',
  );
  return own.length === 0 ? null : (
    <Section title="Problems and notes">
      <ProblemList problems={own} />
    </Section>
  );
}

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
  const report = process === 'running' ? member.report : null;
  const { startedAt = null, isReady = null, lastPointAt = null, cpu = null, memoryBytes = null } = report ?? {};
  const ago = (at: number): string => age((seenAt ?? at) - at);
  const readiness = report === null ? 'no response' : isReady === null ? 'unknown' : isReady ? 'ready' : 'not ready';
  return (
    <li className="num text-xs">
      <div className="flex items-baseline gap-2">
        <button
          type="button"
          onClick={() => select({ kind: 'member', name })}
          className="truncate font-[550] hover:underline"
        >
          {name}
        </button>
        <span className="shrink-0 text-ink-2">
          {release ?? 'release unknown'}
          {startedAt !== null && `, up ${ago(startedAt)}`}
        </span>
        <span className={`ml-auto shrink-0 ${report === null || isReady === false ? 'text-suspect' : 'text-ink-2'}`}>
          {readiness}
        </span>
      </div>
      {report !== null && (
        <p className="text-2xs text-ink-3">
          {cpu === null || memoryBytes === null
            ? 'Uptime, last point, CPU and memory are unknown.'
            : `${lastPointAt === null ? 'no point yet' : `last point ${ago(lastPointAt)} ago`} · CPU ${percent(cpu)} · ${bytes(memoryBytes)}`}
        </p>
      )}
    </li>
  );
}
