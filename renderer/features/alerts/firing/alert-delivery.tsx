/** What has become of a firing alert's messages: as a whole, and at each handler. */
import { Send, Snowflake } from 'lucide-react';
import type { ReactElement } from 'react';
import { deliveryState, type Firing } from '../../../../member/api/firing-account.ts';
import { forwardingKinds } from '../../../../member/base/alerts/history-words.ts';
import { firingLists } from '../../../shared/alerts/use-firing.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useLives } from '../../../shared/api/use-source.ts';
import { Named } from '../../../shared/tasks/rule-names.tsx';
import { age, counted, listed } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { Fold } from '../../../ui/fold.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { useNow } from '../../../ui/use-now.ts';
import { hasGivenUp } from '../history/entry-words.ts';
import { HandlerItem } from '../inspector-pane.tsx';
import { handlerReports, type HandlerReport } from './handler-reports.ts';
import { minuteOf, stateLooks, stateText } from './state-words.ts';
import type { AlertActions } from './use-alert-actions.tsx';
import type { AlertPast } from './use-alert-past.ts';

interface DeliveryProps {
  readonly alert: Firing;
  readonly past: AlertPast;
  /** Null if nothing can be changed. */
  readonly actions: AlertActions | null;
}

export function AlertDelivery({ alert, past, actions }: DeliveryProps): ReactElement {
  const now = useNow(1000);
  const { state, failure, stale, silence, acknowledgement, local } = alert;
  const { changes, keeper, notAsked, error, topic } = past;
  const reports = handlerReports(alert, topic?.handlers ?? [], changes ?? [], now);
  const states = new Set([state]);
  if (stale === true) states.add('stale');
  if (silence !== undefined) states.add('silenced');
  if (acknowledgement !== undefined) states.add('acknowledged');
  if (silence === undefined) states.add(deliveryState(alert));
  // The handler's own line says more, and without an owner nothing is being sent.
  if (failure !== undefined || alert.state === 'no-owner') states.delete(deliveryState(alert));
  const isPartial = changes !== null && reports.some(({ outcome }) => !['accepted', 'not-matched'].includes(outcome));
  const sendAgain = (report: HandlerReport): ReactElement | false =>
    actions !== null &&
    keeper !== null &&
    hasGivenUp(report) &&
    !forwardingKinds.has(report.kind) && (
      <Button
        needs="silence"
        icon={Send}
        className="mt-1 justify-self-start"
        spokenName={`Send again to ${report.id}${local === true ? ` through ${report.member}` : ''}`}
        onClick={() => actions.sendAgain(alert, report.id, local === true ? report.member : keeper)}
      >
        Send again
      </Button>
    );

  const unmatched = reports.filter(({ outcome }) => outcome === 'not-matched');
  const matched = reports.filter(({ outcome }) => outcome !== 'not-matched');
  if (matched.length > 0 && matched.every(({ outcome }) => outcome === 'accepted')) states.delete('delivered');

  const handlerItem = (report: HandlerReport): ReactElement => (
    <HandlerItem
      key={`${report.id} ${report.member}`}
      {...report}
      options={topic?.handlers?.find(({ id }) => id === report.id)?.options}
      isBad={report.isFailing}
    >
      {report.note && (
        <p>
          <Named text={report.note} />
        </p>
      )}
      {sendAgain(report)}
    </HandlerItem>
  );

  return (
    <div className="grid gap-1.5">
      <DetailsAge alert={alert} past={past} />
      {Array.from(states, (one) => (
        <p key={one} className={classes('flex items-center gap-2', stateLooks[one][1])}>
          <Icon of={stateLooks[one][0]} size={13} className="shrink-0" /> {stateText({ ...alert, state: one }, now)}
          {one === 'delivered' && isPartial && ' by at least one handler'}
        </p>
      ))}
      {alert['cold-until'] !== undefined && (
        <p className="flex gap-2 text-suspect">
          <Icon of={Snowflake} size={13} className="mt-0.5 shrink-0" />
          It can’t end before {minuteOf(alert['cold-until'], now)}, because every member is warming up. You can still
          clear it.
        </p>
      )}
      <ul aria-label="Handlers" className="grid gap-1.5 empty:hidden">
        {matched.map(handlerItem)}
      </ul>
      {unmatched.length > 0 && (
        <Fold summary={`${counted(unmatched.length, 'handler does', 'handlers do')} not match`}>
          <ul className="grid gap-1.5">{unmatched.map(handlerItem)}</ul>
        </Fold>
      )}
      {!topic?.handlers && !topic?.error && <p className="text-ink-2">Reading the topic’s handlers</p>}
      {!topic?.handlers && topic?.error && (
        <p className="text-ink-2">The topic’s handlers could not be read: {topic.error}</p>
      )}
      {error !== null && <p className="text-ink-2">The history could not be read: {error}</p>}
      {notAsked.length > 0 && (
        <p className="text-suspect">
          <Named text={listed(notAsked)} /> could not be asked.
        </p>
      )}
    </div>
  );
}

/** Appears while the details are kept from an earlier reading, and gives the age of the oldest part. */
function DetailsAge({
  alert: { member },
  past,
}: {
  readonly alert: Firing;
  readonly past: AlertPast;
}): ReactElement | null {
  const now = useNow(1000);
  const list = useLives(firingLists, [member]).get(member);
  const isLost = useAnswering().length === 0;
  if (!isLost && !past.isOutdated) return null;

  const times = [list?.readAt, past.readAt, past.topic?.readAt].filter((time) => typeof time === 'number');
  const ageMs = now - Math.min(now, ...times);
  return <p className="num font-medium text-suspect">These details were read {age(ageMs)} ago.</p>;
}
