import type { ReactElement } from 'react';
import type { Measurement } from '../../../../electron/contract/configuration.ts';
import { duration } from '../../../state/selectors/words.ts';
import { classes } from '../../../ui/class-names.ts';
import {
  allowedDeviation,
  deviation,
  measuredValues,
  predict,
  type ClusterSettings,
  type Measured,
} from './predictions.ts';

interface EffectsProps {
  readonly running: ClusterSettings;
  readonly settings: ClusterSettings;
  readonly members: number;
  /** `now` was measured with the current settings, and `then` with the settings chosen on the sliders. */
  readonly now: Measurement | null;
  readonly then: Measurement | null;
}

interface EffectRow {
  readonly key: keyof Measured;
  readonly name: string;
  readonly text: (value: number) => string;
  /** True if the prediction is an upper bound. */
  readonly isLimit?: boolean;
}

const rows: readonly EffectRow[] = [
  { key: 'deadAfterMs', name: 'Time to detect a dead member', text: duration },
  { key: 'secondDeliversAfterMs', name: 'Time until the second owner delivers', text: duration },
  { key: 'newsWithinMs', name: 'Time for updates to reach all members', text: duration, isLimit: true },
  { key: 'packetsPerSecond', name: 'Packets sent per member', text: (value) => `${value.toFixed(1)} /s` },
  { key: 'bytesPerSecond', name: 'Gossip bytes sent per member', text: (value) => `${value.toFixed(0)} /s` },
];

/**
 * Shows the three most important predictions for the proposed settings, each next to the prediction for the current
 * settings.
 */
export function Figures({
  running,
  settings,
  members,
}: Pick<EffectsProps, 'running' | 'settings' | 'members'>): ReactElement {
  const [now, then] = [predict(running, members), predict(settings, members)];
  const late = (ms: number | null): string => (ms === null ? 'no limit' : duration(ms));
  const cards = [
    ['Time to detect a dead member', duration(then.deadAfterMs), duration(now.deadAfterMs)],
    ['Longest alert delay if owners crash', late(then.latestDeliveryMs), late(now.latestDeliveryMs)],
    [
      'Gossip traffic per member',
      `${then.bytesPerSecond.toFixed(0)} bytes/s`,
      `${now.bytesPerSecond.toFixed(0)} bytes/s`,
    ],
  ] as const;
  return (
    <dl className="grid shrink-0 grid-cols-3 border-b border-line-1">
      {cards.map(([name, value, before]) => (
        <div key={name} className="row-span-2 grid grid-rows-subgrid border-l border-line-1 px-5 py-3 first:border-l-0">
          <dt className="text-xs text-ink-2">{name}</dt>
          <dd>
            <span className="num block text-2xl font-semibold tracking-[-.02em]">{value}</span>
            <span className="num text-xs text-ink-2">{value === before ? 'unchanged' : `now ${before}`}</span>
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** Shows predictions next to measurements, and flags any measurement that is more than 20% off. */
export function Effects({ running, settings, members, now, then }: EffectsProps): ReactElement {
  const predictions = [predict(running, members), predict(settings, members)] as const;
  const measurements = [
    now === null ? null : measuredValues(now, running),
    then === null ? null : measuredValues(then, settings),
  ] as const;
  return (
    <table aria-label="Predicted and measured" className="num w-full shrink-0 border-t border-line-2 text-xs">
      <thead>
        <tr className="h-7 text-ink-3 [&>th]:text-right">
          <th scope="col" className="pl-5">
            <span className="sr-only">Effect</span>
          </th>
          <th scope="col">Now, predicted</th>
          <th scope="col" className="px-3">
            Now, measured
          </th>
          <th scope="col" className="bg-hover px-3">
            With these settings
          </th>
          <th scope="col" className="px-5">
            Measured
          </th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => {
          const show = (value: number | null): string => (value === null ? 'no second owner' : row.text(value));
          return (
            <tr key={row.key} className="h-[31px] border-t border-line-1 [&>td]:text-right">
              <th scope="row" className="pl-5">
                {row.name}
              </th>
              <td className="text-ink-3">{show(predictions[0][row.key])}</td>
              <Result row={row} predicted={predictions[0][row.key]} measured={measurements[0]} />
              <td className="bg-hover px-3 font-semibold">{show(predictions[1][row.key])}</td>
              <Result row={row} predicted={predictions[1][row.key]} measured={measurements[1]} isLast />
            </tr>
          );
        })}
        <tr className="h-[31px] border-t border-line-1 [&>td]:text-right">
          <th scope="row" className="pl-5">
            Copies of each event sent to owners
          </th>
          <td className="text-ink-3">{predictions[0].copiesPerEvent}</td>
          <td />
          <td className="bg-hover px-3 font-semibold">{predictions[1].copiesPerEvent}</td>
          <td />
        </tr>
      </tbody>
    </table>
  );
}

function Result({
  row,
  predicted,
  measured,
  isLast = false,
}: {
  readonly row: EffectRow;
  readonly predicted: number | null;
  readonly measured: Measured | null;
  readonly isLast?: boolean;
}): ReactElement {
  const gutter = isLast ? 'px-5' : 'px-3';
  const value = measured?.[row.key] ?? null;
  if (value === null) return <td className={classes('text-ink-3', gutter)}>{measured === null ? 'not yet' : '–'}</td>;
  const off = predicted === null ? 0 : deviation(predicted, value, row.isLimit === true);
  const isOff = Math.abs(off) > allowedDeviation;
  return (
    <td className={classes(isOff ? 'text-suspect' : 'text-ink-1', gutter)}>
      {row.text(value)}
      {isOff && `, ${Math.round(Math.abs(off) * 100)} % ${off > 0 ? 'more' : 'less'}`}
    </td>
  );
}
