/**
 * Subscriptions in every possible state, like those that accumulate in InfluxDB after a lab has changed several times.
 */
import type { ShownSubscription } from '../../electron/contract/requests.ts';
import { clusterId, idOf } from '../../electron/contract/testing/states.ts';

export function fakeSubscriptions(): ShownSubscription[] {
  const rows = [
    one(idOf(1), 'http://127.0.0.1:19092', 'receives', 'kapacitor-1', 'kapacitor-1 gets every point.'),
    one(idOf(2), 'http://127.0.0.1:19095', 'receives', 'kapacitor-2', 'kapacitor-2 gets every point.'),
    one(idOf(3), 'http://127.0.0.1:19098', 'receives', 'kapacitor-3', 'kapacitor-3 gets every point.'),
  ];
  const internal = rows.map((row) => ({ ...row, database: '_internal', retentionPolicy: 'monitor' }));
  const twice = 'kapacitor-1 already gets these points through its own subscription, so it counts each point twice.';
  const gone = 'kapacitor-4 was removed from this lab, and nothing responds at its address.';
  const unknown =
    'The destination is not a member of this lab and is not responding: getaddrinfo ENOTFOUND old-laptop.';
  return [
    ...rows,
    { ...one(clusterId, 'http://127.0.0.1:19092', 'duplicate', 'kapacitor-1', twice), isSafeToDrop: true },
    { ...one(idOf(4), 'http://127.0.0.1:19101', 'stale', 'kapacitor-4', gone), isSafeToDrop: true },
    one('b71c03d9', 'http://old-laptop:9092', 'unreachable', null, unknown),
    ...internal,
  ];
}

function one(
  id: string,
  destination: string,
  state: ShownSubscription['state'],
  member: string | null,
  reason: string,
): ShownSubscription {
  const name = `kapacitor-${id}`;
  return {
    database: 'telegraf',
    retentionPolicy: 'autogen',
    name,
    destinations: [destination],
    state,
    member,
    reason,
    isSafeToDrop: false,
    sent: state === 'stale' || state === 'unreachable' ? { points: 0, failures: 812 } : { points: 54_180, failures: 0 },
    dropStatement: `DROP SUBSCRIPTION "${name}" ON "telegraf"."autogen"`,
    createStatement: `CREATE SUBSCRIPTION "${name}" ON "telegraf"."autogen" DESTINATIONS ANY '${destination}'`,
  };
}
