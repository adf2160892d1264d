/** The line below a saved task's header: its alerts, where they go, and what the edit on screen would leave behind. */
import { ChevronRight, Info } from 'lucide-react';
import { useDeferredValue, useMemo, type ReactElement, type ReactNode } from 'react';
import { eventAccounts } from '../../../../electron/contract/alert-account.ts';
import { stateText } from '../../../../member/api/firing-account.ts';
import { taskOfTopic } from '../../../../member/base/rules/script-topic.ts';
import type { TaskContent } from '../../../shared/api/tasks.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { openSearch, openTopic } from '../../../shared/app/session.ts';
import { handlerIcon } from '../../../shared/icons/handler-icons.ts';
import { startOf } from '../../../shared/rule-view/record.ts';
import { useChanges } from '../../../shared/rule-view/use-record.ts';
import { capital, coarseAge, counted, hourMinute, listed, startTime } from '../../../state/selectors/words.ts';
import { wallNow } from '../../../ui/clock.ts';
import { SeverityGlyph } from '../../../ui/glyphs.tsx';
import { Icon } from '../../../ui/icon.tsx';
import type { RuleDestination } from '../form/use-destination.ts';
import { isWorthNotice } from '../health/diagnosis.ts';
import type { HealthRow } from '../health/health-rows.ts';
import type { Sending, TaskReceiver } from '../health/task-receivers.ts';
import { stateLabel, stateLook, subjectsText, useKnowsAllAlerts, worstFirst } from '../health/task-state.ts';
import { useSending, useWirings } from '../health/use-sending.ts';
import { consequenceFinder } from '../../../../member/health/routes/consequences.ts';
import { outlinedTask } from '../../../../member/tasks/outline-task.ts';

interface StatusLineProps {
  readonly row: HealthRow;
  readonly content: TaskContent;
  readonly destination: RuleDestination;
}

export function StatusLine({ row, content, destination }: StatusLineProps): ReactElement {
  const sending = useSending(row, useWirings());
  const changes = useChanges(row.id);
  const knowsAllAlerts = useKnowsAllAlerts();
  const alerts = row.firing ?? [];
  const [worst] = worstFirst(alerts);
  const isDisabled = row.enabledOn.length === 0;

  return (
    <div
      role="group"
      aria-label="Status"
      className="flex min-h-10 shrink-0 flex-wrap items-center gap-x-3 gap-y-1 border-b border-line-1 py-1 pr-4 pl-3"
    >
      {(worst === undefined || isDisabled) && <TaskState row={row} knowsAllAlerts={knowsAllAlerts} />}
      {worst !== undefined && (
        <StatusLink
          glyph={<SeverityGlyph of={worst.level} size={14} />}
          onClick={() => openSearch(worst.task === undefined ? worst.topic : row.id, 'alerts', 'firing')}
        >
          <b className="font-semibold">{capital(worst.level.toLowerCase())}</b> for {subjectsText(alerts)} since{' '}
          {sinceText(startOf(worst, changes).sinceMs)}
        </StatusLink>
      )}
      <ReceiversLink row={row} sending={sending} />
      <EditWarning row={row} content={content} destination={destination} />
    </div>
  );
}

/** The task's state apart from its alerts. A remark that gets no line of its own follows it. */
function TaskState({
  row,
  knowsAllAlerts,
}: {
  readonly row: HealthRow;
  readonly knowsAllAlerts: boolean;
}): ReactElement {
  const [diagnosis] = row.diagnoses;
  const { icon, ink } = stateLook(row);
  const state = row.enabledOn.length === 0 ? 'Disabled' : stateLabel(row, knowsAllAlerts);
  const hasRemark = diagnosis.kind !== 'well' && diagnosis.kind !== 'disabled' && !row.diagnoses.some(isWorthNotice);

  return (
    <span className="flex items-center gap-2 px-2 font-[550]">
      <Icon of={icon} size={15} className={ink} /> {state}
      {hasRemark && <span className="text-xs font-normal text-ink-2">{diagnosis.text}</span>}
    </span>
  );
}

/** Names who gets the task's alerts, and leads to their topic. */
function ReceiversLink({ row, sending }: { readonly row: HealthRow; readonly sending: Sending }): ReactElement | null {
  const delivery = useDeliveryText(row);
  const [receiver] = sending.receivers;
  const topic = receiver?.handler.topic ?? row.facts.topics[0];
  if (topic === undefined) return null;

  const isFailing = row.firing?.[0]?.delivery === 'failing';
  // A script's own topic has no page, so the rule is searched for instead.
  const open = (): void => (taskOfTopic(topic) === undefined ? openTopic(topic) : openSearch(row.facts.name, 'topics'));

  return (
    <StatusLink
      glyph={<Icon of={handlerIcon(receiver?.handler.kind ?? '')} size={14} className="text-ink-2" />}
      onClick={open}
    >
      {receiver === undefined ? `Sends to: ${sending.note}` : receiversText(sending.receivers)}
      {receiver !== undefined && delivery !== null && (
        <span className={isFailing ? 'text-dead' : 'text-ink-2'}>, {delivery}</span>
      )}
    </StatusLink>
  );
}

const sinceText = (at: number): string => startTime(at, wallNow());

function receiversText(receivers: readonly TaskReceiver[]): string {
  const titles = [...new Set(receivers.map(({ title }) => title))];
  return listed(titles, { most: 3, kept: 2 });
}

function StatusLink({
  glyph,
  onClick,
  children,
}: {
  readonly glyph: ReactNode;
  readonly onClick: () => void;
  readonly children: ReactNode;
}): ReactElement {
  return (
    <button
      type="button"
      onClick={onClick}
      className="flex min-h-7 min-w-0 items-center gap-[7px] rounded-sm px-2 text-start hover:bg-hover"
    >
      {glyph}
      <span className="wrap-anywhere">{children}</span>
      <Icon of={ChevronRight} size={13} className="shrink-0 text-ink-2" />
    </button>
  );
}

/** What has become of the open alerts, or else of the last event. Null if nothing is known. */
function useDeliveryText({ id, firing }: HealthRow): string | null {
  const sentAt = useHost((host) => {
    const last = eventAccounts(host).find(({ alert }) => alert.task === id);
    return last?.fate === 'delivered' ? last.sentAt : null;
  });

  const undelivered = firing?.find(({ state }) => state !== 'delivered');
  if (undelivered !== undefined) {
    const text = stateText(undelivered, {
      minute: (time) => hourMinute(Date.parse(time)),
      age: (time) => coarseAge(wallNow() - Date.parse(time)),
    });
    // The text goes on after a comma. A failure may begin with a name, which keeps its capital.
    return undelivered.failure === undefined ? text.charAt(0).toLowerCase() + text.slice(1) : text;
  }

  if (sentAt !== null) return `delivered at ${sinceText(sentAt)}`;
  return firing?.length ? 'delivered' : null;
}

/** Warns while the edit on screen would leave open alerts without a rule that can end them. */
function EditWarning({ row: { model, firing }, content }: StatusLineProps): ReactElement | null {
  const edited = useDeferredValue(content);
  const hasAlerts = firing !== null && firing.length > 0;
  const judge = useMemo(() => {
    if (!hasAlerts) return null;
    const next = outlinedTask(edited);
    return next.outline.known === 'nothing'
      ? null
      : consequenceFinder({ gone: [outlinedTask(model)], running: [next] });
  }, [hasAlerts, model, edited]);
  const reasons = useMemo(() => (firing ?? []).flatMap((alert) => judge?.(alert) ?? []), [firing, judge]);

  const count = reasons.length;
  if (count === 0) return null;

  const verb = reasons.every(({ kind }) => kind !== 'maybe-left') ? 'leaves' : 'may leave';

  return (
    <p
      role="status"
      className="ml-auto flex min-h-7 items-center gap-2 rounded-sm bg-suspect-soft px-2.5 text-xs wrap-anywhere"
    >
      <Icon of={Info} size={14} className="shrink-0 text-suspect" />
      <span>
        <b className="font-semibold">
          Saving {verb} {count === 1 ? 'an alert' : counted(count, 'alert')} behind:
        </b>{' '}
        {reasons[0]?.why}.
      </span>
    </p>
  );
}
