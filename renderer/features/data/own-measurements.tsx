/** The measurements that are not sample data. */
import { Plus } from 'lucide-react';
import { useMemo, useState, type ReactElement } from 'react';
import { samplePlace } from '../../../electron/contract/lab-series.ts';
import type { Arrival } from '../../../electron/contract/member-counts.ts';
import { inputs } from '../../../electron/contract/sample-data.ts';
import type { LatestPoint } from '../../../member/api/lab-store.ts';
import { arrivalKey, useArrivalRates, useArrivals } from '../../shared/api/arrivals.ts';
import { useCatalogs } from '../../shared/api/catalog.ts';
import type { ListedTask } from '../../shared/api/tasks.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { useHost, useLab, useMemberNames } from '../../shared/app/lab-context.tsx';
import { openTask } from '../../shared/app/session.ts';
import { hostCall } from '../../shared/query/question.ts';
import { useQuestion } from '../../shared/query/use-question.ts';
import { openRuleFor } from '../../shared/rules/new-task.ts';
import { readerOf } from '../../shared/tasks/script-sources.ts';
import { counted, dayAndTime, figure, listed } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { useNow } from '../../ui/use-now.ts';
import { VisibleRows } from '../../ui/visible-rows.tsx';
import { card, columns, details, LatestPoints, ListTitle, RowToggle, Sparkline } from './data-parts.tsx';
import { SideSection } from './side-section.tsx';
import { nameOfTask, useEnabledTasks } from './unfed-tasks.tsx';

interface OwnData {
  /** Points that were written straight to a member have no `latest`. */
  readonly shown: readonly { readonly arrival: Arrival; readonly latest: LatestPoint | undefined }[];
  /** Why their values could not be read. */
  readonly error: string | null;
}

const closedFields = 3;

export function useOwnMeasurements(): OwnData {
  const { bridge } = useLab();
  // Following ends the sample data, but the members' counts still have it.
  const hasSamples = useHost(({ data }) => data.hosts.length > 0 || data.following !== undefined);
  const isWritten = useHost(({ data }) => data.own !== undefined || data.following !== undefined);
  const arrivals = useArrivals();
  const isSample = ({ db, rp, measurement }: Arrival): boolean =>
    hasSamples && db === samplePlace.db && rp === samplePlace.rp && ['cpu', ...inputs].includes(measurement);
  const points = arrivals.reduce((sum, one) => sum + (isWritten || !isSample(one) ? one.points : 0), 0);
  const question = points > 0 ? hostCall('data.latest', null, { occasion: points }) : null;
  const { value, error } = useQuestion(bridge, question, { keepsPrevious: true });
  const all = arrivals.map((arrival) => ({
    arrival,
    latest: value?.find(({ db, rp, name }) => db === arrival.db && rp === arrival.rp && name === arrival.measurement),
  }));
  // The user's own Telegraf writes the same measurements as the sample hosts.
  const shown = all.filter(({ arrival, latest }) => latest !== undefined || !isSample(arrival));
  return { shown, error: error?.message ?? null };
}

export function OwnMeasurements({ shown, error }: OwnData): ReactElement {
  const [tasks, answering] = [useEnabledTasks(), useAnswering()];
  const isRead = useCatalogs(answering).size >= answering.length;
  const readers = useMemo(() => tasks.map((task) => ({ task, reads: readerOf(task) })), [tasks]);
  return (
    <section aria-label="Your measurements">
      <ListTitle
        title="Your measurements"
        note={
          shown.length === 0 ? (
            'None has arrived yet.'
          ) : (
            <Reach keys={shown.map(({ arrival }) => arrivalKey(arrival))} />
          )
        }
      />
      {error !== null && <p className="mb-2 text-xs text-suspect">Their values could not be read: {error}</p>}
      {shown.length > 0 && (
        <div className={card}>
          <div aria-hidden="true" className={classes(columns, 'h-7 text-2xs text-ink-3')}>
            <span className="pl-[27px]">Measurement</span>
            <span>Field</span>
            <span>Last 15 min</span>
            <span className="text-right">Latest</span>
            <span className="text-right">Rules</span>
          </div>
          <ul aria-label="Arrived">
            {shown.map(({ arrival, latest }) => {
              const own = readers.filter(({ reads }) => reads(arrival, arrival.measurement)).map(({ task }) => task);
              const known = isRead || own.length > 0 ? own : null;
              return <Measurement key={arrivalKey(arrival)} arrival={arrival} latest={latest} readers={known} />;
            })}
          </ul>
        </div>
      )}
    </section>
  );
}

/** Names the members whose own counts of these measurements have grown in the last minute. */
function Reach({ keys }: { readonly keys: readonly string[] }): string | null {
  const [members, rates] = [useMemberNames(), useArrivalRates()];
  const perSecond = useHost(({ data }) => data.own?.pointsPerSecond);
  const sums = members.map((name) => ({
    name,
    sum: keys.reduce((sum, key) => sum + (rates.get(name)?.get(key) ?? 0), 0),
  }));
  const reached = sums.filter(({ sum }) => sum > 0).map(({ name }) => name);
  if (reached.length === 0) return null;
  const amount = perSecond === undefined ? 'Points' : `${figure(Number(perSecond.toPrecision(2)))} points/s`;
  const isAll = reached.length === members.length && members.length > 1;
  return `${amount} reach ${isAll ? `all ${members.length} members` : listed(reached)}`;
}

interface MeasurementProps {
  readonly arrival: Arrival;
  readonly latest: LatestPoint | undefined;
  /** Null until the members' tasks have been read. */
  readonly readers: readonly ListedTask[] | null;
}

function Measurement(props: MeasurementProps): ReactElement {
  const { arrival, latest, readers } = props;
  const [isOpen, setOpen] = useState(false);
  const { measurement, db, rp, points } = arrival;
  const fields = (latest?.first.fields ?? []).slice(0, isOpen ? undefined : closedFields);
  const [reader, ...others] = readers ?? [];
  return (
    <li className="border-t border-line-1">
      <div className={classes(columns, 'auto-rows-[minmax(40px,auto)] py-[9px]')}>
        <RowToggle isOpen={isOpen} onToggle={() => setOpen(!isOpen)}>
          <b className="mr-1 font-semibold">{measurement}</b>{' '}
          <span className="text-xs text-ink-3">
            in {db}
            {rp === 'autogen' || rp === '' ? '' : `.${rp}`}
          </span>
        </RowToggle>
        {fields.length === 0 && (
          <span className="col-span-3 text-xs text-ink-2">
            {counted(points, 'point')}
            {rp === '' && ' without a retention policy'}
          </span>
        )}
        {fields.map(({ name, value, line }) => (
          <div key={name} className="contents">
            <span title={name} className="mono col-start-2 truncate">
              {name}
            </span>
            <Sparkline values={line} className="text-ink-2" />
            <span title={String(value)} className="num truncate text-right font-semibold">
              {typeof value === 'number' ? valueText(value) : value}
            </span>
          </div>
        ))}
        <span className="col-start-5 row-start-1 flex min-w-0 flex-wrap items-center justify-end gap-x-3 text-xs">
          {readers?.length === 0 && <span className="text-suspect">No task reads it.</span>}
          {reader !== undefined && (
            <span className="flex max-w-[124px] gap-1 text-ink-2">
              <ReaderLink task={reader} />
              {others.length > 0 && `+${others.length}`}
            </span>
          )}
          {rp !== '' && (
            <Button icon={Plus} spokenName={`New rule for ${measurement}`} onClick={() => openRuleFor(arrival)}>
              New rule
            </Button>
          )}
        </span>
      </div>
      {typeof latest?.conflict === 'string' && (
        <p className="px-10 pb-2.5 text-xs text-suspect">
          Queries lack some points, as with InfluxDB: {latest.conflict}.
        </p>
      )}
      {isOpen && <Details {...props} />}
    </li>
  );
}

const valueText = (value: number): string =>
  Math.abs(value) >= 1e8
    ? value.toExponential(2)
    : Math.abs(value) >= 1_000
      ? figure(Math.round(value))
      : String(Number(value.toPrecision(4)));

function ReaderLink({ task }: { readonly task: ListedTask }): ReactElement {
  // The rule's page would drop a task's vars and its template.
  return (
    <button
      type="button"
      className="min-h-6 max-w-full truncate underline underline-offset-[3px] hover:text-ink-1"
      onClick={() => openTask(task.id)}
    >
      {nameOfTask(task)}
    </button>
  );
}

function Details({ arrival, latest, readers }: MeasurementProps): ReactElement {
  const [members, rates, now] = [useMemberNames(), useArrivalRates(), useNow(5_000)];
  const { db, rp, points } = arrival;
  return (
    <div className={classes(details, 'text-xs')}>
      <SideSection title="Points per second">
        {members.map((name) => (
          <p key={name} className="flex justify-between py-0.5">
            {name} <span className="num">{rates.get(name)?.get(arrivalKey(arrival))?.toFixed(1) ?? '–'} /s</span>
          </p>
        ))}
      </SideSection>
      <SideSection title="Read by">
        <div className="max-h-48 overflow-y-auto text-ink-2">
          {readers === null ? 'Reading tasks' : readers.length === 0 && 'No enabled task reads this data.'}
          <VisibleRows rows={readers ?? []} keyOf={({ id }) => id} rowPx={24}>
            {(task, place) => (
              <div {...place} className="flex">
                <ReaderLink task={task} />
              </div>
            )}
          </VisibleRows>
        </div>
      </SideSection>
      <SideSection title="Written as">
        <p className="wrap-anywhere text-ink-2">
          {counted(points, 'point')} in {rp === '' ? db : `${db}.${rp}`}.{' '}
          {latest === undefined
            ? 'The lab has no copy of them. It keeps only recent points that pass through its address.'
            : `${counted(latest.series, 'series', 'series')}, last at ${dayAndTime(latest.at, now)}.`}
          {latest !== undefined &&
            latest.series > 1 &&
            ` The lines above show ${latest.first.tags || 'the one without tags'}.`}
        </p>
      </SideSection>
      {latest !== undefined && (
        <LatestPoints
          points={latest.newest.map(({ at, tags, fields }) => ({
            at,
            text: [tags, fields.join(',')].join(' ').trim(),
          }))}
        />
      )}
    </div>
  );
}
