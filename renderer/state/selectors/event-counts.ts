import { isCorrection, type AlertAccount } from '../../../electron/contract/alert-account.ts';

/** Counts events as the person on call would. A correction repeats an event, so it counts as a duplicate. */
export function eventCounts(
  accounts: readonly AlertAccount[],
): Readonly<Record<'events' | 'deliveries' | 'duplicates' | 'lost', number>> {
  const count = (test: (account: AlertAccount) => boolean): number => accounts.filter(test).length;
  return {
    events: count(({ alert }) => !isCorrection(alert)),
    deliveries: accounts.flatMap(({ twins }) => twins).reduce((sum, { deliveries }) => sum + deliveries.length, 0),
    duplicates: count(({ alert, times, senders }) =>
      isCorrection(alert) ? senders.length > 0 : !alert.inline && times > 1,
    ),
    lost: count(({ fate }) => fate === 'lost'),
  };
}
