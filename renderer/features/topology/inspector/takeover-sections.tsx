/**
 * Inspector sections for an owner that is waiting to take over an event, or has just taken one over. They show the
 * takeover step by step.
 */
import type { ReactElement } from 'react';
import type { Waiting } from '../../../../electron/contract/alert-turns.ts';
import type { AlertRecord } from '../../../../electron/contract/state.ts';
import { useWorld } from '../../../shared/app/lab-context.tsx';
import { useTopicScene } from '../../../shared/map/use-topic-scene.ts';
import { Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { Time } from '../../../shared/text/time.tsx';
import { ownerWord, takeoverSteps } from '../../../state/selectors/takeover-steps.ts';
import { shortEvent } from '../../../state/selectors/topics.ts';
import { countdown, measured, minuteClock, timesWord } from '../../../state/selectors/words.ts';
import { Bar } from '../../../ui/bar.tsx';
import { classes } from '../../../ui/class-names.ts';
import { useNow } from '../../../ui/use-now.ts';
import { LargeFigure } from './large-figure.tsx';
import { TopicSection } from './topic-section.tsx';

/** The alert that this owner is waiting to take over, or has just taken over. */
export function useTakeoverAlert(name: string): AlertRecord | null {
  const { owners, arrival: latestDelivery } = useTopicScene();
  const owner = owners.find((candidate) => candidate.name === name);

  // If the owner has taken over, the topic's latest delivery is the one that it has made.
  const hasTakenOver = owner !== undefined && owner.tookOver !== null;
  const deliveredKey = hasTakenOver ? latestDelivery?.key : undefined;
  const key = owner?.wait?.key ?? deliveredKey;

  return useWorld(({ host }) => host?.alerts.find((alert) => alert.key === key) ?? null);
}

export function TakeoverSections({ name }: { readonly name: string }): ReactElement | null {
  const host = useWorld((world) => world.host);
  const { owners } = useTopicScene();
  const alert = useTakeoverAlert(name);
  const owner = owners.find((candidate) => candidate.name === name);
  if (host === null || alert === null || owner === undefined) return null;

  const event = shortEvent(alert.event);

  return (
    <>
      {owner.wait === null ? <Delivered alert={alert} rank={owner.rank} /> : <Waits wait={owner.wait} event={event} />}
      <TopicSection />
      <Section title={`${event}, step by step`}>
        <ol className="grid grid-cols-[62px_1fr] gap-y-1 text-xs">
          {takeoverSteps(host, alert, name, owner.wait).map((step) => (
            <li key={`${step.at} ${step.text}`} className="contents">
              <Time at={step.at} format={minuteClock} />
              <span className={classes(step.look === 'strong' && 'font-[550]', step.look === 'ahead' && 'text-ink-3')}>
                {step.text}
              </span>
            </li>
          ))}
        </ol>
      </Section>
    </>
  );
}

function Waits({ wait, event }: { readonly wait: Waiting; readonly event: string }): ReactElement {
  const now = useNow(100);
  const left = Math.max(0, wait.until - now);

  return (
    <Section>
      <LargeFigure value={countdown(left)}>until it delivers {event}</LargeFigure>
      <Bar
        label={`Time until the ${ownerWord(wait.rank)} takes over`}
        fraction={left / Math.max(1, wait.until - wait.from)}
        className="mt-2"
        valueText={countdown(left)}
      />
    </Section>
  );
}

function Delivered({ alert, rank }: { readonly alert: AlertRecord; readonly rank: number }): ReactElement | null {
  const first = alert.deliveries[0];
  if (first === undefined) return null;

  return (
    <Section>
      <LargeFigure value={measured(first.at - alert.at)}>
        from event to delivery; sent {timesWord(alert.deliveries.length)}
      </LargeFigure>
      <Bar label={`Time until the ${ownerWord(rank)} takes over`} fraction={1} className="mt-2" valueText="over" />
    </Section>
  );
}
