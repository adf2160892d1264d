/** Counts events as the person on call would, although members may publish one event several times. */
import type { AlertRecord } from '../../../electron/contract/state.ts';

/** Whether a member has published this level again, because its own stale attempt may have arrived after it (rule D31). */
export function isCorrection({ key }: AlertRecord): boolean {
  return /\|after [A-Z]+ from [^|]*$/.test(key);
}

function raisersOf({ steps }: AlertRecord): readonly string[] {
  return steps.filter(({ did }) => did === 'published' || did === 'inline').map(({ member }) => member);
}

/**
 * Groups the records that stand for one event. Members may raise it with different times (rule D16), as batch tasks do.
 * So a record belongs to the one before it if it has the same level and comes from other members, or is a correction.
 */
export function sameEvents(alerts: readonly AlertRecord[]): readonly (readonly AlertRecord[])[] {
  const groups: AlertRecord[][] = [];
  const open = new Map<string, AlertRecord[]>();
  for (const alert of alerts.toReversed().toSorted((a, b) => a.at - b.at)) {
    const id = `${alert.topic} ${alert.event}`;
    const last = open.get(id) ?? [];
    const raisers = raisersOf(alert);
    const isByOthers = raisers.length > 0 && !last.flatMap(raisersOf).some((member) => raisers.includes(member));
    if (last[0]?.level === alert.level && (isByOthers || isCorrection(alert) || alert.outcome === 'unchanged'))
      last.push(alert);
    else if (alert.outcome !== 'unchanged') {
      const group = [alert];
      open.set(id, group);
      groups.push(group);
    }
  }
  return groups;
}

/** How many times a topic's handlers have sent an event. One request may settle several records, so the inbox decides. */
export function sentRecords(records: readonly AlertRecord[]): number {
  const sent = records.filter(({ outcome }) => outcome === 'once' || outcome === 'duplicate');
  const arrived = sent.reduce((sum, { deliveries }) => sum + deliveries.length, 0);
  return arrived > 0 ? Math.min(arrived, sent.length) : sent.length;
}

export function eventCounts(
  alerts: readonly AlertRecord[],
): Readonly<Record<'events' | 'deliveries' | 'duplicates' | 'lost', number>> {
  const events = sameEvents(alerts);
  return {
    events: events.length,
    deliveries: alerts.reduce((sum, alert) => sum + alert.deliveries.length, 0),
    duplicates: events.filter(
      (records) => sentRecords(records) > 1 || records.some(({ outcome }) => outcome === 'duplicate'),
    ).length,
    lost: alerts.filter(({ outcome }) => outcome === 'lost').length,
  };
}
