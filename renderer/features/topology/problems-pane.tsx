/** What an admin asks of a connection first: what is broken, and what is firing. */
import { Bell, ChevronRight } from 'lucide-react';
import { useMemo, type ReactElement } from 'react';
import type { Firing } from '../../../member/api/firing-account.ts';
import { grouped } from '../../../member/base/grouped.ts';
import { taskOfTopic } from '../../../member/base/script-topic.ts';
import { useFiring, type ClusterFiring } from '../../shared/alerts/use-firing.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { useAreOriginals, useHost } from '../../shared/app/lab-context.tsx';
import { goTo } from '../../shared/app/session.ts';
import { Section } from '../../shared/screen/inspector-parts.tsx';
import { Named } from '../../shared/tasks/rule-names.tsx';
import { ProblemList } from './problem-list.tsx';
import { useVerdict } from '../../shared/verdict/use-verdict.ts';
import { counted, figure, inWords } from '../../state/selectors/words.ts';
import { Icon } from '../../ui/icon.tsx';
import { LossesSection, Notes, UnlistedWarnings } from './status-sections.tsx';
import { UnreachableSections } from './unreachable-sections.tsx';

export function ProblemsPane(): ReactElement {
  const roots = useVerdict((verdict) => verdict.roots);
  const areOriginals = useAreOriginals();
  const isReached = useAnswering().length > 0;
  const isSurveyed = useHost(({ members }) =>
    members.every(({ process, survey }) => process !== 'running' || survey?.error === null),
  );

  // The headline and Details already say that an original doesn't report deliveries.
  const isSaidElsewhere = (code: string): boolean => code === 'no-report' && areOriginals && isSurveyed;
  const problems = roots.filter(({ code, weight }) => weight !== 'note' && !isSaidElsewhere(code));
  const notes = roots.filter(({ weight }) => weight === 'note');
  const noProblem = areOriginals ? 'None was found.' : 'None. Data arrives, tasks run, and no handler is behind.';

  return (
    <>
      <div className="border-b border-line-1">
        {problems.length === 0 ? (
          <p className="px-4 py-3 text-ink-2">{noProblem}</p>
        ) : (
          <ProblemList problems={problems} mostShown={10} fillsPane />
        )}
      </div>
      {isReached ? <FiringSummary /> : <UnreachableSections />}
      <Section className="empty:hidden">
        {/* The app has not watched an original for long, so missing data is only a note, and must not be overlooked. */}
        <Notes notes={notes} isOpen={areOriginals} />
        <UnlistedWarnings />
      </Section>
      <LossesSection />
    </>
  );
}

function FiringSummary(): ReactElement {
  const firing = useFiring();
  const { alerts, topics } = firing;
  const origins = useMemo(() => describeOrigins(alerts ?? []), [alerts]);
  const undelivered = alerts?.filter(({ delivery }) => delivery === 'failing' || delivery === 'waiting').length ?? 0;
  const progress = `${figure(topics.all - topics.unread)} of ${counted(topics.all, 'topic')} read so far`;

  return (
    <button
      type="button"
      onClick={() => goTo('alerts', 'firing')}
      className="flex gap-2 border-b border-line-1 px-4 py-3 whitespace-normal -outline-offset-2 hover:bg-hover"
    >
      <Icon of={Bell} size={14} className="mt-[3px] text-ink-2" />
      <span className="grid min-w-0 flex-1 grid-cols-1 text-xs leading-5 break-words text-ink-2">
        <b className="text-sm font-semibold text-ink-1">{firingTitle(firing)}</b>{' '}
        <span>
          <Named text={topics.unread > 0 ? progress : origins} />
        </span>{' '}
        {undelivered > 0 && <span className="text-suspect">{figure(undelivered)} not delivered</span>}
      </span>
      <Icon of={ChevronRight} size={14} className="mt-[3px] text-ink-2" />
    </button>
  );
}

function firingTitle({ alerts, unreadOpen, isWhole }: ClusterFiring): string {
  const count = (alerts?.length ?? 0) + unreadOpen.length;
  if (count === 0) return isWhole ? 'Nothing is firing' : 'It is not known yet what is firing';

  return `${isWhole ? '' : 'At least '}${counted(count, 'alert is', 'alerts are')} firing`;
}

/** Such as `24 from dead_host, 9 from five other tasks`. An original names only the topics. */
function describeOrigins(alerts: readonly Firing[]): string {
  const origin = alerts.every(({ task }) => task) ? 'task' : 'topic';
  const groups = grouped(alerts, (alert) => taskOfTopic(alert.topic) ?? alert[origin]);
  const largestFirst = Array.from(groups, ([name, { length }]) => ({ name, length })).sort(
    (a, b) => b.length - a.length,
  );

  const [largest, ...others] = largestFirst;
  if (largest === undefined || others.length <= 1)
    return largestFirst.map(({ name, length }) => `${figure(length)} from ${name}`).join(', ');

  const rest = `${figure(alerts.length - largest.length)} from ${inWords(others.length)} other ${origin}s`;
  return `${figure(largest.length)} from ${largest.name}, ${rest}`;
}
