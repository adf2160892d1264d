/** The parts of *Write points* for a text that describes series. The lab writes those until they are stopped. */
import { Square, Waves } from 'lucide-react';
import { useMemo, type ReactElement } from 'react';
import { useStore } from 'zustand';
import { seriesName, type LabSeries } from '../../../electron/contract/lab-series.ts';
import { lengthText } from '../../../member/base/time/duration.ts';
import { isSeries, readSeries } from '../../../electron/contract/series/read-series.ts';
import type { Described } from '../../../electron/contract/series/series.ts';
import { useCanChange, useHost, useIsLost, useLab } from '../../shared/app/lab-context.tsx';
import { goTo } from '../../shared/app/session.ts';
import { useActions } from '../../shared/app/use-actions.tsx';
import { hourMinute } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { problems } from '../../ui/editor/problems.ts';
import { TimeChart } from '../../shared/chart/time-chart.tsx';
import { SourceLine } from './data-parts.tsx';
import { dbrpOf, ownLinesOf, type OwnLines } from './own-lines.ts';
import { seriesChart } from './series-chart.ts';
import { SideSection } from './side-section.tsx';

export const exampleSeries =
  'every 1s\nqueue,name=mail\n  length: 10 for 10s, to 500 over 20s, 500 for 30s, to 10 over 10s, repeat\n';
const noSeries: readonly LabSeries[] = [];

export const seriesMistakes = problems((text) => {
  const read = readSeries(text);
  const severity = read.ok ? 'warning' : 'error';
  return (read.ok ? read.value.warnings : [read.error]).map(({ line, column, message }) => {
    const from = text.split('\n', line - 1).reduce((sum, one) => sum + one.length + 1, column - 1);
    return { from, to: from + (/^[^\s,]*/.exec(text.slice(from))?.[0].length ?? 0), message, severity };
  });
});

export interface SeriesDraft {
  /** Null if the text is not a valid description. */
  readonly described: Described | null;
  readonly usualName: string;
  readonly isNamed: boolean;
  readonly isWritten: boolean;
  /** Null if something must be corrected first. */
  readonly start: (() => Promise<void>) | null;
}

export function useSeriesDraft({ text, name: typed, place }: OwnLines): SeriesDraft {
  const actions = useActions();
  const read = useMemo(() => (isSeries(text) ? readSeries(text) : null), [text]);
  const described = read?.ok === true ? read.value : null;
  const usualName = /^\w+/.exec(described?.series[0]?.key ?? '')?.[0] ?? 'series';
  const [name, dbrp] = [typed || usualName, dbrpOf(place)];
  const isNamed = seriesName.safeParse(name).success;
  const isWritten = useHost((host) => host.series?.some((one) => one.name === name) === true);
  const start = described && dbrp && isNamed ? async () => void (await actions.writeSeries(name, text, dbrp)) : null;
  return { described, usualName, isNamed, isWritten, start };
}

export function SeriesPreview({ of }: { readonly of: Described | null }): ReactElement {
  const chart = useMemo(() => (of === null ? null : seriesChart(of)), [of]);
  return (
    <div className="grid h-[190px] shrink-0 grid-cols-[minmax(0,1fr)] items-center border-t border-line-1 pr-2 pl-3">
      {chart === null || chart.lines.length === 0 ? (
        <p className="text-center text-xs text-ink-2">
          {chart === null ? 'Correct the marked place to see the series.' : 'There are no numbers to draw.'}
        </p>
      ) : (
        <div>
          <p className="truncate pl-12 text-2xs text-ink-3">{chart.lines[0]?.key}</p>
          <TimeChart
            label="The series from their start"
            fromMs={0}
            height={160}
            hasZero
            timeWords={lengthText}
            {...chart}
          />
        </div>
      )}
    </div>
  );
}

/** One line for each series that the lab is writing. */
export function SeriesLines(): ReactElement[] {
  const store = ownLinesOf(useLab());
  const all = useHost((host) => host.series ?? noSeries);
  const [actions, canChange, isLost] = [useActions(), useCanChange(), useIsLost()];
  const isPaused = useHost(({ data }) => data.hosts.length > 0 && data.writing.at(-1)?.until !== null);
  const edit = ({ name, text, db, rp }: LabSeries): void => {
    store.setState({ name, text, place: `${db}.${rp}` });
    goTo('data', 'lines');
  };
  return all.map((one) => (
    <SourceLine
      key={one.name}
      icon={Waves}
      actions={
        <>
          <Button look="ghost" spokenName={`Edit ${one.name}`} onClick={() => edit(one)}>
            Edit
          </Button>
          <Button
            icon={Square}
            spokenName={`Stop ${one.name}`}
            isOff={!canChange || isLost}
            onClick={async () => void (await actions.writeSeries(one.name, null))}
          >
            Stop
          </Button>
        </>
      }
    >
      <b className="font-[550] text-ink-1">{one.name}</b>{' '}
      {isPaused ? 'waits, because all data is paused' : `has been written since ${hourMinute(one.since)}`}
    </SourceLine>
  ));
}

export function WrittenSeries(): ReactElement | null {
  const hasNone = useHost((host) => (host.series ?? noSeries).length === 0);
  if (hasNone) return null;

  return (
    <SideSection title="Being written">
      <div className="grid gap-2 text-xs text-ink-2">
        <SeriesLines />
      </div>
    </SideSection>
  );
}

export function InsertSeries(): ReactElement | null {
  const store = ownLinesOf(useLab());
  const isBlank = useStore(store, ({ text }) => text.trim() === '');
  if (!isBlank) return null;

  return (
    <Button
      className="mt-5 justify-self-end"
      title="If you describe a series instead of single points, the lab writes it until you stop it."
      onClick={() => store.setState({ text: exampleSeries, name: '' })}
    >
      Insert a series
    </Button>
  );
}

const steps = [
  ['60 for 5m', 'a steady value'],
  ['60 to 98 over 10m', 'a ramp'],
  ['0i rising 5/s', 'a counter'],
  ['between 40 and 60', 'noise'],
  ['gap for 2m', 'no data'],
  ['3 times (9, 1)', 'a repetition'],
  ['repeat', 'starts again'],
] as const;

export function SeriesSteps(): ReactElement {
  return (
    <SideSection title="Steps">
      <dl className="grid grid-cols-[auto_1fr] gap-x-4 gap-y-1.5 text-xs">
        {steps.map(([step, means]) => (
          <div key={step} className="contents">
            <dt className="mono">{step}</dt>
            <dd className="text-ink-2">{means}</dd>
          </div>
        ))}
      </dl>
      <p className="mt-2.5 text-xs text-ink-2">
        Put commas between the steps. The last one goes on. The same text works in pasted lines and in tests.
      </p>
    </SideSection>
  );
}
