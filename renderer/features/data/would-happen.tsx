import { useEffect, useRef, type ReactElement } from 'react';
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import { ok } from '../../../member/base/errors/result.ts';
import { useFiring } from '../../shared/alerts/use-firing.ts';
import type { ListedTask } from '../../shared/api/tasks.ts';
import { useLab } from '../../shared/app/lab-context.tsx';
import { useQuestion } from '../../shared/query/use-question.ts';
import { tryScript } from '../../shared/try-script/try-script.ts';
import { wallNow } from '../../ui/clock.ts';
import { SeverityGlyph } from '../../ui/glyphs.tsx';
import type { CheckedLine } from './check-lines.ts';
import { foresee, type Foreseen, type Question, type Task } from './foresee.ts';
import type { Pace } from './own-lines.ts';
import { SideSection } from './side-section.tsx';

interface WouldHappenProps {
  readonly lines: readonly CheckedLine[];
  readonly place: string;
  readonly pace: Pace;
  /** All of the lab's tasks. Only enabled tasks that read from this database and retention policy are run. */
  readonly tasks: readonly ListedTask[];
}

const settleMs = 400;
/** Windows close and data arrives while the user looks, so the answer is renewed. */
const renewMs = 2_000;
const pastSeconds = 300;

/**
 * Previews what the enabled tasks would do with the entered lines. The tasks run in a web worker, and nothing is sent.
 */
export function WouldHappen({ lines, place, pace, tasks }: WouldHappenProps): ReactElement {
  const readers = tasks.filter(
    ({ type, status, dbrps }) =>
      type === 'stream' && status === 'enabled' && dbrps.some(({ db, rp }) => `${db}.${rp}` === place),
  );
  const obstacle =
    lines.length === 0
      ? 'Enter a line to see which alerts it would raise.'
      : readers.length === 0
        ? `No enabled task reads ${place}.`
        : lines.some(({ problem }) => problem !== null)
          ? 'Correct the marked line first.'
          : null;
  const dot = place.lastIndexOf('.');
  const foreseen = useForeseen(
    obstacle === null
      ? {
          tasks: readers,
          place: { db: place.slice(0, dot), rp: place.slice(dot + 1) },
          pace,
          lines: lines.map(({ text, hasTime }) => ({ text, hasTime })),
        }
      : null,
  );
  return (
    <SideSection title="What would happen">
      {foreseen === null ? (
        <p className="text-xs text-ink-2">{obstacle ?? 'Checking against the enabled tasks'}</p>
      ) : (
        <Answer {...foreseen} />
      )}
    </SideSection>
  );
}

function Answer({ events, doubts }: Foreseen): ReactElement {
  return (
    <div className="grid gap-2 text-xs text-ink-2 [overflow-wrap:anywhere]">
      {events.length === 0 ? (
        <p>{doubts.length === 0 ? 'No alert.' : 'There may be an alert, but the lines alone don’t decide it.'}</p>
      ) : (
        <ul className="flex min-w-0 flex-col gap-1.5">
          {events.map(({ id, level, afterMs }, index) => (
            <li key={`${index} ${id}`} className="flex items-center gap-2">
              <SeverityGlyph of={level} size={13} />
              <span className="min-w-0 truncate text-ink-1">
                {level} {id}
              </span>
              <span className="num ml-auto whitespace-nowrap">
                {afterMs < 500 ? 'at once' : `in ${Math.round(afterMs / 1_000)} s`}
              </span>
            </li>
          ))}
        </ul>
      )}
      {doubts.map((doubt) => (
        <p key={doubt}>{doubt}</p>
      ))}
      <p className="text-ink-3">
        This counts what the lab has written in the last {pastSeconds / 60} min, but no data from other programs.
      </p>
    </div>
  );
}

interface Wanted extends Omit<Question, 'past' | 'firing' | 'nowMs'> {
  readonly tasks: readonly Task[];
}

/** Null until every task has been tried. */
function useForeseen(wanted: Wanted | null): Foreseen | null {
  const { bridge } = useLab();
  // Other alerts come and go all the time. That must not start the question anew, or it might never be answered.
  const { alerts } = useFiring();
  const firing = useRef(alerts);
  useEffect(() => {
    firing.current = alerts;
  });
  return useQuestion<Foreseen>(
    bridge,
    wanted && {
      key: ['foreseen', wanted],
      read: async ({ signal }) => ok(await foreseeAll(bridge, { ...wanted, firing: firing.current ?? [] }, signal)),
      everyMs: renewMs,
      settleMs,
      afterChange: 'never',
    },
  ).value;
}

async function foreseeAll(
  bridge: LabBridge,
  { tasks, ...wanted }: Wanted & Pick<Question, 'firing'>,
  signal: AbortSignal,
): Promise<Foreseen> {
  const recent = await bridge.request('data.recent', { seconds: pastSeconds });
  if (!recent.ok) return { events: [], doubts: [`The recent data could not be read: ${recent.error.message}`] };
  const own = recent.value.writes.filter(({ db, rp }) => db === wanted.place.db && rp === wanted.place.rp);
  const question = { ...wanted, past: own.map(({ lines }) => lines.trimEnd()).join('\n'), nowMs: wallNow() };
  const all: Foreseen[] = [];
  for (const task of tasks)
    if (!signal.aborted) all.push(await foresee(task, question, async (input) => (await tryScript(input)).outcome));
  return {
    events: all.flatMap(({ events }) => events).toSorted((a, b) => a.afterMs - b.afterMs),
    doubts: all.flatMap(({ doubts }) => doubts),
  };
}
