import { useEffect, useState, type ReactElement } from 'react';
import type { Level } from '../../../member/alerts/model/publication.ts';
import type { ListedTask } from '../../shared/api/tasks.ts';
import { startTry } from '../../shared/try/try-script.ts';
import { wallNow } from '../../ui/clock.ts';
import { SeverityGlyph } from '../../ui/glyphs.tsx';
import { timedLines, type CheckedLine } from './check-lines.ts';
import type { Pace } from './own-lines.ts';
import { SideSection } from './side-section.tsx';

interface Expected {
  readonly id: string;
  readonly level: Level;
  readonly afterMs: number;
}

interface WouldHappenProps {
  readonly lines: readonly CheckedLine[];
  readonly place: string;
  readonly pace: Pace;
  /** All of the lab's tasks. Only enabled tasks that read from this database and retention policy are run. */
  readonly tasks: readonly ListedTask[];
}

const pauseMs = 400;

/**
 * Previews what the enabled tasks would do with the entered lines. The tasks run in a web worker, and nothing is sent.
 */
export function WouldHappen({ lines, place, pace, tasks }: WouldHappenProps): ReactElement {
  const readers = tasks.filter(
    ({ type, status, dbrps }) =>
      type === 'stream' && status === 'enabled' && dbrps.some(({ db, rp }) => `${db}.${rp}` === place),
  );
  const expected = useExpected(lines, place, pace, readers);
  const isWrong = lines.some(({ problem }) => problem !== null);
  const empty =
    lines.length === 0
      ? 'Enter a line to see which alerts it would raise.'
      : readers.length === 0
        ? `No enabled task reads ${place}.`
        : isWrong
          ? 'Correct the marked line first.'
          : expected === null
            ? 'Checking against the enabled tasks'
            : 'No alert.';
  return (
    <SideSection title="What would happen">
      {isWrong || expected === null || expected.length === 0 ? (
        <p className="text-xs text-ink-2">{empty}</p>
      ) : (
        <ul className="flex flex-col gap-1.5">
          {expected.map(({ id, level, afterMs }, index) => (
            <li key={`${index} ${id}`} className="flex items-center gap-2 text-xs">
              <SeverityGlyph of={level} size={13} />
              <span className="min-w-0 truncate">
                {level} {id}
              </span>
              <span className="num ml-auto whitespace-nowrap text-ink-2">
                {afterMs < 500 ? 'at once' : `in ${Math.round(afterMs / 1_000)} s`}
              </span>
            </li>
          ))}
        </ul>
      )}
    </SideSection>
  );
}

/** Returns null until every task has finished its trial run. */
function useExpected(
  lines: readonly CheckedLine[],
  place: string,
  pace: Pace,
  readers: readonly ListedTask[],
): readonly Expected[] | null {
  const [expected, setExpected] = useState<{ readonly key: string; readonly alerts: readonly Expected[] } | null>(null);
  const isGood = lines.length > 0 && lines.every(({ problem }) => problem === null);
  const scripts = readers.map(({ id, script, vars }) => ({ id, script, vars: vars ?? {} }));
  const key = isGood
    ? JSON.stringify({ place, pace, scripts, lines: lines.map(({ text, hasTime }) => ({ text, hasTime })) })
    : '';
  useEffect(() => {
    if (key === '') return undefined;
    const of = JSON.parse(key) as Wanted;
    let cancels: readonly (() => void)[] = [];
    const timer = setTimeout(() => {
      cancels = tryAll(of, (alerts) => setExpected({ key, alerts }));
    }, pauseMs);
    return () => {
      clearTimeout(timer);
      for (const cancel of cancels) cancel();
    };
  }, [key]);
  return expected?.key === key ? expected.alerts : null;
}

interface Wanted {
  readonly place: string;
  readonly pace: Pace;
  readonly scripts: readonly {
    readonly id: string;
    readonly script: string;
    readonly vars: Readonly<Record<string, unknown>>;
  }[];
  readonly lines: readonly Pick<CheckedLine, 'text' | 'hasTime'>[];
}

function tryAll(
  { place, pace, scripts, lines }: Wanted,
  done: (alerts: readonly Expected[]) => void,
): readonly (() => void)[] {
  const now = wallNow();
  const dot = place.lastIndexOf('.');
  const dbrp = { db: place.slice(0, dot), rp: place.slice(dot + 1) };
  const batches = pace === 'all' ? [lines] : lines.map((line) => [line]);
  const writes = batches.map((batch, index) => ({ place: dbrp, points: timedLines(batch, now + index * 1_000) }));
  const found: Expected[] = [];
  let left = scripts.length;
  if (left === 0) done([]);
  return scripts.map(({ id: taskId, script, vars }) =>
    startTry(
      { taskId, script, vars, type: 'stream', dbrps: [dbrp], writes, ending: 'open', nowMs: now },
      ({ outcome }) => {
        if (outcome.kind === 'shown')
          for (const { id, level, timeNs } of outcome.alerts)
            found.push({ id, level, afterMs: Number(timeNs / 1_000_000n) - now });
        left -= 1;
        if (left === 0) done(found.toSorted((a, b) => a.afterMs - b.afterMs));
      },
    ),
  );
}
