/** The lists beside the charts: the costliest rules, and the marks in words. */
import type { ReactElement } from 'react';
import { costText, useTaskCosts } from '../../shared/api/task-costs.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { openTask } from '../../shared/app/session.ts';
import { Section } from '../../shared/screen-parts/inspector-parts.tsx';
import { dayAndTime, figure } from '../../state/selectors/words.ts';
import { MarkKey } from './load-chart.tsx';
import type { LoadMark } from './load-marks.ts';
import type { SavedRule } from './use-load.ts';

const mostRules = 5;
const mostMarks = 50;

export function CostliestRules({
  rules,
  now,
}: {
  readonly rules: ReadonlyMap<string, SavedRule>;
  readonly now: number;
}): ReactElement {
  const { shares, isEstimate } = useTaskCosts();
  const isLost = useAnswering().length === 0;
  const costliest = [...shares].sort(([, a], [, b]) => b - a).slice(0, mostRules);
  const note = isEstimate ? 'share of a core, at most' : 'share of a core';

  return (
    <Section title="Costliest rules" note={isLost ? 'as last read' : note}>
      {costliest.length === 0 && <p className="text-xs text-ink-2">No rule’s cost is known.</p>}
      <ol aria-label="Costliest rules" className="-mx-2 empty:hidden">
        {costliest.map(([id, share]) => {
          const { name = id, savedAt = Number.NaN } = rules.get(id) ?? {};
          return (
            <li key={id}>
              <button
                type="button"
                onClick={() => openTask(id)}
                className="grid w-full grid-cols-[minmax(0,1fr)_auto] gap-x-2 rounded-sm px-2 py-1 text-start hover:bg-hover"
              >
                <span className="truncate font-[550]">{name}</span> <span className="num">{costText(share)}</span>{' '}
                {savedAt > 0 && <span className="num text-xs text-ink-2">saved {dayAndTime(savedAt, now)}</span>}
              </button>
            </li>
          );
        })}
      </ol>
    </Section>
  );
}

export function MarkList({ marks, now }: { readonly marks: readonly LoadMark[]; readonly now: number }): ReactElement {
  return (
    <Section title="Starts and saved rules">
      {marks.length === 0 && <p className="text-xs text-ink-2">None is known in this time.</p>}
      <ol aria-label="Starts and saved rules" className="grid gap-1.5 text-xs empty:hidden">
        {marks.slice(0, mostMarks).map(({ kind, atMs, text }) => (
          <li key={`${kind} ${atMs}`} className="flex gap-2">
            <MarkKey kind={kind} />
            <span className="num shrink-0 text-ink-2">{dayAndTime(atMs, now)}</span>{' '}
            <span className="min-w-0 wrap-anywhere">{text}</span>
          </li>
        ))}
      </ol>
      {marks.length > mostMarks && (
        <p className="mt-1.5 text-xs text-ink-2">And {figure(marks.length - mostMarks)} earlier ones.</p>
      )}
    </Section>
  );
}
