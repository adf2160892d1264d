/** Finds the subscriptions that an original lacks, or whose writes fail. It only asks InfluxDB, and probes no destination. */
import type { Place } from '../../../member/base/dbrp-statement.ts';
import { DroppedWrites, subscriberStatistics } from '../../../member/health/dropped-writes.ts';
import { fewNames } from '../../../member/base/few-names.ts';
import { ok, type Result } from '../../../member/base/result.ts';
import { finding, type Warning } from '../../../member/health/warnings/warning.ts';
import {
  sentCountsIn,
  sentKey,
  subscriptionsIn,
  type AskInflux,
  type FullSubscription,
  type SentCount,
} from '../subscriptions.ts';

export interface Subscriber {
  /** Its cluster ID and its server ID. */
  readonly ids: readonly string[];
  /** What each task reads, without the tasks that are meant to get points in another way. */
  readonly readers: readonly (readonly Place[])[];
  /** Whether two readings have shown that the server gets no points for a name such as `telegraf.autogen`. */
  readonly standsStill: (database: string) => boolean;
}

const isOf = (ids: readonly string[], { name }: FullSubscription): boolean =>
  ids.some((id) => name === `kapacitor-${id}`);
const placeOf = ({ database, retentionPolicy }: FullSubscription): string => `${database}.${retentionPolicy}`;
/** A login, a path and a query may each hold a secret. */
const hostOf = (url: string): string => (URL.canParse(url) ? new URL(url).host : 'an invalid address');

export class SubscriptionCheck {
  #all: readonly FullSubscription[] = [];
  #databases: ReadonlySet<unknown> = new Set();
  #counts: ReadonlyMap<string, SentCount> = new Map();
  readonly #dropped = new DroppedWrites();
  readonly #failing = new Set<string>();

  /** Only a second reading tells whether failures go on. */
  get hasErrors(): boolean {
    return this.#dropped.hasFailures || [...this.#counts.values()].some(({ failures }) => failures > 0);
  }

  async read(ask: AskInflux): Promise<Result<void, string>> {
    const all = await subscriptionsIn(ask);
    if (!all.ok) return all;
    const databases = await ask('SHOW DATABASES');
    if (!databases.ok) return databases;
    const stats = await ask(subscriberStatistics);
    const rows = stats.ok ? stats.value : [];
    const counts = sentCountsIn(rows);
    this.#dropped.take(rows);
    for (const [key, { points, failures }] of counts) {
      const before = this.#counts.get(key) ?? { points: 0, failures: 0 };
      if (points > before.points || failures === 0) this.#failing.delete(key);
      else if (failures > before.failures) this.#failing.add(key);
    }
    this.#all = all.value;
    this.#databases = new Set(databases.value.flatMap(({ values }) => values.flat()));
    this.#counts = counts;
    return ok(undefined);
  }

  /** The databases of the tasks that get points neither from a subscription nor from anywhere else. */
  missing({ ids, readers, standsStill }: Subscriber): readonly string[] {
    const subscribed = new Set(this.#all.filter((one) => isOf(ids, one)).map(placeOf));
    const nameOf = ({ db, rp }: Place): string => `${db}.${rp}`;
    const unfed = readers.filter((places) =>
      places.map(nameOf).every((name) => !subscribed.has(name) && standsStill(name)),
    );
    return [
      ...new Set(
        unfed
          .flat()
          .filter(({ db }) => this.#databases.has(db))
          .map(nameOf),
      ),
    ];
  }

  /** `everyId` has the IDs of all servers, or is null while those of one are unknown. */
  warnings(subscriber: Subscriber, everyId: readonly string[] | null): readonly Warning[] {
    const own = this.#all.filter((one) => isOf(subscriber.ids, one));
    const missing = this.missing(subscriber);
    const failing = own.filter((one) => this.#failing.has(sentKey(one)));
    const others = everyId === null ? [] : this.#all.filter((one) => !isOf(everyId, one));
    const hosts = (all: readonly FullSubscription[]): string =>
      fewNames([...new Set(all.flatMap(({ destinations }) => destinations.map(hostOf)))]);
    const dropping = own.length === 0 ? [] : this.#dropped.warnings(everyId === null || others.length > 0);
    return [
      finding(
        'subscription-missing',
        missing,
        `InfluxDB has no subscription that sends ${fewNames(missing)} to this member`,
      ),
      finding(
        'subscription-failing',
        failing.map(placeOf),
        `InfluxDB fails to send ${fewNames(failing.map(placeOf))} to this member, at the address ${hosts(failing)}`,
      ),
      finding(
        'subscription-other',
        [...new Set(others.map(({ name }) => name))],
        `InfluxDB also sends points to a subscriber that is not one of these servers: ${hosts(others)}`,
      ),
    ]
      .filter(({ subjects }) => subjects.length > 0)
      .concat(dropping);
  }
}
