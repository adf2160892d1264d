/** The first screen for InfluxData's Kapacitor: what is broken, what is firing, and what there is. */
import type { ReactElement } from 'react';
import { isTrouble } from '../../../../electron/contract/verdict/problem.ts';
import { unseenTexts } from '../../../../electron/contract/survey.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { goTo, useSession } from '../../../shared/app/session.ts';
import { useInspectorOpen } from '../../../shared/app/use-inspector.ts';
import { ChooseInflux, useSharedInflux } from '../../../shared/backtest/influx-choice.tsx';
import { Section } from '../../../shared/screen/inspector-parts.tsx';
import { ScreenHeader } from '../../../shared/screen/screen-header.tsx';
import { StoryLine } from '../../../shared/screen/story-line.tsx';
import { ProblemList } from '../../../shared/verdict/problem-list.tsx';
import { useVerdict } from '../../../shared/verdict/use-verdict.ts';
import { Button } from '../../../ui/button.tsx';
import { Inspector } from '../inspector.tsx';
import { FiringSection, Notes } from '../status-sections.tsx';
import { UnreachableSections } from '../unreachable-sections.tsx';
import { ServerMap } from './server-map.tsx';

export function ServersScreen(): ReactElement {
  useSharedInflux();
  const { isNarrow } = useFrame();
  const isAsking = useSession(({ selection }) => selection.kind === 'member' && selection.isSupposedDown === true);
  const isInspectorOpen = useInspectorOpen();
  return (
    <>
      <ScreenHeader title="Topology" />
      <StoryLine />
      <div className="relative flex min-h-31 flex-1 overflow-hidden">
        <div
          data-region="canvas"
          role="group"
          aria-label="Overview"
          tabIndex={0}
          className="@container min-w-0 flex-1 overflow-y-auto"
        >
          <div className="grid min-h-full grid-cols-[minmax(0,1fr)] content-start @[980px]:grid-cols-[minmax(0,5fr)_minmax(0,6fr)] @[980px]:content-stretch">
            <div className="border-line-1 pl-1 @max-[980px]:border-b @[980px]:border-r">
              <Findings />
            </div>
            <div className="pl-1">
              <Section>
                <ServerMap />
              </Section>
              <OpenNotes />
              <Unseen />
            </div>
          </div>
        </div>
        {isAsking && isInspectorOpen && (
          <div className={isNarrow ? '' : 'flex w-(--kl-w-inspector) shrink-0 flex-col border-l border-line-1'}>
            <Inspector />
          </div>
        )}
      </div>
    </>
  );
}

function Findings(): ReactElement {
  const all = useVerdict(({ roots }) => roots);
  const isRead = useHost(({ members }) =>
    members.every(({ process, survey }) => process !== 'running' || survey?.error === null),
  );
  const isReached = useAnswering().length > 0;
  // That deliveries are invisible is said once, beside the map.
  const problems = all.filter(
    (one) => isTrouble(one) || (one.weight === 'unknown' && !(isRead && one.code === 'no-report')),
  );
  return (
    <>
      <Section title="Problems">
        {problems.length === 0 ? (
          <p className="text-xs text-ink-2">None was found.</p>
        ) : (
          <ProblemList problems={problems} mostShown={10} />
        )}
      </Section>
      {isReached ? <FiringSection mostAlerts={6} /> : <UnreachableSections />}
    </>
  );
}

/** The app has not watched for long, so missing data is only a note here, and must not be overlooked. */
function OpenNotes(): ReactElement | null {
  const notes = useVerdict(({ problems }) => problems).filter(({ weight }) => weight === 'note');
  return notes.length === 0 ? null : (
    <Section>
      <Notes notes={notes} isOpen />
    </Section>
  );
}

function Unseen(): ReactElement {
  const surveys = useHost((host) => host.members).flatMap(({ survey }) => survey ?? []);
  return (
    <Section title="What can’t be seen from here">
      <ul className="flex flex-col gap-1.5 text-xs break-words text-ink-2">
        {unseenTexts(surveys).map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
      <div className="mt-2 flex flex-wrap gap-2">
        <Button onClick={() => goTo('configuration')}>Test a service</Button>
        {surveys.some(({ influxError }) => influxError !== null) && <ChooseInflux />}
      </div>
    </Section>
  );
}
