import {
  ArrowDown,
  ArrowUp,
  Check,
  CircleAlert,
  CircleHelp,
  CirclePause,
  CircleX,
  FileCode2,
  Plus,
  ScrollText,
} from 'lucide-react';
import { useMemo, useState, type ReactElement } from 'react';
import { LevelCounts } from '../../../shared/alerts/level-counts.tsx';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useAreOriginals, useCanChange } from '../../../shared/app/lab-context.tsx';
import { openLog, openNewHandler, openTask } from '../../../shared/app/session.ts';
import { Cell, RowGrid } from '../../../shared/screen/row-grid.tsx';
import { ScriptNodes } from '../../../shared/tickscript/script-nodes.ts';
import { varsOf } from '../../../shared/tickscript/script-vars.ts';
import { dayAndTime, figure, listed, numberOf } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { RoundFigure } from '../../../ui/chip.tsx';
import { classes } from '../../../ui/class-names.ts';
import { wallNow } from '../../../ui/clock.ts';
import { Icon } from '../../../ui/icon.tsx';
import { Spoken } from '../../../ui/spoken.tsx';
import { isProblem, isSevere, isWorthNotice, needsAttention, problems, rankOf, type Diagnosis } from './diagnosis.ts';
import { SendToInbox } from './send-to-inbox.tsx';
import { IntendedButton } from '../../../shared/verdict/intended-button.tsx';
import type { HealthRow } from './use-health.ts';
import { useTaskSharing } from '../../../shared/tasks/task-sharing.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { isAlike } from '../task-rows.ts';

interface Column {
  readonly name: string;
  readonly width: string;
  /** Rows are sorted by this, smallest first. Figures are negated, so that the largest comes first. */
  readonly valueOf: (row: HealthRow) => string | number;
  readonly isFigure?: boolean;
  /** True if a narrow window leaves the column out. */
  readonly isWide?: boolean;
}

const columns: readonly Column[] = [
  { name: 'Task', width: 'minmax(0,4fr)', valueOf: ({ facts }) => facts.name.toLowerCase() },
  { name: 'Diagnosis', width: 'minmax(0,8fr)', valueOf: ({ diagnoses }) => rankOf(diagnoses[0]) },
  { name: 'Source', width: '120px', valueOf: ({ source }) => source, isWide: true },
  { name: 'Members', width: '84px', valueOf: ({ holders, differing }) => holders.length - differing.length },
  { name: 'Points/s', width: '68px', valueOf: (row) => -(row.pointsPerSecond ?? -1), isFigure: true, isWide: true },
  { name: 'Errors', width: '64px', valueOf: (row) => -(row.errors ?? -1), isFigure: true },
  { name: 'Firing', width: '124px', valueOf: (row) => -(row.firing?.length ?? -1), isFigure: true },
];

interface HealthTableProps {
  readonly rows: readonly HealthRow[];
  readonly members: readonly string[];
  readonly chosen: string | null;
  readonly onChoose: (id: string) => void;
}

export function HealthTable({ rows, members, chosen, onChoose }: HealthTableProps): ReactElement {
  const { isNarrow } = useFrame();
  const [sharing, answering] = [useTaskSharing(), useAnswering()];
  const isShared = (row: HealthRow): boolean =>
    sharing.isShared(row) && isAlike(row, answering) && row.stoppedOn.length === 0;
  const [order, setOrder] = useState({ name: 'Diagnosis', sign: 1 });
  // An original doesn't say which task has raised an alert.
  const hasFiring = !useAreOriginals();
  const shown = columns.filter(({ name, isWide }) => !(isNarrow && isWide) && (hasFiring || name !== 'Firing'));
  const sorted = useMemo(() => {
    const valueOf = columns.find(({ name }) => name === order.name)?.valueOf ?? (() => 0);
    return rows
      .map((row) => ({ row, value: valueOf(row) }))
      .sort((a, b) => order.sign * (a.value < b.value ? -1 : a.value > b.value ? 1 : 0))
      .map(({ row }) => row);
  }, [rows, order]);
  const head = shown.map(({ name, isFigure = false }) => {
    const isDown = order.sign > 0 === (isFigure || name === 'Diagnosis');
    return (
      <div
        key={name}
        role="columnheader"
        aria-sort={name !== order.name ? undefined : isDown ? 'descending' : 'ascending'}
        className={classes('flex', isFigure && 'justify-end')}
      >
        <button
          type="button"
          onClick={() => setOrder({ name, sign: name === order.name ? -order.sign : 1 })}
          className={classes('flex h-6 items-center gap-1 hover:text-ink-1', name === order.name && 'text-ink-1')}
        >
          {name}
          {name === order.name && <Icon of={isDown ? ArrowDown : ArrowUp} size={11} />}
        </button>
      </div>
    );
  });
  return (
    <RowGrid
      label="Task health"
      columns={shown.map(({ width }) => width).join(' ')}
      head={head}
      rows={sorted}
      rowPx={32}
      chosen={chosen}
      onChoose={({ id }) => onChoose(id)}
      onKey={({ key }, row) => {
        if (key === 'Enter' && row !== undefined) openTask(row.id);
        return key === 'Enter';
      }}
    >
      {(row, isChosen) => (
        <>
          <HealthCells row={row} members={isShared(row) ? null : members} />
          {isChosen && <Evidence row={row} />}
        </>
      )}
    </RowGrid>
  );
}

export function lookOf(diagnosis: Diagnosis) {
  if (needsAttention(diagnosis))
    return isSevere(diagnosis) ? { icon: CircleX, ink: 'text-dead' } : { icon: CircleAlert, ink: 'text-suspect' };
  if (diagnosis.kind === 'well') return { icon: Check, ink: 'text-alive' };
  return { icon: diagnosis.kind === 'disabled' ? CirclePause : CircleHelp, ink: 'text-ink-2' };
}

function Said({ of: diagnosis }: { readonly of: Diagnosis }): ReactElement {
  const { kind, text } = diagnosis;
  if (!isProblem(kind)) return <span className="text-ink-2">{text}</span>;
  return (
    <>
      <b className={classes('font-[550]', lookOf(diagnosis).ink)}>{problems[kind]}:</b> {text}
    </>
  );
}

function AddHandler({ diagnoses }: Pick<HealthRow, 'diagnoses'>): ReactElement | null {
  const topic = diagnoses.find((one) => one.topic !== undefined)?.topic;
  if (!useCanChange() || topic === undefined) return null;
  return (
    <>
      <SendToInbox topic={topic} />
      <Button needs="change" icon={Plus} onClick={() => openNewHandler(topic)}>
        Add a handler
      </Button>
    </>
  );
}

/** `members` is null if the task is shown as shared. */
function HealthCells({
  row,
  members,
}: {
  readonly row: HealthRow;
  readonly members: readonly string[] | null;
}): ReactElement {
  const { isNarrow } = useFrame();
  const {
    id,
    facts,
    diagnoses,
    source,
    holders,
    differing,
    stoppedOn,
    enabledOn,
    pointsPerSecond: rate,
    errors,
    firing,
  } = row;
  const hasFiring = !useAreOriginals();
  const { icon, ink } = lookOf(diagnoses[0]);
  const unknown = <span className="text-ink-2">{enabledOn.length === 0 ? '–' : 'unknown'}</span>;
  return (
    <>
      <Cell title={id} className="leading-[31px] font-[550]">
        <Icon of={icon} size={15} className={classes('mr-2 inline align-[-3px]', ink)} />
        {facts.name}
      </Cell>
      <Cell title={diagnoses[0].text} className="text-xs">
        <Said of={diagnoses[0]} />
      </Cell>
      {!isNarrow && <Cell className="text-xs text-ink-2">{source}</Cell>}
      <Cell className="text-xs">
        <Spoken name={members === null ? 'shared' : `on ${listed(holders)}`}>
          {members === null ? (
            <span className="text-ink-2">shared</span>
          ) : members.length > 4 ? (
            `${holders.length} of ${members.length}`
          ) : (
            <span className="flex gap-[3px]">
              {members.map((name) => (
                <RoundFigure
                  key={name}
                  isHollow={!holders.includes(name) || differing.includes(name)}
                  isDead={stoppedOn.includes(name)}
                >
                  {numberOf(name)}
                </RoundFigure>
              ))}
            </span>
          )}
        </Spoken>
      </Cell>
      {!isNarrow && (
        <Cell className="num text-right text-xs">
          {rate === null ? unknown : rate > 0 && rate < 10 ? rate.toFixed(1) : figure(rate)}
        </Cell>
      )}
      <Cell className={classes('num text-right text-xs', (errors ?? 0) > 0 && 'font-[550] text-dead')}>
        {errors === null ? unknown : figure(errors)}
      </Cell>
      {hasFiring && (
        <Cell className="num text-right text-xs text-ink-2">
          {firing === null ? 'unknown' : firing.length === 0 ? 0 : <LevelCounts of={firing} />}
        </Cell>
      )}
    </>
  );
}

function Evidence({
  row: { id, model, facts, diagnoses, worstNode, holders },
}: {
  readonly row: HealthRow;
}): ReactElement {
  const { script, vars, dbrps, modified } = model;
  const lines = useMemo(
    () => (worstNode === null ? [] : new ScriptNodes(script, varsOf(vars)).linesOf(worstNode)),
    [script, vars, worstNode],
  );
  const reads = [...dbrps.map(({ db, rp }) => `${db}.${rp}`), ...facts.measurements].join(', ');
  const text = script.split('\n');
  return (
    <div
      role="gridcell"
      className="col-span-full grid grid-cols-[minmax(180px,1fr)_minmax(0,3fr)_auto] gap-x-4 pb-3 pl-6 text-xs [overflow-wrap:anywhere]"
    >
      <dl className="grid grid-cols-[56px_1fr] content-start gap-y-1 [&>dt]:text-ink-2">
        <dt>Defined</dt>
        <dd>{modified === undefined ? 'unknown' : dayAndTime(Date.parse(modified), wallNow())}</dd>
        <dt>Reads</dt>
        <dd>{reads}</dd>
        <dt>Topic</dt>
        <dd>{facts.topics.join(', ') || 'none'}</dd>
      </dl>
      <div className="grid content-start gap-1.5">
        {lines.length > 0 && (
          <pre className="mono overflow-hidden rounded-sm bg-sunken px-2.5 py-1.5 text-ellipsis shadow-line-1">
            {lines.slice(0, 8).map((line) => `${String(line).padStart(3)}  ${text[line - 1] ?? ''}\n`)}
          </pre>
        )}
        {diagnoses.map((one) => (
          <p key={one.text} className="line-clamp-4 select-text">
            <Said of={one} />
          </p>
        ))}
      </div>
      <div className="grid content-start gap-1.5">
        <AddHandler diagnoses={diagnoses} />
        {diagnoses.some(({ kind }) => kind === 'cut' || kind === 'silent') && <IntendedButton tasks={[id]} />}
        <Button icon={FileCode2} onClick={() => openTask(id)}>
          Open the script
        </Button>
        {worstNode !== null && (
          <Button icon={ScrollText} onClick={() => openLog(holders[0] ?? null)}>
            Show the log
          </Button>
        )}
      </div>
    </div>
  );
}

/** What is wrong with the task whose script is open. */
export function Problems({ row: { diagnoses } }: { readonly row: HealthRow }): ReactElement | null {
  if (!diagnoses.some(isWorthNotice)) return null;
  return (
    <div className="flex shrink-0 items-center gap-2.5 border-b border-line-1 pr-3.5">
      <ul
        aria-label="Problems"
        tabIndex={0}
        className="max-h-20 min-w-0 flex-1 overflow-y-auto py-2.5 pl-5 text-xs select-text"
      >
        {diagnoses.map((one) => (
          <li key={one.text}>
            <Said of={one} />
          </li>
        ))}
      </ul>
      <AddHandler diagnoses={diagnoses} />
    </div>
  );
}
