/** The *Problems* tab of a connection: what is broken, and what is firing. */
import type { ReactElement } from 'react';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useAreOriginals, useHost } from '../../../shared/app/lab-context.tsx';
import { Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { useVerdict } from '../../../shared/verdict/use-verdict.ts';
import { FiringSummary } from './firing-summary.tsx';
import { LossesSection } from './losses-section.tsx';
import { ProblemList } from './problem-list.tsx';
import { ProblemNotes, UnlistedWarnings } from './problem-sections.tsx';
import { UnreachableSections } from './unreachable-sections.tsx';

export function ProblemsPane(): ReactElement {
  // The roots are the problems that no other problem has caused.
  const roots = useVerdict((verdict) => verdict.roots);
  const areOriginals = useAreOriginals();
  const isAnyResponding = useAnswering().length > 0;

  // An original sends no report, so the app surveys it: it reads its tasks and figures through the API.
  const areAllSurveyed = useHost(({ members }) =>
    members.every(({ process, survey }) => process !== 'running' || survey?.error === null),
  );

  // The problem `no-report` is left out for surveyed originals. The headline and Details already say that an original
  // doesn't report its deliveries.
  const hidesNoReport = areOriginals && areAllSurveyed;
  const listed = hidesNoReport ? roots.filter(({ code }) => code !== 'no-report') : roots;

  const problems = listed.filter(({ weight }) => weight !== 'note');
  const notes = roots.filter(({ weight }) => weight === 'note');
  const noProblemText = areOriginals ? 'None was found.' : 'None. Data arrives, tasks run, and no handler is behind.';

  return (
    <>
      <div className="border-b border-line-1">
        {problems.length === 0 ? (
          <p className="px-4 py-3 text-ink-2">{noProblemText}</p>
        ) : (
          <ProblemList problems={problems} mostShown={10} fillsPane />
        )}
      </div>
      {isAnyResponding ? <FiringSummary /> : <UnreachableSections />}
      <Section className="empty:hidden">
        {/* An original's notes start unfolded. Missing data is only a note there, and must not be overlooked. */}
        <ProblemNotes notes={notes} isOpen={areOriginals} />
        <UnlistedWarnings />
      </Section>
      <LossesSection />
    </>
  );
}
