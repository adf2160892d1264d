/** For the sample data: how many points each member receives, where they are written, and which tasks read them. */
import type { ReactElement } from 'react';
import { hosts, inputs, inputSeconds, pointsPerSecond, seriesPerHost } from '../../../electron/contract/sample-data.ts';
import { catalogs } from '../../shared/api/catalog.ts';
import { taskFigures } from '../../shared/api/task-figures.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { useLives, useValues } from '../../shared/api/use-source.ts';
import { useHost, useIsLost } from '../../shared/app/lab-context.tsx';
import { nothingYet } from '../../shared/query/live.ts';
import { StatusGlyph } from '../../ui/glyphs.tsx';
import { SideSection } from './side-section.tsx';
import { useReceivers, type Taken } from './use-taken.ts';
import { Named } from '../../shared/tasks/rule-names.tsx';
import { positionIn, VisibleRows } from '../../ui/visible-rows.tsx';
import { nameOfTask } from './unfed-tasks.tsx';

const meanSeconds = 5;

/** Points per second, averaged over the last few complete seconds. */
function rateOf(taken: Taken[number]['taken'], second: number): number {
  const recent = taken.filter((one) => one.second < second && one.second >= second - meanSeconds);
  return recent.reduce((sum, { points }) => sum + points, 0) / meanSeconds;
}

export function MemberRates({ second, taken }: { readonly second: number; readonly taken: Taken }): ReactElement {
  const receivers = useReceivers();
  const isLost = useIsLost();
  const written = useHost((host) => host.data.pointsPerSecond);
  const rates = receivers.map(({ name, process }) => {
    const seconds = taken.find((one) => one.name === name)?.taken ?? [];
    return { name, process, seconds, rate: rateOf(seconds, second) };
  });
  const most = Math.max(...rates.map(({ rate }) => rate));
  const behind = rates.filter(({ rate }) => rate < most - 0.01);
  return (
    <SideSection
      title="Sample points per second"
      note={
        isLost ? undefined : written === 0 ? (
          <span className="text-ink-2">paused</span>
        ) : behind.length === 0 ? (
          <span className="text-alive">all equal</span>
        ) : (
          <span className="text-suspect">
            {behind.length === 1 ? `lower on ${behind[0]?.name ?? ''}` : 'not equal'}
          </span>
        )
      }
    >
      <ul className="flex flex-col gap-3">
        {rates.map(({ name, process, seconds, rate }) => (
          <li key={name} className="flex items-center gap-2">
            <StatusGlyph of={isLost ? 'unknown' : process === 'running' ? 'alive' : process} size={9} />
            <span className="font-[550] whitespace-nowrap">{name}</span>
            <Sparkline name={name} taken={seconds} second={second} />
            <span className="num w-14 shrink-0 text-right">
              <b className={rate < most - 0.01 ? 'font-semibold text-suspect' : 'font-semibold'}>{rate.toFixed(1)}</b>{' '}
              <span className="text-ink-3">/s</span>
            </span>
          </li>
        ))}
      </ul>
    </SideSection>
  );
}

function Sparkline({
  name,
  taken,
  second,
}: {
  readonly name: string;
  readonly taken: Taken[number]['taken'];
  readonly second: number;
}): ReactElement {
  const bySecond = new Map(taken.map((one) => [one.second, one.points]));
  const most = Math.max(pointsPerSecond, ...bySecond.values());
  const points = Array.from({ length: 59 }, (_, index) => {
    const value = bySecond.get(second - 59 + index) ?? 0;
    return `${index * 2},${20 - (value / most) * 14}`;
  });
  return (
    <svg
      role="img"
      aria-label={`Points per second on ${name}`}
      viewBox="0 0 116 22"
      preserveAspectRatio="none"
      width="116"
      height="22"
      className="ml-auto min-w-0 bg-[linear-gradient(var(--kl-hover),var(--kl-hover))] bg-[position:0_6px] bg-no-repeat"
    >
      <polyline points={points.join(' ')} fill="none" stroke="var(--kl-ink-2)" strokeWidth="1.3" />
    </svg>
  );
}

export function Readers(): ReactElement {
  const [member = null] = useAnswering();
  const written = useHost((host) => host.data.pointsPerSecond);
  const asked = member === null ? [] : [member];
  const [{ value, error } = nothingYet] = useLives(catalogs, asked).values();
  const [figures] = useValues(taskFigures, asked).values();
  const readers = (value?.tasks ?? [])
    .filter(
      ({ status, dbrps }) => status === 'enabled' && dbrps.some(({ db, rp }) => db === 'telegraf' && rp === 'autogen'),
    )
    .sort((a, b) => (nameOfTask(a) < nameOfTask(b) ? -1 : 1));
  const rateOf = (id: string): string => {
    const recent = figures?.get(id)?.recent;
    return recent ? ((1_000 * recent.input) / recent.ms).toFixed(1) : '–';
  };
  return (
    <SideSection title="Read by" note={<span className="text-ink-3">of {written} points/s</span>}>
      {readers.length === 0 ? (
        <p className="text-xs text-ink-2">
          {value !== null ? 'No enabled task reads this data.' : (error?.message ?? 'Reading tasks')}
        </p>
      ) : (
        <ul aria-label="Tasks that read this data" tabIndex={0} className="max-h-64 overflow-y-auto text-xs">
          <VisibleRows as="li" rows={readers} keyOf={({ id }) => id} rowPx={24}>
            {({ id }, place, index) => (
              <li {...place} {...positionIn(readers, index)} className="flex h-6 items-center">
                <span className="truncate">
                  <Named text={id} />
                </span>
                <span className="num ml-auto shrink-0 pl-2 text-ink-2">{rateOf(id)} /s</span>
              </li>
            )}
          </VisibleRows>
        </ul>
      )}
    </SideSection>
  );
}

const facts = [
  ['Database', 'telegraf.autogen'],
  ['Every 1 s', 'cpu'],
  [`Every ${inputSeconds} s`, inputs.join(', ')],
  ['Series', `${hosts.length * seriesPerHost} (${seriesPerHost} per host)`],
] as const;

export function WrittenAs(): ReactElement {
  const way = useHost(({ data }) => (data.url === null ? 'each member' : 'InfluxDB'));
  return (
    <SideSection title="Written as">
      <dl className="grid grid-cols-[92px_1fr] gap-y-1.5 text-xs">
        {[['Sent to', way], ...facts].map(([name, value]) => (
          <div key={name} className="contents">
            <dt className="text-ink-3">{name}</dt>
            <dd className={name === 'Series' || name === 'Sent to' ? '' : 'mono'}>{value}</dd>
          </div>
        ))}
      </dl>
    </SideSection>
  );
}
