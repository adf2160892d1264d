/** The lab's address for writing, and what the members have received. */
import { useMemo, type ReactElement } from 'react';
import { samplePlace } from '../../../electron/contract/lab-series.ts';
import type { Arrival } from '../../../electron/contract/member-counts.ts';
import { inputs } from '../../../electron/contract/sample-data.ts';
import { writeExamples } from '../../../electron/contract/write-examples.ts';
import { arrivalKey, useArrivals } from '../../shared/api/arrivals.ts';
import { useCatalogs } from '../../shared/api/catalog.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { useHost } from '../../shared/app/lab-context.tsx';
import { openRuleFor } from '../../shared/rules/new-task.ts';
import { readerOf } from '../../shared/tasks/script-sources.ts';
import { counted } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { CopyButton } from '../../ui/copy-button.tsx';
import { SideSection } from './side-section.tsx';

export function OwnApplication(): ReactElement {
  const { url, command, telegraf } = writeExamples(useHost((host) => host.lab.plan));
  const hasSamples = useHost(({ data }) => data.hosts.length > 0);
  const arrivals = useArrivals();
  const samples = hasSamples ? arrivals.filter(isSample) : [];
  const own = arrivals.filter((one) => !samples.includes(one));
  return (
    <SideSection title="Your application">
      <p className="font-[550]">Write here as to InfluxDB 1, 2 or 3, with any database, bucket and token.</p>
      {Object.entries({ 'the URL': url, 'the curl line': command, 'the block for Telegraf': telegraf }).map(
        ([name, text]) => (
          <div key={name} className="mt-1.5 flex items-start gap-1 rounded-sm bg-sunken pl-2">
            <span className="mono min-w-0 flex-1 py-1 text-2xs wrap-anywhere whitespace-pre-wrap">{text}</span>
            <CopyButton label={`Copy ${name}`} text={text} />
          </div>
        ),
      )}
      {own.length > 0 && <ArrivalList label="Arrived" arrivals={own} />}
      {samples.length > 0 && (
        <details className="mt-2 text-xs text-ink-2">
          <summary className="py-1">{counted(samples.length, 'measurement')} of the sample hosts</summary>
          <ArrivalList label="Sample measurements" arrivals={samples} />
        </details>
      )}
    </SideSection>
  );
}

const isSample = ({ db, rp, measurement }: Arrival): boolean =>
  db === samplePlace.db && rp === samplePlace.rp && ['cpu', ...inputs].includes(measurement);

function ArrivalList({
  label,
  arrivals,
}: {
  readonly label: string;
  readonly arrivals: readonly Arrival[];
}): ReactElement {
  const members = useAnswering();
  const catalogs = useCatalogs(members);
  const readers = useMemo(
    () =>
      [...catalogs.values()].flatMap(({ tasks }) => tasks.filter(({ status }) => status === 'enabled').map(readerOf)),
    [catalogs],
  );
  return (
    <ul aria-label={label} className="mt-2.5 grid max-h-72 gap-2 overflow-y-auto text-xs">
      {arrivals.map((one) => (
        <li key={arrivalKey(one)} className="flex items-center gap-2 p-px text-ink-2">
          <span className="min-w-0 flex-1 [overflow-wrap:anywhere]">
            <b className="mono text-ink-1">{one.measurement}</b> in {one.db}
            {one.rp === '' ? ' without a retention policy' : `.${one.rp}`}, {counted(one.points, 'point')}.
            {catalogs.size >= members.length && !readers.some((reads) => reads(one, one.measurement)) && (
              <span className="text-suspect"> No task reads it.</span>
            )}
          </span>
          {one.rp !== '' && (
            <Button spokenName={`New rule for ${one.measurement}`} onClick={() => openRuleFor(one)}>
              New rule
            </Button>
          )}
        </li>
      ))}
    </ul>
  );
}
