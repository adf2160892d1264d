/** The lab's address for writing, and what has arrived there. */
import { useEffect, useMemo, useState, type ReactElement } from 'react';
import type { RequestOutput } from '../../../electron/contract/requests.ts';
import { writeExamples } from '../../../electron/contract/write-examples.ts';
import { useCatalogs } from '../../shared/api/catalog.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { useHost, useLab } from '../../shared/app/lab-context.tsx';
import { readerOf } from '../../shared/tasks/script-sources.ts';
import { counted } from '../../state/selectors/words.ts';
import { CopyButton } from '../../ui/copy-button.tsx';
import { SideSection } from './side-section.tsx';

type Arrivals = RequestOutput<'data.arrivals'>;

const everyMs = 2_000;

export function OwnApplication(): ReactElement {
  const { bridge } = useLab();
  const { url, command, telegraf } = writeExamples(useHost((host) => host.lab.plan));
  const [arrivals, setArrivals] = useState<Arrivals>([]);
  useEffect(() => {
    const read = async (): Promise<void> => {
      const answer = await bridge.request('data.arrivals', null);
      if (answer.ok) setArrivals(answer.value);
    };
    void read();
    const timer = setInterval(() => void read(), everyMs);
    return () => clearInterval(timer);
  }, [bridge]);
  return (
    <SideSection title="Your application">
      <p className="text-xs text-ink-2">Write here as to InfluxDB 1, 2 or 3, with any token.</p>
      {Object.entries({ 'the URL': url, 'the curl line': command, 'the block for Telegraf': telegraf }).map(
        ([name, text]) => (
          <div key={name} className="mt-1.5 flex items-start gap-1 rounded-sm bg-sunken pl-2">
            <span className="mono min-w-0 flex-1 py-1 text-2xs break-all whitespace-pre-wrap">{text}</span>
            <CopyButton label={`Copy ${name}`} text={text} />
          </div>
        ),
      )}
      {arrivals.length > 0 && <ArrivalList arrivals={arrivals} />}
    </SideSection>
  );
}

function ArrivalList({ arrivals }: { readonly arrivals: Arrivals }): ReactElement {
  const members = useAnswering();
  const catalogs = useCatalogs(members);
  const readers = useMemo(
    () =>
      [...catalogs.values()].flatMap(({ tasks }) => tasks.filter(({ status }) => status === 'enabled').map(readerOf)),
    [catalogs],
  );
  return (
    <ul aria-label="Arrived" className="mt-2 grid gap-1 text-xs">
      {arrivals.map(({ measurement, points, ...place }) => (
        <li key={JSON.stringify([place, measurement])} className="break-words text-ink-2">
          <b className="mono text-ink-1">{measurement}</b> in {place.db}.{place.rp}, {counted(points, 'point')}.
          {catalogs.size >= members.length && !readers.some((reads) => reads(place, measurement)) && (
            <span className="text-suspect"> No task reads it.</span>
          )}
        </li>
      ))}
    </ul>
  );
}
