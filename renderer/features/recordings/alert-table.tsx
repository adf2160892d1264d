import type { ReactElement } from 'react';
import type { PreviewAlert } from '../../../member/authoring/preview/outcome.ts';
import { Chip, type ChipTone } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { SeverityGlyph } from '../../ui/glyphs.tsx';
import { sinceStart, whyText, type Compared } from './replay-words.ts';
import type { Replayed } from './use-replay.ts';

interface AlertTableProps {
  readonly replayed: Replayed;
  /** The time of the recording's first point. */
  readonly from: number;
  readonly playedMs: number;
  readonly chosen: Compared | null;
  readonly onChoose: (row: Compared) => void;
}

const changes: Readonly<Record<Compared['change'], readonly [string, ChipTone]>> = {
  same: ['the same', 'plain'],
  moved: ['moved', 'plain'],
  lost: ['− lost', 'dead'],
  gained: ['+ gained', 'alive'],
};

const head = 'h-7 border-b border-line-1 text-start text-xs font-medium text-ink-3';

export function AlertTable(props: AlertTableProps): ReactElement | null {
  const { running, edited } = props.replayed;
  if (running.shown === null || (running.alerts.length === 0 && (edited?.alerts.length ?? 0) === 0)) return null;
  if (edited === null) return <SingleTable {...props} />;
  return edited.shown === null ? null : <ComparedTable {...props} />;
}

function ComparedTable({ replayed, from, playedMs, chosen, onChoose }: AlertTableProps): ReactElement {
  const time = (alert: PreviewAlert | null): string => (alert === null ? '–' : sinceStart(alert.timeNs, from));
  const shown = replayed.rows.filter((row) => msSince((row.before ?? row.after).timeNs, from) <= playedMs);
  return (
    <table aria-label="Alerts compared" className="mt-2 w-full border-t border-line-1 text-sm">
      <thead>
        <tr>
          <th className={`${head} w-[96px] pl-5`}>Change</th>
          <th className={head}>Event</th>
          <th className={`${head} w-[62px] text-right!`}>Running</th>
          <th className={`${head} w-[62px] text-right!`}>Edited</th>
          <th className={`${head} pr-3.5 pl-5`}>Why</th>
        </tr>
      </thead>
      <tbody>
        {shown.map((row, index) => {
          const [word, tone] = changes[row.change];
          return (
            <tr
              key={index}
              aria-selected={row === chosen}
              onClick={() => onChoose(row)}
              className={classes(
                'h-[30px] border-b border-line-1',
                row === chosen ? 'bg-focus-soft' : 'hover:bg-hover',
              )}
            >
              <td className="pl-5">
                {row.change === 'same' ? (
                  <span className="pl-[7px] text-ink-2">{word}</span>
                ) : (
                  <Chip tone={tone}>{word}</Chip>
                )}
              </td>
              <td>
                <Event alert={row.before ?? row.after} />
              </td>
              <td className="num text-right">{time(row.before)}</td>
              <td className="num text-right">{time(row.after)}</td>
              <td className="pr-3.5 pl-5 text-ink-2">{whyText(row)}</td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

function SingleTable({ replayed, from, playedMs }: AlertTableProps): ReactElement {
  return (
    <table aria-label="Alerts" className="mt-2 w-full border-t border-line-1 text-sm">
      <thead>
        <tr>
          <th className={`${head} w-[84px] pl-5`}>Time</th>
          <th className={head}>Event</th>
          <th className={head}>Message</th>
        </tr>
      </thead>
      <tbody>
        {replayed.running.alerts
          .filter(({ timeNs }) => msSince(timeNs, from) <= playedMs)
          .map((alert, index) => (
            <tr key={index} className="h-[30px] border-b border-line-1">
              <td className="num pl-5">{sinceStart(alert.timeNs, from)}</td>
              <td>
                <Event alert={alert} />
              </td>
              <td className="text-ink-2">{alert.message}</td>
            </tr>
          ))}
      </tbody>
    </table>
  );
}

function msSince(timeNs: bigint, from: number): number {
  return Number(timeNs / 1_000_000n) - from;
}

function Event({ alert: { level, id } }: { readonly alert: PreviewAlert }): ReactElement {
  return (
    <span className="flex items-center gap-1.5">
      <SeverityGlyph of={level} size={13} />
      <span className="sr-only">{level}</span>
      <span className="font-[550] whitespace-nowrap">{id}</span>
    </span>
  );
}
