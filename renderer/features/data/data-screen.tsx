/** A lab's data as one page: where to write, what has arrived, and the sample hosts. */
import { Activity, ChevronDown, Database, PencilLine, Plus, Radio, Waves } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { writeExamples } from '../../../electron/contract/write-examples.ts';
import { useCanChange, useHost, useLab } from '../../shared/app/lab-context.tsx';
import { goTo } from '../../shared/app/session.ts';
import { useActions } from '../../shared/app/use-actions.tsx';
import { ScreenHeader } from '../../shared/screen-parts/screen-header.tsx';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { CopyButton } from '../../ui/copy-button.tsx';
import { Icon } from '../../ui/icon.tsx';
import { ButtonMenu, type MenuItem } from '../../ui/menu.tsx';
import { FollowDialog } from './follow-dialog.tsx';
import { ownLinesOf } from './own-lines.ts';
import { OwnMeasurements, useOwnMeasurements } from './own-measurements.tsx';
import { ProductionData, useIsCopy } from './production-data.tsx';
import { SampleHosts } from './sample-hosts.tsx';
import { exampleSeries, SeriesLines } from './series-parts.tsx';
import { SourceLine } from './data-parts.tsx';

export default function DataScreen(): ReactElement {
  const own = useOwnMeasurements();
  const influx = useHost(({ data }) => data.url);
  const [isAskingToFollow, setAskingToFollow] = useState(false);
  const follow = (): void => setAskingToFollow(true);
  return (
    <>
      <ScreenHeader title="Data" actions={<AddData onFollow={follow} />} />
      <div data-region="canvas" className="@container relative min-h-0 flex-1 overflow-y-auto">
        <div className="grid grid-cols-[minmax(0,1fr)] gap-[18px] py-[18px] pr-4 pl-5">
          <div className="grid grid-cols-[minmax(0,1fr)] gap-2">
            <WriteAddress hasOwnData={own.shown.length > 0} />
            {influx !== null && (
              <SourceLine
                icon={Database}
                actions={<Button onClick={() => goTo('data', 'influxdb')}>Show subscriptions</Button>}
              >
                The members get their data from InfluxDB at {influx.replace(/\/\/[^/]*@/, '//')}.
              </SourceLine>
            )}
            <SeriesLines />
            <ProductionData onFollow={follow} />
          </div>
          <OwnMeasurements {...own} />
          <SampleHosts />
        </div>
      </div>
      {isAskingToFollow && <FollowDialog onClose={() => setAskingToFollow(false)} />}
    </>
  );
}

function AddData({ onFollow }: { readonly onFollow: () => void }): ReactElement {
  const [store, actions] = [ownLinesOf(useLab()), useActions()];
  const [isCopy, canChange] = [useIsCopy(), useCanChange()];
  const isFollowing = useHost(({ data }) => data.following?.ended === null);
  const lacksSamples = useHost(({ data }) => data.kind === 'none' && data.hosts.length === 0);
  const describe = (): void => {
    if (store.getState().text.trim() === '') store.setState({ text: exampleSeries, name: '' });
    goTo('data', 'lines');
  };
  const isOff = isFollowing || !canChange;
  const items: readonly MenuItem[] = [
    { name: 'Write points', icon: PencilLine, run: () => goTo('data', 'lines') },
    { name: 'Describe a series', icon: Waves, run: describe },
    { name: 'InfluxDB and its subscriptions', icon: Database, run: () => goTo('data', 'influxdb') },
    ...(isCopy ? [{ name: 'Production’s data', icon: Radio, isOff, run: onFollow }] : []),
    ...(lacksSamples
      ? [{ name: 'Sample hosts', icon: Activity, isOff, run: () => void actions.pauseData(false) }]
      : []),
  ];
  return (
    <ButtonMenu
      label="Add data"
      width={260}
      groups={[items]}
      trigger={
        <Button icon={Plus}>
          Add data <Icon of={ChevronDown} size={14} />
        </Button>
      }
    />
  );
}

/** The examples stay open until the user's data arrives. */
function WriteAddress({ hasOwnData }: { readonly hasOwnData: boolean }): ReactElement {
  const { url, command, telegraf } = writeExamples(useHost((host) => host.lab.plan));
  const [wanted, setWanted] = useState<boolean | null>(null);
  const isOpen = wanted ?? !hasOwnData;
  return (
    <section aria-label="Write address" className="grid grid-cols-[minmax(0,1fr)] gap-2.5">
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1">
        <h2 className="text-md font-semibold">Write address</h2>
        <span className="flex h-9 items-center gap-3.5 rounded-md bg-raised pr-2 pl-3 shadow-line">
          <span className="font-mono text-md">{url}</span>
          <CopyButton label="Copy the URL" text={url} size={15} />
        </span>
        <span className="text-ink-2">Use any InfluxDB client, database and token.</span>
        <Button look="ghost" className="ml-auto" aria-expanded={isOpen} onClick={() => setWanted(!isOpen)}>
          Examples <Icon of={ChevronDown} size={14} className={classes(isOpen && 'rotate-180')} />
        </Button>
      </div>
      {isOpen && (
        <div className="grid gap-2.5 @min-[760px]:grid-cols-[3fr_2fr]">
          {Object.entries({ curl: command, Telegraf: telegraf }).map(([name, text]) => (
            <div key={name} className="flex min-w-0 items-start gap-3 rounded-md bg-raised py-2 pr-2 pl-3 shadow-line">
              <span className="py-0.5 text-xs text-ink-3">{name}</span>
              <span className="mono min-w-0 flex-1 py-0.5 text-xs wrap-anywhere whitespace-pre-wrap">{text}</span>
              <CopyButton label={`Copy the example for ${name}`} text={text} />
            </div>
          ))}
        </div>
      )}
    </section>
  );
}
