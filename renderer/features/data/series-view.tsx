/** Lets the user describe series over time, and has the lab write them until they are stopped. */
import { Play, Square } from 'lucide-react';
import { useMemo, type ReactElement } from 'react';
import { create } from 'zustand';
import { seriesName, type LabSeries } from '../../../electron/contract/lab-series.ts';
import { lengthText } from '../../../member/base/duration.ts';
import { readSeries } from '../../../member/base/series/read-series.ts';
import type { Described } from '../../../member/base/series/series.ts';
import { useCanChange, useHost, useIsLost } from '../../shared/app/lab-context.tsx';
import { useSession } from '../../shared/app/session.ts';
import { useActions } from '../../shared/app/use-actions.tsx';
import { Fact, ScreenHeader } from '../../shared/screen/screen-header.tsx';
import { hourMinute } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { OfferCommand } from '../../ui/command-offer.tsx';
import { CodeEditor } from '../../ui/editor/code-editor.tsx';
import { problems } from '../../ui/editor/problems.ts';
import { TextField } from '../../ui/fields.tsx';
import { LineChart } from '../../ui/line-chart.tsx';
import { seriesChart } from './series-chart.ts';
import { OpenSideColumn, SideColumn } from './side-column.tsx';
import { SideSection } from './side-section.tsx';

interface Draft {
  /** Empty until the user types one. Until then, the series is named after its first measurement. */
  readonly name: string;
  readonly text: string;
  readonly place: string;
}

const example: Draft = {
  name: '',
  text: 'every 1s\nqueue,name=mail\n  length: 10 for 10s, to 500 over 20s, 500 for 30s, to 10 over 10s, repeat\n',
  place: 'telegraf.autogen',
};

/** By lab. A draft outlasts a change of screens. */
const useDrafts = create<Readonly<Record<string, Draft>>>(() => ({}));
const noSeries: readonly LabSeries[] = [];

const mistakes = problems((text) => {
  const read = readSeries(text);
  const severity = read.ok ? 'warning' : 'error';
  return (read.ok ? read.value.warnings : [read.error]).map(({ line, column, message }) => {
    const from = text.split('\n', line - 1).reduce((sum, one) => sum + one.length + 1, column - 1);
    return { from, to: from + (/^[^\s,]*/.exec(text.slice(from))?.[0].length ?? 0), message, severity };
  });
});

export default function SeriesView(): ReactElement {
  const cluster = useSession((state) => state.cluster);
  const draft = useDrafts((all) => all[cluster] ?? example);
  const change = (part: Partial<Draft>): void => useDrafts.setState({ [cluster]: { ...draft, ...part } });
  const written = useHost((host) => host.series ?? noSeries);
  const [actions, canChange, isLost] = [useActions(), useCanChange(), useIsLost()];
  const read = useMemo(() => readSeries(draft.text), [draft.text]);
  const usualName = (read.ok ? /^\w+/.exec(read.value.series[0]?.key ?? '')?.[0] : undefined) ?? 'series';
  const name = draft.name || usualName;
  const [, db, rp] = /^(.+)\.([^.]+)$/.exec(draft.place) ?? [];
  const place = db === undefined || rp === undefined ? undefined : { db, rp };
  const isNamed = seriesName.safeParse(name).success;
  return (
    <>
      <ScreenHeader
        title="Data"
        facts={
          written.length > 0 && (
            <Fact>writing {written.length === 1 ? written[0]?.name : `${written.length} series`}</Fact>
          )
        }
        actions={
          <>
            <Button
              look="primary"
              icon={Play}
              isOff={!canChange || isLost || !read.ok || !isNamed || place === undefined}
              onClick={async () => void (await actions.writeSeries(name, draft.text, place))}
            >
              {written.some((one) => one.name === name) ? 'Start again' : 'Start writing'}
            </Button>
            <OpenSideColumn />
          </>
        }
      />
      <div data-region="canvas" className="relative flex min-h-0 flex-1">
        <div className="flex min-h-0 min-w-0 flex-1 flex-col">
          <div className="grid shrink-0 grid-cols-[repeat(2,minmax(0,240px))] gap-3 border-b border-line-1 px-5 py-2.5">
            <TextField
              label="Name"
              isMono
              value={draft.name}
              placeholder={usualName}
              error={isNamed ? null : 'Use only letters, digits, hyphens, dots and underscores.'}
              onChange={(next) => change({ name: next })}
            />
            <TextField
              label="Database and retention policy"
              isMono
              value={draft.place}
              error={place === undefined ? 'Write it as telegraf.autogen.' : null}
              onChange={(next) => change({ place: next })}
            />
          </div>
          <CodeEditor
            label="Description of the series"
            value={draft.text}
            onChange={(text) => change({ text })}
            extensions={mistakes}
            className="min-h-20 flex-1 bg-sunken"
          />
          <Preview of={read.ok ? read.value : null} />
          <OfferCommand line={`kapacitor-lab data write ${isNamed ? name : usualName}.series`} />
        </div>
        <SideColumn label="About series">
          <Written
            all={written}
            onEdit={(one) => change({ name: one.name, text: one.text, place: `${one.db}.${one.rp}` })}
          />
          <Steps />
        </SideColumn>
      </div>
    </>
  );
}

function Preview({ of }: { readonly of: Described | null }): ReactElement {
  const chart = useMemo(() => (of === null ? null : seriesChart(of)), [of]);
  return (
    <div className="grid h-[190px] shrink-0 grid-cols-[minmax(0,1fr)] items-center border-t border-line-1 pr-2 pl-3">
      {chart === null || chart.series.length === 0 ? (
        <p className="text-center text-xs text-ink-2">
          {chart === null ? 'Correct the marked place to see the series.' : 'There are no numbers to draw.'}
        </p>
      ) : (
        <LineChart label="The series from their start" from={0} height={176} hasZero timeText={lengthText} {...chart} />
      )}
    </div>
  );
}

function Written({
  all,
  onEdit,
}: {
  readonly all: readonly LabSeries[];
  readonly onEdit: (one: LabSeries) => void;
}): ReactElement {
  const [actions, canChange, isLost] = [useActions(), useCanChange(), useIsLost()];
  const isPaused = useHost(({ data }) => data.hosts.length > 0 && data.writing.at(-1)?.until !== null);
  return (
    <SideSection title="Being written" note={isPaused && <span className="text-suspect">all data is paused</span>}>
      {all.length === 0 && (
        <p className="text-xs text-ink-2">Nothing yet. The lab writes a series until you stop it.</p>
      )}
      <ul className="flex flex-col gap-2">
        {all.map((one) => (
          <li key={one.name} className="flex items-center gap-1">
            <span className="min-w-0 flex-1">
              <span className="block truncate font-[550]">{one.name}</span>
              <span className="num block text-2xs text-ink-3">since {hourMinute(one.since)}</span>
            </span>
            <Button look="ghost" spokenName={`Edit ${one.name}`} onClick={() => onEdit(one)}>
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
          </li>
        ))}
      </ul>
    </SideSection>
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

function Steps(): ReactElement {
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
        Put commas between the steps. The last one goes on. The same text works in Try and in tests.
      </p>
    </SideSection>
  );
}
