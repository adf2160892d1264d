/** The inspector sections for the problems and notes that the members report. */
import { ChevronRight } from 'lucide-react';
import type { ReactElement } from 'react';
import type { Problem } from '../../../../electron/contract/verdict/problem.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { Named } from '../../../shared/tasks/rule-names.tsx';
import { useVerdict } from '../../../shared/verdict/use-verdict.ts';
import { problemTitle } from '../../../state/selectors/problem-words.ts';
import { counted } from '../../../state/selectors/words.ts';
import { StatusGlyph } from '../../../ui/glyphs.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { ProblemList } from './problem-list.tsx';

/** A new lab comes with this task disabled, so that is no news there. */
const isAboutSample = ({ code, subjects }: Problem): boolean =>
  code === 'task-disabled' && subjects.join() === 'cpu_inline';

export function ProblemsSection(): ReactElement | null {
  // The roots are the problems that no other problem has caused.
  const roots = useVerdict((verdict) => verdict.roots).filter((root) => !isAboutSample(root));
  if (roots.length === 0) return null;

  const problems = roots.filter(({ weight }) => weight !== 'note');
  const notes = roots.filter(({ weight }) => weight === 'note');

  return (
    <Section title="Problems">
      {problems.length === 0 ? (
        <p className="text-xs text-ink-2">None. Data arrives, tasks run, and no handler is behind.</p>
      ) : (
        <ProblemList problems={problems} />
      )}
      <ProblemNotes notes={notes} />
      <UnlistedWarnings />
    </Section>
  );
}

/** Counts the warnings that the members have left out of their reports for lack of room. */
export function UnlistedWarnings(): ReactElement | null {
  const count = useHost(({ members }) => Math.max(0, ...members.map(({ report }) => report?.unlisted ?? 0)));
  if (count === 0) return null;

  return <p className="mt-1.5 text-xs text-ink-3">The members have {counted(count, 'more warning')}.</p>;
}

/** The notes, which are problems that don’t affect the verdict. They are folded into one line. */
export function ProblemNotes({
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

/** The rest of a member's inspector explains these. */
const explainedElsewhere: ReadonlySet<string> = new Set(['member-down', 'member-suspected']);

export function MemberProblems({ name }: { readonly name: string }): ReactElement | null {
  const roots = useVerdict((verdict) => verdict.roots);
  const problems = roots.filter(({ code, members }) => members.includes(name) && !explainedElsewhere.has(code));
  if (problems.length === 0) return null;

  return (
    <Section title="Problems and notes">
      <ProblemList problems={problems} />
    </Section>
  );
}
