/** Finds the subscriptions that an original lacks, or whose writes fail. It only asks InfluxDB, and probes no destination. */
import type { Place } from '../../../member/base/rules/dbrp-statement.ts';
import { DroppedWrites, subscriberStatistics } from '../../../member/health/dropped-writes.ts';
import { fewNames } from '../../../member/base/text/few-names.ts';
import { ok, type Result } from '../../../member/base/errors/result.ts';
import { finding, type Warning } from '../../../member/health/warnings/warning.ts';
import {
  sentCountsIn,
  sentKey,
  querySubscriptions,
  type AskInflux,
  type FullSubscription,
  type SentCount,
} from '../subscriptions.ts';

/** An original, as far as its subscriptions are concerned. */
export interface Subscriber {
  /** Its cluster ID and its server ID. */
  readonly ids: readonly string[];
  /** What each task reads, without the tasks that are meant to get points in another way. */
  readonly readers: readonly (readonly Place[])[];
  /** Whether two readings have shown that the server gets no points for a name such as `telegraf.autogen`. */
  readonly standsStill: (database: string) => boolean;
}

function belongsTo(ids: readonly string[], { name }: FullSubscription): boolean {
  return ids.some((id) => name === `kapacitor-${id}`);
}

const subscribedName = ({ database, retentionPolicy }: FullSubscription): string => `${database}.${retentionPolicy}`;
const placeName = ({ db, rp }: Place): string => `${db}.${rp}`;

/** Names the destinations by their hosts alone, because a login, a path and a query may each hold a secret. */
function destinationsText(subscriptions: readonly FullSubscription[]): string {
  const urls = subscriptions.flatMap(({ destinations }) => destinations);
  const hosts = urls.map((url) => (URL.canParse(url) ? new URL(url).host : 'an invalid address'));
  return fewNames([...new Set(hosts)]);
}

/** Keeps the last reading of one InfluxDB's subscriptions, and judges it for a server. */
export class SubscriptionCheck {
  #subscriptions: readonly FullSubscription[] = [];
  #databases: ReadonlySet<unknown> = new Set();
  #counts: ReadonlyMap<string, SentCount> = new Map();
  readonly #dropped = new DroppedWrites();
  readonly #failing = new Set<string>();

  /** Whether any write to a subscriber has ever failed. Only a second reading tells whether failures go on. */
  get hasErrors(): boolean {
    return this.#dropped.hasFailures || [...this.#counts.values()].some(({ failures }) => failures > 0);
  }

  /** Reads the subscriptions, the databases and the counts of failed writes. */
  async read(ask: AskInflux): Promise<Result<void, string>> {
    const subscriptions = await querySubscriptions(ask);
    if (!subscriptions.ok) return subscriptions;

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

    this.#subscriptions = subscriptions.value;
    this.#databases = new Set(databases.value.flatMap(({ values }) => values.flat()));
    this.#counts = counts;
    return ok(undefined);
  }

  /** The databases of the tasks that get points neither from a subscription nor from anywhere else. */
  missing({ ids, readers, standsStill }: Subscriber): readonly string[] {
    const subscribed = new Set(this.#subscriptionsFor(ids).map(subscribedName));
    const getsNoPoints = (name: string): boolean => !subscribed.has(name) && standsStill(name);

    const unfedReaders = readers.filter((places) => places.map(placeName).every(getsNoPoints));
    const existing = unfedReaders.flat().filter(({ db }) => this.#databases.has(db));
    return [...new Set(existing.map(placeName))];
  }

  /**
   * Warns of missing, failing and foreign subscriptions. `everyId` has the IDs of all servers, or is null while those
   * of one are unknown.
   */
  warnings(subscriber: Subscriber, everyId: readonly string[] | null): readonly Warning[] {
    const warnings: Warning[] = [];

    const missing = this.missing(subscriber);
    if (missing.length > 0) {
      const summary = `InfluxDB has no subscription that sends ${fewNames(missing)} to this member`;
      warnings.push(finding('subscription-missing', missing, summary));
    }

    const subscriptions = this.#subscriptionsFor(subscriber.ids);
    const failing = subscriptions.filter((subscription) => this.#failing.has(sentKey(subscription)));
    if (failing.length > 0) {
      const databases = failing.map(subscribedName);
      const summary = `InfluxDB fails to send ${fewNames(databases)} to this member, at the address ${destinationsText(failing)}`;
      warnings.push(finding('subscription-failing', databases, summary));
    }

    const foreign = this.#subscriptions.filter((subscription) => everyId !== null && !belongsTo(everyId, subscription));
    if (foreign.length > 0) {
      const names = new Set(foreign.map(({ name }) => name));
      const summary = `InfluxDB also sends points to a subscriber that is not one of these servers: ${destinationsText(foreign)}`;
      warnings.push(finding('subscription-other', [...names], summary));
    }

    const mayHaveOtherSubscribers = everyId === null || foreign.length > 0;
    if (subscriptions.length > 0) warnings.push(...this.#dropped.warnings(mayHaveOtherSubscribers));
    return warnings;
  }

  #subscriptionsFor(ids: readonly string[]): readonly FullSubscription[] {
    return this.#subscriptions.filter((subscription) => belongsTo(ids, subscription));
  }
}
