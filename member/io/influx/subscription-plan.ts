/**
 * Compares a member's existing InfluxDB subscriptions with the required ones, and returns the statements needed to
 * reconcile them.
 *
 * At its start and before it joins a cluster, a member drops any other member's subscription that points to its own
 * address, such as that of a removed member (rule D11). Why: it would deliver all data twice. If the subscription comes
 * back, two members have the same address, so the member only warns.
 */
import { quoteName } from '../../base/influx/influx-schema.ts';
import { quoteText } from '../../influx/influxql/print.ts';
import { isUuid } from '../../base/cluster/ids.ts';
import type { Dbrp } from '../../pipeline/task-types.ts';
import { namePrefix, type Names } from './subscription-name.ts';

export interface Subscription {
  readonly db: string;
  readonly rp: string;
  readonly name: string;
  readonly destinations: readonly string[];
}

export interface Wanted extends Names {
  /** The address to which InfluxDB must send the points of this database and retention policy. */
  readonly destination: (db: string, rp: string) => string;
  /**
   * Whether the `destination` address is certain to refer to this member. False if it is a loopback address and
   * InfluxDB runs on another host. The address then points to InfluxDB's own host, where another member may be running.
   */
  readonly ownsAddress: boolean;
  /** The databases and retention policies to subscribe to. Empty means every database. */
  readonly included: Readonly<Record<string, readonly string[]>>;
  readonly excluded: Readonly<Record<string, readonly string[]>>;
}

export interface SubscriptionPlan {
  readonly statements: readonly string[];
  /** Other subscriptions that also send to this member, causing it to receive every point twice. */
  readonly foreign: readonly Subscription[];
  /** The databases and retention policies that this member is subscribed to once the statements have run. */
  readonly subscribed: readonly Dbrp[];
}

/**
 * Plans the statements that give this member the subscriptions it needs. Subscriptions not named `wanted.name` belong
 * to other programs or members, and are left alone.
 *
 * The exception is another member's subscription that sends to this member's address. Usually that member no longer
 * exists, because its machine was replaced or its data folder was emptied. Its subscription would deliver every point
 * twice, so it is dropped, but only once (`done` holds the statements that have already run). If it reappears, the
 * other member is still running, and one of the two members has the wrong address.
 *
 * A subscription is dropped right after the one that replaces it has been created. So no point is lost, and only a
 * write between the two statements arrives twice.
 */
export function planSubscriptions(
  existing: readonly Subscription[],
  databases: readonly Dbrp[],
  wanted: Wanted,
  done: ReadonlySet<string> = new Set(),
): SubscriptionPlan {
  const statements: string[] = [];
  const outdated: Subscription[] = [];
  const foreign: Subscription[] = [];
  const kept = new Set<string>();
  for (const subscription of existing) {
    const { db, rp, name, destinations } = subscription;
    if (name !== wanted.name) {
      const own = addressOf(wanted.destination(db, rp));
      if (!destinations.some((destination) => addressOf(destination) === own)) continue;
      const isMembers = name.startsWith(namePrefix) && isUuid(name.slice(namePrefix.length));
      const isLeftBehind = wanted.ownsAddress && isMembers && !done.has(dropStatement(subscription));
      if (isLeftBehind || wanted.formerNames.has(name)) outdated.push(subscription);
      else foreign.push(subscription);
      continue;
    }
    const isRight = destinations.length === 1 && destinations[0] === wanted.destination(db, rp);
    if (isRight && isWanted(db, rp, wanted)) kept.add(placeKey(db, rp));
    else statements.push(dropStatement(subscription));
  }
  for (const { db, rp } of databases) {
    if (isWanted(db, rp, wanted) && !kept.has(placeKey(db, rp))) statements.push(createStatement(db, rp, wanted));
    const replaced = outdated.filter((subscription) => subscription.db === db && subscription.rp === rp);
    statements.push(...replaced.map(dropStatement));
  }
  return { statements, foreign, subscribed: databases.filter(({ db, rp }) => isWanted(db, rp, wanted)) };
}

function createStatement(db: string, rp: string, { name, destination }: Wanted): string {
  const place = `${quoteName(db)}.${quoteName(rp)}`;
  return `CREATE SUBSCRIPTION ${quoteName(name)} ON ${place} DESTINATIONS ANY ${quoteText(destination(db, rp))}`;
}

export function dropStatement({ db, rp, name }: Subscription): string {
  return `DROP SUBSCRIPTION ${quoteName(name)} ON ${quoteName(db)}.${quoteName(rp)}`;
}

/** Host, port and path, without the protocol or credentials. Behind a proxy, members may differ only in the path. */
function addressOf(destination: string): string {
  if (!URL.canParse(destination)) return destination;
  const { host, pathname } = new URL(destination);
  return host + pathname.replace(/\/$/, '');
}

/**
 * Exclusions always win. If `included` lists databases, only those are subscribed to. An empty policy list means all of
 * a database's policies.
 */
export function isWanted(db: string, rp: string, wanted: Pick<Wanted, 'included' | 'excluded'>): boolean {
  if (names(wanted.excluded, db, rp)) return false;
  return Object.keys(wanted.included).length === 0 || names(wanted.included, db, rp);
}

function names(map: Readonly<Record<string, readonly string[]>>, db: string, rp: string): boolean {
  if (!Object.hasOwn(map, db)) return false;
  const policies = map[db] ?? [];
  return policies.length === 0 || policies.includes(rp);
}

export function placeKey(db: string, rp: string): string {
  return `${db}\u0000${rp}`;
}
