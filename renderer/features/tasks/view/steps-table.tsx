/** What each node passes on in the replay, beside one member's counters. A row opens its latest points, errors and cost. */
import { Check, Minus, TriangleAlert } from 'lucide-react';
import type { ReactElement } from 'react';
import type { ViewPoint, ViewStep } from '../../../../member/base/rules/rule-view.ts';
import { secretsIn } from '../../../shared/text/secrets.ts';
import { clock, counted, figure } from '../../../state/selectors/words.ts';
import { classes } from '../../../ui/class-names.ts';
import { HiddenText } from '../../../ui/hidden-text.tsx';
import { Icon } from '../../../ui/icon.tsx';
import type { ScriptNodes } from '../editor/script-nodes.ts';
import { passedOn, shortTime, type PipelineNode } from '../pipeline-figures.ts';
import type { LivePipeline, MemberCounters } from '../use-pipeline.ts';
import { figureCell, rowLook } from './groups-table.tsx';
import { stepRows, type StepRow } from './step-rows.ts';
import type { ViewPaneState } from './use-view-pane.ts';

interface StepsProps {
  readonly pane: ViewPaneState;
  readonly counters: MemberCounters;
  readonly script: ScriptNodes;
}

export const counterCell = 'num w-[clamp(72px,26%,180px)] shrink-0 truncate text-right';

export function StepsTable({ pane, counters: { live }, script }: StepsProps): ReactElement {
  const rows = stepRows(pane.seen?.sight, live, script);
  if (rows.length === 0) return <p className="border-t border-line-1 px-6 py-3 text-ink-2">No step to show.</p>;

  return (
    <ul aria-label="Steps">
      {rows.map((row) => {
        const { node, title } = row.step;
        const isOpen = pane.step === node;

        return (
          <li key={node}>
            <button
              type="button"
              aria-expanded={isOpen}
              onClick={() => pane.openStep(isOpen ? null : node)}
              className={classes(rowLook, '-outline-offset-2', row.isStop ? 'bg-suspect-soft' : 'hover:bg-hover')}
            >
              <StepCells row={row} hasCounters={live !== null} />
            </button>
            {row.warnings.map((text) => (
              <p key={text} role="note" className="px-6 pb-2 text-xs text-suspect">
                {title} {text}
              </p>
            ))}
            {isOpen && <StepDetails step={row.step} member={row.onMember} live={live} />}
          </li>
        );
      })}
    </ul>
  );
}

function StepCells({ row, hasCounters }: { readonly row: StepRow; readonly hasCounters: boolean }): ReactElement {
  const { step, onMember, isStop, isReached, isReplayed, isBad } = row;
  const calmIcon = isReached ? Check : Minus;
  const replayed = (count: number): string => (isReplayed && isReached ? figure(count) : '–');

  return (
    <>
      <Icon
        of={isBad ? TriangleAlert : calmIcon}
        size={14}
        className={classes('shrink-0', isBad ? 'text-suspect' : 'text-ink-2')}
      />
      <span className="min-w-0 flex-1 truncate">
        <b className={isReached ? 'font-[550]' : 'font-normal text-ink-2'}>{step.title}</b> {step.measurement}{' '}
        {step.line > 0 && <span className="ml-1 text-xs text-ink-2">line {step.line}</span>}
      </span>{' '}
      <span className={classes(figureCell, 'text-ink-2')}>
        <span className="sr-only">groups: </span>
        {replayed(step.groups)}
      </span>{' '}
      <span className={classes(figureCell, 'font-[550]', isStop && 'text-suspect')}>
        <span className="sr-only">passed on: </span>
        {replayed(step.passed)}
      </span>{' '}
      {hasCounters && (
        <span className={classes(counterCell, 'text-ink-2')}>
          <span className="sr-only">on the member: </span>
          {onMember === undefined ? '–' : figure(passedOn(onMember))}
        </span>
      )}
    </>
  );
}

function StepDetails({
  step,
  member,
  live,
}: {
  readonly step: ViewStep;
  readonly member: PipelineNode | undefined;
  readonly live: LivePipeline | null;
}): ReactElement {
  const { node, title, errors, lastError, effects, cutEffects, points } = step;
  const {
    errors: memberErrors = 0,
    avg_exec_time_ns: ns = 0,
    working_cardinality: series = 0,
    collected = 0,
  } = member?.stats ?? {};

  const memberError = [...(live?.details.values() ?? [])]
    .map(({ value }) => value?.['last-errors']?.[node]?.error)
    .find(Boolean);

  return (
    <section
      aria-label={`Details of ${title}`}
      className="grid grid-cols-1 gap-1.5 px-6 pt-1 pb-3 text-xs text-ink-2 select-text"
    >
      {member !== undefined && (
        <p>
          On the member: {figure(collected)} in, {counted(series, 'group')}, up to {shortTime(ns)} per point,{' '}
          {counted(memberErrors, 'error')}.
        </p>
      )}
      {memberErrors > 0 && memberError !== undefined && (
        <p className="wrap-anywhere text-dead">Its last error there: {memberError}</p>
      )}
      {errors > 0 && (
        <p className="wrap-anywhere text-dead">
          {counted(errors, 'error')} in the replay: {lastError}
        </p>
      )}
      {effects.length > 0 && <p>It would also send{cutEffects > 0 && `, beside ${figure(cutEffects)} more`}:</p>}
      {effects.map((effect, index) => (
        <p key={index} className="mono truncate">
          <HiddenText text={effect} secrets={secretsIn(effect)} colours={[]} />
        </p>
      ))}
      {points !== undefined && <Points node={node} points={points} />}
    </section>
  );
}

function Points({ node, points }: { readonly node: string; readonly points: readonly ViewPoint[] }): ReactElement {
  if (points.length === 0) return <p>It has passed on no points.</p>;

  const names = [...new Set(points.flatMap(({ values }) => Object.keys(values)))];
  const cell = 'py-1 pr-5 text-start whitespace-nowrap';

  return (
    <div tabIndex={0} role="region" aria-label={`Points of ${node}`} className="max-h-52 overflow-auto">
      <table className="num">
        <thead>
          <tr>
            {['Time', ...names].map((name, index) => (
              <th key={index} className={classes(cell, 'sticky top-0 bg-raised font-medium text-ink-3')}>
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {points.map(({ atMs, values }, index) => (
            <tr key={index} className="border-t border-line-1">
              <td className={cell}>{clock(atMs, 3)}</td>
              {names.map((name) => (
                <td key={name} className={classes(cell, 'text-ink-1')}>
                  {values[name]}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
