/** What each node passes on in the replay, beside one member's counters. A row opens its latest points, errors and cost. */
import { Check, Minus, TriangleAlert } from 'lucide-react';
import type { ReactElement } from 'react';
import type { ViewPoint, ViewStep, ViewStop } from '../../../../member/base/rule-view.ts';
import { secretsIn } from '../../../shared/text/secrets.ts';
import { clock, counted, figure } from '../../../state/selectors/words.ts';
import { classes } from '../../../ui/class-names.ts';
import { HiddenText } from '../../../ui/hidden-text.tsx';
import { Icon } from '../../../ui/icon.tsx';
import type { ScriptNodes } from '../editor/script-nodes.ts';
import { passedOn, shortTime, type PipelineNode } from '../pipeline-figures.ts';
import { costWarnings, heldPoints } from '../task-costs.ts';
import type { LivePipeline, MemberCounters } from '../use-pipeline.ts';
import { figureCell, rowLook } from './groups-table.tsx';
import type { ViewPaneState } from './use-view-pane.ts';

interface StepsProps {
  readonly pane: ViewPaneState;
  readonly counters: MemberCounters;
  readonly script: ScriptNodes;
}

export const counterCell = 'num w-[clamp(72px,26%,180px)] shrink-0 truncate text-right';

export function StepsTable({ pane, counters: { live }, script }: StepsProps): ReactElement {
  const view = pane.seen?.sight;
  // The members' nodes are those of the saved script.
  const counted = new Map(live?.isRunning === true ? live.pipeline.nodes.map((node) => [node.name, node]) : []);
  const steps =
    view?.steps ??
    [...counted.values()]
      .filter(({ title }) => title !== 'stream' && title !== 'batch')
      .map((node) => stepOf(node, script));
  if (steps.length === 0) return <p className="border-t border-line-1 px-6 py-3 text-ink-2">No step to show.</p>;

  return (
    <ul aria-label="Steps">
      {steps.map((step) => {
        const { node, title, measurement, line, groups, received, passed, errors } = step;
        const member = counted.get(node);
        const isStop = view?.stop?.node === node;
        const isReached = received > 0 || passed > 0 || isStop;
        const isOpen = pane.step === node;
        const warnings =
          member === undefined || live === null
            ? []
            : costWarnings({
                node: member,
                growth: live.growth(node),
                held: heldPoints(script.get(node), live.arriving(node)),
              });
        const isBad = isStop || errors > 0 || warnings.length > 0 || (member?.stats['errors'] ?? 0) > 0;
        const calmIcon = isReached ? Check : Minus;
        const replayed = (count: number): string => (view !== undefined && isReached ? figure(count) : '–');

        return (
          <li key={node}>
            <button
              type="button"
              aria-expanded={isOpen}
              onClick={() => pane.openStep(isOpen ? null : node)}
              className={classes(rowLook, '-outline-offset-2', isStop ? 'bg-suspect-soft' : 'hover:bg-hover')}
            >
              <Icon
                of={isBad ? TriangleAlert : calmIcon}
                size={14}
                className={classes('shrink-0', isBad ? 'text-suspect' : 'text-ink-2')}
              />
              <span className="min-w-0 flex-1 truncate">
                <b className={isReached ? 'font-[550]' : 'font-normal text-ink-2'}>{title}</b> {measurement}{' '}
                {line > 0 && <span className="ml-1 text-xs text-ink-2">line {line}</span>}
              </span>{' '}
              <span className={classes(figureCell, 'text-ink-2')}>
                <span className="sr-only">groups: </span>
                {replayed(groups)}
              </span>{' '}
              <span className={classes(figureCell, 'font-[550]', isStop && 'text-suspect')}>
                <span className="sr-only">passed on: </span>
                {replayed(passed)}
              </span>{' '}
              {live !== null && (
                <span className={classes(counterCell, 'text-ink-2')}>
                  <span className="sr-only">on the member: </span>
                  {member === undefined ? '–' : figure(passedOn(member))}
                </span>
              )}
            </button>
            {warnings.map((text) => (
              <p key={text} role="note" className="px-6 pb-2 text-xs text-suspect">
                {title} {text}
              </p>
            ))}
            {isOpen && <StepDetails step={step} member={member} live={live} />}
          </li>
        );
      })}
    </ul>
  );
}

/** Without a replay, the steps are those that the member reports. */
function stepOf({ name, title, stats, passed }: PipelineNode, script: ScriptNodes): ViewStep {
  const [line = 0] = script.linesOf(name);
  return {
    node: name,
    title,
    measurement: '',
    line,
    groups: 0,
    received: stats['collected'] ?? 0,
    passed,
    errors: 0,
    lastError: null,
    effects: [],
    cutEffects: 0,
  };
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

/** What reaches the step at which the points stop. It takes the chart's place. */
export function StopInputs({ stop: { inputs, remedy } }: { readonly stop: ViewStop }): ReactElement {
  return (
    <div className="grid shrink-0 gap-3 pt-2 pb-4 empty:hidden">
      {inputs.length > 0 && (
        <div className="grid grid-cols-[repeat(auto-fit,minmax(200px,1fr))] gap-3">
          {inputs.map(({ title, lines, odd, total }) => (
            <section
              key={title}
              aria-label={title}
              className="min-w-0 rounded-md bg-canvas px-3.5 py-3 shadow-line select-text"
            >
              <h3 className="wrap-anywhere text-ink-2">{title}</h3>
              <ul className="mono mt-1.5 text-xs leading-[22px]">
                {lines.map((line) => (
                  <li key={line} className="truncate">
                    {line.split(' ').map((word, index) => (
                      <span key={index}>
                        {odd.some((tag) => word.startsWith(`${tag}=`)) ? (
                          <mark className="rounded-xs bg-suspect-soft px-[3px] py-px text-warning">{word}</mark>
                        ) : (
                          word
                        )}{' '}
                      </span>
                    ))}
                  </li>
                ))}
              </ul>
              {total > 1 && (
                <p className="mt-1 text-xs text-ink-3">
                  {total > lines.length ? `${lines.length} of ${figure(total)}` : `All ${total}`}
                </p>
              )}
            </section>
          ))}
        </div>
      )}
      {remedy !== '' && <p className="text-ink-2">{remedy}</p>}
    </div>
  );
}
