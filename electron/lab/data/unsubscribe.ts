/** Drops subscriptions in InfluxDB, and records the equivalent `influx` command for each. */
import { ok, type Result } from '../../../member/base/errors/result.ts';
import { shellWord } from '../../contract/shell-word.ts';
import { apiOf } from '../lab-context.ts';
import { failure, type LabError } from '../lab-error.ts';
import { influxUrl } from '../provisioning/member-config.ts';
import { dropStatement, dropSubscription, fetchSubscriptionsTo } from '../../watch/subscriptions.ts';
import type { LabCore } from '../lab-core.ts';

/**
 * Drops the InfluxDB subscriptions whose only destination is this address, and returns how many were dropped. Fails
 * if the address belongs to one of the lab's members.
 */
export async function unsubscribe(lab: LabCore, destination: string): Promise<Result<number, LabError>> {
  const influx = influxUrl(lab.plan);
  if (influx === null) return failure('wrong-state', 'this lab has no InfluxDB');

  const member = lab.plan.members.find((one) => apiOf(one) === destination);
  if (member !== undefined) return failure('refused', `${destination} belongs to ${member.name}, a member of this lab`);

  const subscriptions = await fetchSubscriptionsTo(influx, destination);
  if (!subscriptions.ok) return failure('unreachable', subscriptions.error);
  return dropEach(lab, influx, subscriptions.value, 'influx');
}

/** `program` is the start of each recorded command line. Returns how many were dropped, or the first error. */
export async function dropEach(
  lab: LabCore,
  influx: string,
  subscriptions: readonly Parameters<typeof dropSubscription>[1][],
  program: string,
): Promise<Result<number, LabError>> {
  for (const subscription of subscriptions) {
    const dropped = await lab.act(`${program} -execute ${shellWord(dropStatement(subscription))}`, async () => {
      const done = await dropSubscription(influx, subscription);
      return done.ok ? done : failure('refused', done.error);
    });
    if (!dropped.ok) return dropped;
  }
  return ok(subscriptions.length);
}
