/** The inspector sections shown when the cluster has split or no member is running. */
import { Check, Minus, Play, ScrollText } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { startOf } from '../../../electron/contract/alert-times.ts';
import type { HostState } from '../../../electron/contract/state.ts';
import { useCanBreak, useHost, useWorld } from '../../shared/app/lab-context.tsx';
import { useTopicScene } from '../../shared/map/use-topic-scene.ts';
import { openAlert, openLog } from '../../shared/app/session.ts';
import { useActions } from '../../shared/app/use-actions.tsx';
import { doubledSteps } from '../../state/selectors/takeover-steps.ts';
import { shortEvent } from '../../state/selectors/topics.ts';
import { age, counted, figure, inWords, listed } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Icon } from '../../ui/icon.tsx';
import { useNow } from '../../ui/use-now.ts';
import { Section } from '../../shared/screen/inspector-parts.tsx';

/** Shows the most recent alert that was delivered by more than one side of a split, and explains why. */
export function DoubledSection(): ReactElement | null {
  const { doubled } = useTopicScene();
  const host = useWorld((world) => world.host);
  const alert = host?.alerts.find((each) => each.key === doubled?.key);
  if (host === null || doubled === null || alert === undefined) return null;
  return (
    <Section
      title={`What happened to ${shortEvent(doubled.event)}`}
      note={<span className="text-suspect">{counted(doubled.from.length, 'delivery', 'deliveries')}</span>}
    >
      <ol className="grid grid-cols-[44px_1fr] gap-y-[5px] text-xs">
        <Step at="0.0 s">The alert is raised, and reaches an owner on each side.</Step>
        {doubledSteps(host, alert).map(({ at, member, text }) => (
          <Step key={member} at={seconds(at - startOf(alert))}>
            <b className="font-[550]">{member}</b> {text}
          </Step>
        ))}
      </ol>
    </Section>
  );
}

const seconds = (ms: number): string => `${(ms / 1000).toFixed(2)} s`;

function Step({ at, children }: { readonly at: string; readonly children: ReactNode }): ReactElement {
  return (
    <li className="contents">
      <span className="num text-ink-3">{at}</span>
      <span>{children}</span>
    </li>
  );
}

export function HealSection(): ReactElement {
  return (
    <Section title="When the partition is healed" className="flex-1">
      <p className="text-xs text-ink-2">Members tell each other which alerts they have sent, so none is sent again.</p>
    </Section>
  );
}

const foot = 'sticky bottom-0 mt-auto flex items-center gap-1.5 border-t border-line-1 bg-raised px-4 py-2.5';

export function SplitFoot(): ReactElement | null {
  const { doubled } = useTopicScene();
  if (doubled === null) return null;
  return (
    <div className={foot}>
      <Button onClick={() => openAlert(doubled.key)}>Show {inWords(doubled.from.length)} deliveries</Button>
    </div>
  );
}

/**
 * Shown while no member is running. Lists the data that is safely stored on disk, and estimates how many points the
 * tasks have missed.
 */
export function DownSections(): ReactElement {
  const since = useHost((host) => Math.max(0, ...host.members.map((member) => member.processSince)));
  const open = useHost(openEvents);
  const data = useHost((host) => host.data);
  const now = useNow(1000);
  const missed = (data.pointsPerSecond * (now - since)) / 1000;
  return (
    <>
      <Section>
        <div className="flex items-baseline gap-2">
          <span className="num shrink-0 whitespace-nowrap text-[32px] leading-9 font-semibold tracking-[-.03em]">
            {age(now - since)}
          </span>
          <span className="text-ink-2">without a running member</span>
        </div>
      </Section>
      <Section title="Saved data">
        <ul className="flex flex-col gap-1.5 text-xs">
          <Point icon="safe">Tasks, handlers and the state of every topic are on disk.</Point>
          {open !== '' && (
            <Point icon="safe">
              <b className="font-[550]">{open}</b> {open.includes(' ') ? 'were' : 'was'} raised but not delivered. The
              owners will resume delivery when they restart.
            </Point>
          )}
        </ul>
      </Section>
      {missed >= 1 && (
        <Section title="Missed data" className="flex-1">
          <ul className="text-xs">
            <Point icon="missed">
              About {figure(missed)} points so far.{' '}
              {data.kind === 'generator'
                ? 'No task has seen them.'
                : 'They are in InfluxDB, but no task has seen them.'}
            </Point>
          </ul>
        </Section>
      )}
      <DownFoot />
    </>
  );
}

/** Describes the pending alerts, such as `web-05`, `web-03 and web-05` or `12 alerts`. Empty if there are none. */
function openEvents({ alerts }: HostState): string {
  const open = alerts.filter((alert) => alert.outcome === 'pending').map((alert) => shortEvent(alert.event));
  return open.length > 3 ? `${open.length} alerts` : listed([...new Set(open)]);
}

function Point({ icon, children }: { readonly icon: 'safe' | 'missed'; readonly children: ReactNode }): ReactElement {
  return (
    <li className="flex gap-2">
      <Icon
        of={icon === 'safe' ? Check : Minus}
        size={14}
        className={icon === 'safe' ? 'mt-px text-alive' : 'mt-px text-suspect'}
      />
      <span>{children}</span>
    </li>
  );
}

function DownFoot(): ReactElement {
  const canStart = useCanBreak();
  const first = useHost((host) => host.members[0]?.name ?? null);
  const actions = useActions();
  return (
    <div className={foot}>
      {canStart && first !== null && (
        <Button icon={Play} onClick={() => actions.process('start', first)}>
          Start only {first}
        </Button>
      )}
      <Button icon={ScrollText} onClick={() => openLog(null)}>
        Logs
      </Button>
    </div>
  );
}
