/** Each member's load over time, and the rules that cause it. */
import { useState, type ReactElement } from 'react';
import { Choice, TroubleLine } from '../../shared/screen-parts/list-parts.tsx';
import { Fact, ScreenHeader } from '../../shared/screen-parts/screen-header.tsx';
import { dayAndTime } from '../../state/selectors/words.ts';
import { Segmented } from '../../ui/segmented.tsx';
import { useWallNow } from '../../ui/use-now.ts';
import { LoadChart, type LoadFigure } from './load-chart.tsx';
import { CostliestRules, MarkList } from './load-lists.tsx';
import { marksOf } from './load-marks.ts';
import { useHappenings, useLoads, useSavedRules, type MemberLoad } from './use-load.ts';

const ranges = ['1', '6', '24'] as const;
const hourMs = 3_600_000;
const shortestMs = 300_000;

function figuresFor(areOriginals: boolean): readonly LoadFigure[] {
  return [
    { title: 'Points per second', key: 'points-per-second', factor: 1 },
    { title: areOriginals ? 'Time in tasks, % of a core at most' : 'CPU, % of a core', key: 'cpu', factor: 100 },
    { title: 'Memory, MB', key: 'memory-bytes', factor: 2 ** -20 },
    { title: 'Waiting alerts', key: 'waiting-alerts', factor: 1 },
  ];
}

export default function LoadScreen(): ReactElement {
  const [hours, setHours] = useState<(typeof ranges)[number]>('24');
  const [chosen, setChosen] = useState('');
  const now = useWallNow(5_000);
  const loads = useLoads();
  const rules = useSavedRules();
  const areOriginals = loads.some(({ isOriginal }) => isOriginal);

  // A short record fills the chart, with some room for the start before it.
  const firstMs = Math.min(
    now,
    ...loads.flatMap(({ value }) => value?.samples.slice(0, 1) ?? []).map(({ time }) => Date.parse(time)),
  );
  const fromMs = Math.max(now - Number(hours) * hourMs, Math.min(now - shortestMs, firstMs - shortestMs / 2));
  const marks = marksOf(useHappenings(loads, rules), fromMs);
  const members = loads.map(({ name, shownName }) => ({ value: name, name: shownName }));
  const gaps = loads.flatMap((load) => gapText(load, now) ?? []);

  return (
    <>
      <ScreenHeader
        title="Load"
        facts={areOriginals && <Fact>since the connection was opened</Fact>}
        actions={
          <>
            {members.length > 1 && (
              <Choice
                label="Member"
                value={chosen}
                options={[{ value: '', name: 'All' }, ...members]}
                onChange={setChosen}
              />
            )}
            <Segmented
              label="Range"
              value={hours}
              onChange={setHours}
              segments={ranges.map((value) => ({ value, label: `${value} h` }))}
            />
          </>
        }
      />
      {gaps.length > 0 && <TroubleLine isBad={false}>{gaps.join(' ')}</TroubleLine>}
      <div
        data-region="canvas"
        tabIndex={0}
        role="group"
        aria-label="Load"
        className="@container min-h-0 flex-1 overflow-y-auto"
      >
        <div className="grid min-h-full grid-cols-1 @3xl:grid-cols-[minmax(0,1fr)_var(--kl-w-inspector)]">
          <div className="border-line-1 bg-raised @3xl:order-1 @3xl:border-l">
            <CostliestRules rules={rules} now={now} />
            <MarkList marks={marks} now={now} />
          </div>
          <div className="grid grid-cols-[repeat(auto-fit,minmax(min(max(382px,40%),100%),1fr))] content-start gap-x-3 gap-y-4 px-5 py-4">
            {figuresFor(areOriginals).map((figure) => (
              <LoadChart key={figure.key} {...{ figure, loads, marks, chosen, fromMs }} toMs={now} />
            ))}
          </div>
        </div>
      </div>
    </>
  );
}

/** Why a member's line doesn't reach the present. Undefined if it does. */
function gapText({ shownName, responds, seenAt, value, error }: MemberLoad, now: number): string | undefined {
  // The load is read only while this screen is open, so the line may end long before the member's last answer.
  const last = value?.samples.at(-1);
  const known =
    last === undefined ? 'Its load is unknown.' : `Its load is shown up to ${dayAndTime(Date.parse(last.time), now)}.`;

  const since = seenAt === null ? '' : ` since ${dayAndTime(seenAt, now)}`;
  if (!responds) return `${shownName} has not responded${since}. ${known}`;
  if (error?.code === 'not-found') return `${shownName} keeps no history of its load. That needs release 1.0.0.`;
  return error === null ? undefined : `${shownName} could not be read: ${error.message}. ${known}`;
}
