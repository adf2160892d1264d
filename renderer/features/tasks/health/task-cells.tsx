/** The cells of one row in the task list. */
import { LayoutTemplate } from 'lucide-react';
import { memo, useMemo, type ReactElement, type ReactNode } from 'react';
import { hasVars } from '../../../../electron/contract/kapacitor-command.ts';
import type { Firing } from '../../../../member/api/firing-account.ts';
import { countLevels } from '../../../shared/alerts/firing.ts';
import { costText } from '../../../shared/api/task-costs.ts';
import { useDrafts } from '../../../shared/app/drafts.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { templateKey } from '../../../shared/app/session.ts';
import { handlerIcon } from '../../../shared/icons/handler-icons.ts';
import { ruleOf } from '../../../shared/rules/rule-script.ts';
import { shortCondition } from '../../../shared/rules/rule-words.ts';
import { freshRule } from '../../../shared/rules/rule.ts';
import { Cell } from '../../../shared/screen-parts/row-grid.tsx';
import { capital, coarseAge, counted, figure, listed } from '../../../state/selectors/words.ts';
import { classes } from '../../../ui/class-names.ts';
import { wallNow } from '../../../ui/clock.ts';
import { SeverityGlyph } from '../../../ui/glyphs.tsx';
import { Icon } from '../../../ui/icon.tsx';
import type { TemplateRow } from '../task-rows.ts';
import { needsAttention, type Diagnosis } from './diagnosis.ts';
import type { HealthRow } from './health-rows.ts';
import { useOutageText } from './task-problems.tsx';
import type { TaskReceiver } from './task-receivers.ts';
import { stateLabel, stateLook, subjectsText, worstFirst } from './task-state.ts';
import { useSending, type Wirings } from './use-sending.ts';

interface TaskCellsProps {
  readonly row: HealthRow;
  readonly wirings: Wirings;
  /** True if all open alerts are listed, each with its task. */
  readonly knowsAllAlerts: boolean;
  /** Whether the last column has the errors instead of the points. */
  readonly showsErrors: boolean;
}

export const TaskCells = memo(function TaskCells({
  row,
  wirings,
  knowsAllAlerts,
  showsErrors,
}: TaskCellsProps): ReactElement {
  const { isSlim } = useFrame();
  const [diagnosis] = row.diagnoses;
  const { icon, ink } = stateLook(row);
  const alerts = worstFirst(row.firing ?? []);
  const hasProblem = needsAttention(diagnosis);

  // The worst open alert's level. A problem takes its place, and the alerts then move to a second line.
  const level = hasProblem ? undefined : alerts[0]?.level;

  return (
    <>
      <NameCell id={row.id} name={row.facts.name}>
        {level === undefined ? <Icon of={icon} size={14} className={ink} /> : <SeverityGlyph of={level} size={14} />}
      </NameCell>
      {level === undefined ? (
        <Cell title={diagnosis.text} className="text-xs text-ink-2">
          <span className={classes('mr-1', hasProblem && 'font-[550]', hasProblem && ink)}>
            {stateLabel(row, knowsAllAlerts)}
          </span>{' '}
          {whereText(row)}
        </Cell>
      ) : (
        <Cell title={subjectsText(alerts)} className="text-xs text-ink-2">
          <OpenAlerts alerts={alerts} /> {diagnosis.kind === 'disabled' ? '(disabled)' : whereText(row)}
        </Cell>
      )}
      {!isSlim && <WatchesCell row={row} />}
      <SendsToCell row={row} wirings={wirings} />
      {!isSlim && (
        <Cell className="num text-right text-xs text-ink-2">{showsErrors ? errorsText(row) : rateText(row)}</Cell>
      )}
      <Cell className="num text-right text-xs text-ink-2">{costText(row.cost)}</Cell>
      {hasProblem && <ProblemLine task={row.id} diagnosis={diagnosis} alerts={alerts} />}
    </>
  );
});

interface ProblemLineProps {
  readonly task: string;
  readonly diagnosis: Diagnosis;
  readonly alerts: readonly Firing[];
}

/** The second line of a task that needs attention. */
function ProblemLine({ task, diagnosis, alerts }: ProblemLineProps): ReactElement {
  const outage = useOutageText(task, diagnosis);
  const isError = diagnosis.kind === 'stopped' || diagnosis.kind === 'failing';

  return (
    <div role="gridcell" className="col-[2/-1] -mt-1 pb-2 text-xs wrap-anywhere text-ink-2">
      <p className={classes('line-clamp-2', isError && outage === null && 'mono')}>{outage ?? diagnosis.text}</p>
      {alerts.length > 0 && (
        <p className="mt-0.5">
          <OpenAlerts alerts={alerts} />
        </p>
      )}
    </div>
  );
}

export function TemplateCells({ row: { id, differing } }: { readonly row: TemplateRow }): ReactElement {
  return (
    <>
      <NameCell id={templateKey(id)} name={id}>
        <Icon of={LayoutTemplate} size={14} className="text-ink-2" />
      </NameCell>
      <Cell className="col-[2/-1] text-xs text-ink-2">
        Template{differing.length > 0 && <span className="text-suspect">, differs on {listed(differing)}</span>}
      </Cell>
    </>
  );
}

function NameCell({
  id,
  name,
  children,
}: {
  readonly id: string;
  readonly name: string;
  readonly children: ReactNode;
}): ReactElement {
  const draft = useDrafts().get(id);
  return (
    <Cell title={id} className="flex h-8 items-center gap-2 [&>svg]:shrink-0">
      {children}
      <span className="truncate font-[550]">{name}</span>
      {draft !== undefined && draft.text !== draft.base && <span className="text-xs text-focus"> edited</span>}
    </Cell>
  );
}

/** The members that the worst diagnosis is about, or else those that differ. */
function whereText({ diagnoses: [{ kind }], stoppedOn, holders, differing }: HealthRow): string {
  if (kind === 'stopped' && stoppedOn.length > 0)
    return stoppedOn.length > 1 && stoppedOn.length === holders.length ? 'on all members' : `on ${listed(stoppedOn)}`;
  return differing.length > 0 && kind !== 'differs' ? `differs on ${listed(differing)}` : '';
}

const levelLooks = [
  { level: 'CRITICAL', singular: 'critical', plural: 'critical', ink: 'text-dead' },
  { level: 'WARNING', singular: 'warning', plural: 'warnings', ink: 'text-suspect' },
  { level: 'INFO', singular: 'info', plural: 'info', ink: 'text-ink-1' },
] as const;

function OpenAlerts({ alerts }: { readonly alerts: readonly Firing[] }): ReactElement {
  const counts = countLevels(alerts);
  const only = alerts.length === 1 ? alerts[0] : undefined;

  return (
    <>
      <b className="mr-1 font-[550]">
        {levelLooks
          .filter(({ level }) => counts[level] > 0)
          .map(({ level, singular, plural, ink }, index) => (
            <span key={level} className={ink}>
              {index > 0 && ', '}
              {only === undefined ? counted(counts[level], singular, plural) : capital(singular)}
            </span>
          ))}
      </b>{' '}
      {subjectsText(alerts)}
      {only !== undefined && `, ${alertNote(only)}`}
    </>
  );
}

function alertNote({ state, sinceMs }: Firing): string {
  const isAttended = state === 'acknowledged' || state === 'silenced' || state === 'stale';
  return isAttended ? state : `for ${coarseAge(Math.max(0, wallNow() - sinceMs))}`;
}

function WatchesCell({ row: { model, facts } }: { readonly row: HealthRow }): ReactElement {
  const condition = useMemo(() => {
    // Only a script that fits the rule's form has a condition to show, and only if no var overrides it.
    const rule = hasVars(model.vars) ? null : ruleOf(model.script, freshRule);
    return rule === null ? '' : shortCondition(rule);
  }, [model]);
  const data = facts.measurements.join(', ') || model.dbrps.map(({ db, rp }) => `${db}.${rp}`).join(', ');

  return (
    <Cell title={`${data} ${condition}`} className="text-xs text-ink-2">
      {data}
      {condition !== '' && <span className="text-ink-3 in-aria-selected:text-ink-2"> · {condition}</span>}
    </Cell>
  );
}

const shownReceivers = 2;

function SendsToCell({ row, wirings }: Pick<TaskCellsProps, 'row' | 'wirings'>): ReactElement {
  const { receivers, note } = useSending(row, wirings);
  const fullName = ({ title, name }: TaskReceiver): string => (title === name ? name : `${title} ${name}`);

  return (
    <Cell title={receivers.map(fullName).join('\n')} className="flex items-center gap-3.5 text-xs text-ink-2">
      {receivers.slice(0, shownReceivers).map((receiver) => (
        <span key={fullName(receiver)} className="flex min-w-0 items-center gap-1.5">
          <Icon of={handlerIcon(receiver.handler.kind)} size={13} className="shrink-0" />
          <span className="truncate">{receiver.name}</span>{' '}
        </span>
      ))}
      {receivers.length > shownReceivers && <span className="num">+{receivers.length - shownReceivers}</span>}
      {note}
    </Cell>
  );
}

const errorsText = ({ errors }: HealthRow): string => (errors === null ? '–' : figure(errors));

function rateText({ model, pointsPerSecond: rate }: HealthRow): string {
  if (model.type === 'batch') return 'batch';
  if (rate === null) return '–';
  return rate > 0 && rate < 10 ? rate.toFixed(1) : figure(rate);
}
