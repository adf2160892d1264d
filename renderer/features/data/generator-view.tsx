import { Activity, Flame, Pause, Play, Wind } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { z } from 'zod';
import { rackOf, shape as shapes, type Shape } from '../../../electron/contract/sample-data.ts';
import { isIncidentRule } from '../../../electron/contract/shipped-rules.ts';
import { useAnswering, useLive } from '../../shared/api/use-live.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useCanChange, useHost, useIsLost } from '../../shared/app/lab-context.tsx';
import { Fact, ScreenHeader } from '../../shared/screen/screen-header.tsx';
import { goTo } from '../../shared/app/session.ts';
import { useActions } from '../../shared/app/use-actions.tsx';
import { hourMinute, percent } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { OfferCommand } from '../../ui/command-offer.tsx';
import { EmptyPanel } from '../../ui/panels.tsx';
import { useNow } from '../../ui/use-now.ts';
import { hostAlerts, hostLine, nextSeconds, pastSeconds, shapeOf, shapeWords, type DataHost } from './host-data.ts';
import { HostPlot } from './host-plot.tsx';
import { IncidentMenu } from './incident-menu.tsx';
import { LastPoints } from './last-points.tsx';
import { HowItArrives, MemberRates, Readers, WrittenAs } from './member-rates.tsx';
import { OwnApplication } from './own-application.tsx';
import { OwnMeasurements } from './own-measurements.tsx';
import { ProductionData } from './production-data.tsx';
import { onHostKey, ShapeChoice, ShapeDrawing, shapeName } from './shapes.tsx';
import { OpenSideColumn, SideColumn } from './side-column.tsx';
import { useTaken } from './use-taken.ts';

/**
 * Lets the user pick a pattern for a host's sample data (steady, spike, gap or flapping) and preview the next minute.
 */
export default function GeneratorView(): ReactElement {
  const hasHosts = useHost((host) => host.data.hosts.length > 0);
  return hasHosts ? <Generator /> : <NoGenerator />;
}

/** Shown while the lab has no generator. Offers to add sample data, unless the lab uses an external InfluxDB. */
function NoGenerator(): ReactElement {
  const isOff = useHost((host) => host.data.kind === 'none');
  const isFollowing = useHost(({ data }) => data.following?.ended === null);
  return (
    <>
      <ScreenHeader title="Data" actions={<OpenSideColumn />} />
      <div data-region="canvas" className="relative flex min-h-0 flex-1">
        <div className="flex min-h-0 min-w-0 flex-1 flex-col overflow-y-auto">
          <ProductionData />
          <OwnMeasurements />
          {isFollowing ? (
            <EmptyPanel icon={Activity} title="The sample hosts are off">
              They would mix with production’s hosts.
            </EmptyPanel>
          ) : isOff ? (
            <FirstShape />
          ) : (
            <EmptyPanel
              icon={Activity}
              title="The data comes from your InfluxDB"
              action={<Button onClick={() => goTo('data', 'influxdb')}>Show subscriptions</Button>}
            >
              Sample data is turned off so that it does not mix with your own data.
            </EmptyPanel>
          )}
        </div>
        <SideColumn label="About this data">
          <OwnApplication />
        </SideColumn>
      </div>
    </>
  );
}

const sentences: Readonly<Record<Shape, string>> = {
  steady: 'Normal CPU usage, well below all thresholds.',
  spike: 'High CPU usage for a minute. Raises an alert.',
  gap: 'No data for 45 seconds, as if the host were down.',
  flapping: 'Alternates between high and normal CPU usage until stopped.',
};

function FirstShape(): ReactElement {
  const actions = useActions();
  const isLost = useIsLost();
  const begin = async (chosen: Shape): Promise<void> => {
    await actions.pauseData(false);
    if (chosen !== 'steady') await actions.shape('web-01', chosen);
  };
  return (
    <div className="grid flex-1 place-content-center gap-5 p-6 text-center">
      <p className="text-md font-semibold">This lab has no sample data. Choose which to send.</p>
      <div className="grid grid-cols-[repeat(4,minmax(0,176px))] gap-3">
        {shapes.options.map((each) => (
          <button
            key={each}
            type="button"
            disabled={isLost}
            onClick={() => void begin(each)}
            className="flex flex-col rounded-md bg-raised p-4 whitespace-normal shadow-line enabled:hover:bg-overlay disabled:opacity-50"
          >
            <ShapeDrawing of={each} scale={2} />
            <span className="mt-3 block font-semibold">{shapeName(each)}</span>
            <span className="block text-xs text-pretty text-ink-2">{sentences[each]}</span>
          </button>
        ))}
      </div>
    </div>
  );
}

function Generator(): ReactElement {
  const data = useHost((host) => host.data);
  const { isNarrow } = useFrame();
  const actions = useActions();
  const canChange = useCanChange();
  const isLost = useIsLost();
  const taken = useTaken();
  const now = useNow(1000);
  const [chosen, setChosen] = useState<readonly [string, Shape]>([data.hosts[0]?.host ?? '', 'spike']);
  const isPaused = data.writing.at(-1)?.until !== null;
  // The chart keeps scrolling left while the generator is paused.
  const second = Math.floor((isPaused ? now : (data.lastPointAt ?? now)) / 1_000);
  const choose = (host: string, shape: Shape, afterSeconds?: number): void => {
    if (!canChange || isLost) return;
    setChosen([host, shape]);
    void actions.shape(host, shape, afterSeconds);
  };
  return (
    <>
      <ScreenHeader
        title="Data"
        facts={
          <>
            <Fact>
              <b>{data.hosts.length}</b> hosts
            </Fact>
            <Fact>
              {data.lastPointAt === null ? (
                'waiting for the first point'
              ) : (
                <>
                  <b className="num">{data.pointsPerSecond}</b> sample points/s to{' '}
                  {data.url === null ? 'each member' : 'InfluxDB'}
                </>
              )}
            </Fact>
          </>
        }
        actions={
          <>
            {canChange && (
              <>
                <Button
                  icon={Wind}
                  bare={isNarrow}
                  aria-label="Reset all hosts"
                  isOff={isLost}
                  onClick={() => actions.shape('all', 'steady')}
                >
                  {isNarrow ? null : 'Reset all hosts'}
                </Button>
                <Button icon={isPaused ? Play : Pause} isOff={isLost} onClick={() => actions.pauseData(!isPaused)}>
                  {isPaused ? 'Resume' : 'Pause'}
                </Button>
              </>
            )}
            <OpenSideColumn />
          </>
        }
      />
      <div data-region="canvas" className="relative flex min-h-0 flex-1">
        <div className="flex min-h-0 min-w-0 flex-1 flex-col overflow-y-auto">
          <ProductionData />
          <OwnMeasurements />
          <Hosts second={second} onChoose={choose} />
          <LastPoints second={second} taken={taken} />
        </div>
        <SideColumn label="About this data">
          <OwnApplication />
          <MemberRates second={second} taken={taken} />
          <WrittenAs />
          <Readers />
          <HowItArrives />
          <OfferCommand line={`kapacitor-lab data ${chosen.join(' ')}`} />
        </SideColumn>
      </div>
    </>
  );
}

const hostColumns =
  'grid grid-cols-[124px_188px_minmax(0,1fr)_64px_150px] items-center pr-3.5 pl-5 border-b border-line-1';

interface HostsProps {
  readonly second: number;
  readonly onChoose: (host: string, shape: Shape, afterSeconds?: number) => void;
}

function Hosts({ second, onChoose }: HostsProps): ReactElement {
  const hosts = useHost((host) => host.data.hosts);
  const limit = useWarnLimit();
  return (
    <div role="table" aria-label="Hosts" className="max-h-[60%] shrink-0 overflow-y-auto">
      <TimeAxis second={second} />
      {hosts.map((host, index) => (
        <HostRow
          key={host.host}
          host={host}
          second={second}
          limit={limit}
          hasLimitName={index === 0}
          onChoose={(shape, afterSeconds) => onChoose(host.host, shape, afterSeconds)}
        />
      ))}
    </div>
  );
}

function TimeAxis({ second }: { readonly second: number }): ReactElement {
  const all = pastSeconds + nextSeconds;
  const first = second - pastSeconds;
  const minutes = [0, 1, 2].map((index) => (Math.ceil(first / 120) + index) * 120).filter((at) => at < second - 20);
  return (
    <div role="row" className={classes(hostColumns, 'h-7 text-2xs text-ink-3')}>
      <span role="columnheader">Host</span>
      <span role="columnheader">Shape</span>
      <span
        role="columnheader"
        aria-label="CPU usage for the last 5 minutes and the next minute"
        className="num @container relative h-4"
      >
        {minutes.map((at) => (
          <span key={at} className="absolute -translate-x-1/2" style={{ left: `${((at - first) / all) * 100}%` }}>
            {hourMinute(at * 1_000)}
          </span>
        ))}
        <span className="absolute pl-1 whitespace-nowrap text-ink-2" style={{ left: `${(pastSeconds / all) * 100}%` }}>
          next<span className="@max-[400px]:hidden"> minute</span>
        </span>
      </span>
      <span role="columnheader" className="text-right">
        CPU usage
      </span>
      <span role="columnheader">
        <span className="sr-only">Actions</span>
      </span>
    </div>
  );
}

interface HostRowProps {
  readonly host: DataHost;
  readonly second: number;
  readonly limit: number | null;
  readonly hasLimitName: boolean;
  readonly onChoose: (shape: Shape, afterSeconds?: number) => void;
}

function HostRow({ host, second, limit, hasLimitName, onChoose }: HostRowProps): ReactElement {
  const writing = useHost(({ data }) => data.writing);
  const canChange = useCanChange();
  const isLost = useIsLost();
  const alerts = useHost((state) => state.alerts);
  const shape = shapeOf(host, second);
  const words = shapeWords(host, second);
  const busy = hostLine(host, writing, second).values[pastSeconds] ?? null;
  const isHot = host.incident === 'hot' || isIncidentRule(host.incident);
  const name = host.host;
  return (
    <div
      role="row"
      aria-label={`${name}, ${words}`}
      onKeyDownCapture={(event) => onHostKey(event, onChoose)}
      className={classes(hostColumns, 'h-[54px]')}
    >
      <span role="rowheader" className="flex min-w-0 flex-col">
        <span className="font-semibold">
          {name} <span className="ml-1 text-2xs font-normal text-ink-3">rack {rackOf(name)}</span>
        </span>
        <span title={words} className={classes('num truncate text-2xs', isHot ? 'text-suspect' : 'text-ink-3')}>
          {words}
        </span>
      </span>
      <span role="cell">
        <ShapeChoice host={name} shape={shape} onChange={onChoose} />
      </span>
      <span role="cell" className="relative h-full">
        <HostPlot
          host={host}
          writing={writing}
          second={second}
          limit={limit}
          alerts={hostAlerts(alerts, name, second)}
          onPlan={(afterSeconds) => onChoose(shape === 'steady' ? 'spike' : shape, afterSeconds)}
        />
        {hasLimitName && limit !== null && (
          <span className="pointer-events-none absolute bottom-[37px] left-0 text-2xs leading-[14px] whitespace-nowrap text-suspect">
            cpu_high warns above {percent(limit / 100)}
          </span>
        )}
      </span>
      <span
        role="cell"
        className={classes(
          'num text-right font-semibold',
          busy !== null && busy > 90 && 'text-dead',
          busy !== null && busy > 80 && busy <= 90 && 'text-warning',
        )}
      >
        {busy === null ? '–' : percent(busy / 100)}
      </span>
      <span role="cell" className="flex justify-end">
        {canChange && (
          <Button
            look="ghost"
            icon={isHot ? Wind : Flame}
            className="text-xs!"
            isOff={isLost}
            spokenName={`${isHot ? 'End the alert' : 'Raise an alert'} for ${name}`}
            onClick={() => onChoose(isHot ? 'steady' : 'spike')}
          >
            {isHot ? 'End the alert' : 'Raise an alert'}
          </Button>
        )}
        {canChange && <IncidentMenu host={host} />}
      </span>
    </div>
  );
}

const script = z.object({ script: z.string() });

/**
 * The CPU usage above which the sample task warns, read from its script. Null if the user has changed that part of the
 * script.
 */
function useWarnLimit(): number | null {
  const [member = null] = useAnswering();
  const { value } = useLive(member, '/tasks/cpu_high?fields=script', script, { everyMs: 10_000 });
  const idle = /^\s*var warn = (\d+(?:\.\d+)?)$/m.exec(value?.script ?? '')?.[1];
  return idle === undefined ? null : 100 - Number(idle);
}
