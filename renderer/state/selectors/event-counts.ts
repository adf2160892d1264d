import { isCorrection, timesSent, type AlertAccount } from '../../../electron/contract/alert-account.ts';

/** Counts events as the person on call would. `accounts` has the newest first. */
export function eventCounts(
  accounts: readonly AlertAccount[],
): Readonly<Record<'events' | 'deliveries' | 'duplicates' | 'lost', number>> {
  const events = withCorrections(accounts);
  return {
    events: events.length,
    deliveries: events.flat().reduce((sum, { deliveries }) => sum + deliveries.length, 0),
    duplicates: events.filter((records) => records.every(({ inline }) => !inline) && timesSent(records) > 1).length,
    lost: accounts.filter(({ fate }) => fate === 'lost').length,
  };
}

/** The records of each event. A correction belongs to the event that it repeats, and may be the only copy that is sent. */
function withCorrections(accounts: readonly AlertAccount[]): readonly AlertAccount['twins'][] {
  const events = accounts.filter(({ alert }) => !isCorrection(alert)).map(({ twins }) => [...twins]);
  for (const { alert } of accounts.filter((account) => isCorrection(account.alert)).toReversed()) {
    const before = events
      .filter(([first]) => first?.topic === alert.topic && first.event === alert.event && first.at <= alert.at)
      .toSorted(([a], [b]) => (a?.at ?? 0) - (b?.at ?? 0))
      .at(-1);
    if (before?.[0]?.level === alert.level) before.push(alert);
    else events.push([alert]);
  }
  return events;
}
