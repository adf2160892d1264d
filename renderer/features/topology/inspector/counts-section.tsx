/** The inspector section that counts a lab’s recent events, deliveries, duplicates and losses. */
import type { ReactElement } from 'react';
import { eventAccounts } from '../../../../electron/contract/alert-account.ts';
import { startOf } from '../../../../electron/contract/alert-times.ts';
import { keptAlerts } from '../../../../electron/contract/apply-change.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { eventCounts } from '../../../state/selectors/event-counts.ts';
import { figure } from '../../../state/selectors/words.ts';
import { useNow } from '../../../ui/use-now.ts';

const windowMs = 15 * 60_000;

export function CountsSection(): ReactElement {
  const host = useHost((state) => state);
  const since = useNow(1000) - windowMs;

  const recent = host.alerts.filter((alert) => startOf(alert) >= since);
  const counts = eventCounts(eventAccounts(host).filter(({ alert }) => startOf(alert) >= since));

  // The host keeps only the newest alerts. If they all fall within the last 15 minutes, others from that period may
  // have been dropped, so the title gives the number of events instead of the period.
  const title = recent.length < keptAlerts ? 'Last 15 minutes' : `Last ${figure(keptAlerts)} events`;

  return (
    <Section title={title}>
      <dl className="grid grid-cols-4 gap-1">
        <Count value={counts.events} word="events" />
        <Count value={counts.deliveries} word="deliveries" />
        <Count value={counts.duplicates} word="duplicates" />
        <Count value={counts.lost} word="lost" />
      </dl>
    </Section>
  );
}

function Count({ value, word }: { readonly value: number; readonly word: string }): ReactElement {
  return (
    <div className="flex flex-col-reverse">
      <dt className="text-2xs text-ink-3">{word}</dt>
      <dd className="num text-lg font-semibold tracking-[-.012em]">{figure(value)}</dd>
    </div>
  );
}
