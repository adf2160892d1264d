import { Timer } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { duration, inWords } from '../../../state/selectors/words.ts';
import { StatusGlyph } from '../../../ui/glyphs.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { predict, type ClusterSettings } from './predictions.ts';

/**
 * One sentence that says what the new settings would change. While a measurement is running, it shows the progress
 * instead.
 */
export function WhatIfStory({
  running,
  settings,
  members,
  isMeasuring,
}: {
  readonly running: ClusterSettings;
  readonly settings: ClusterSettings;
  readonly members: number;
  readonly isMeasuring: boolean;
}): ReactElement {
  const changing = useHost(
    (host) =>
      host.members.find(({ process }) => process === 'crashed' || process === 'starting' || process === 'stopped') ??
      null,
  );
  const progress =
    changing === null
      ? 'Measuring. This takes about a minute.'
      : changing.process === 'crashed'
        ? `${changing.name} was crashed on purpose. Waiting for the others to notice and take over the alert.`
        : `${changing.name} is restarting.`;
  return (
    <div
      role="status"
      aria-label="What would happen"
      className="flex min-h-11 shrink-0 items-center gap-3 border-b border-line-1 px-5 py-1.5 text-md"
    >
      {isMeasuring ? <StatusGlyph of="starting" size={14} /> : <Icon of={Timer} size={16} className="text-ink-2" />}
      <span>{isMeasuring ? progress : sentence(predict(running, members), predict(settings, members))}</span>
    </div>
  );
}

type Predicted = ReturnType<typeof predict>;

function sentence(now: Predicted, then: Predicted): ReactNode {
  const losses = ({ owners }: Predicted): string => (owners < 2 ? 'no' : inWords(owners - 1));
  const isSame = now.owners === then.owners && now.latestDeliveryMs === then.latestDeliveryMs;
  const crashes = then.owners === 2 ? 'crash' : 'crashes';
  const late = (ms: number | null): string => (ms === null ? 'waiting for their owner' : duration(ms));
  if (then.latestDeliveryMs === null)
    return (
      <>
        If a topic’s owner crashes, its alerts {isSame ? 'wait' : 'would wait'} <b>until the owner is back</b>
        {now.latestDeliveryMs !== null && ` instead of arriving up to ${duration(now.latestDeliveryMs)} late`}.
      </>
    );
  return (
    <>
      Alerts {isSame ? 'survive' : 'would survive'}{' '}
      <b>
        {losses(then)} {crashes}
      </b>
      {now.owners !== then.owners && ` instead of ${now.owners < 2 ? 'none' : losses(now)}`}, but could arrive up to{' '}
      <b>{duration(then.latestDeliveryMs)}</b> late
      {now.latestDeliveryMs !== then.latestDeliveryMs && ` instead of ${late(now.latestDeliveryMs)}`}.
    </>
  );
}
