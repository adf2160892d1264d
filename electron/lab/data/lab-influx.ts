/** Writes to the InfluxDB that a lab has started. It creates databases on demand, and has the members subscribe first. */
import { setTimeout as pause } from 'node:timers/promises';
import type { QueryParameters, QueryReply, TimedLines } from '../../../member/api/lab-store.ts';
import { syncSubscriptions } from '../../../member/api/routes/server.ts';
import { quoteName } from '../../../member/base/influx/influx-schema.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { samplePlace } from '../../contract/lab-series.ts';
import { httpCall } from '../../watch/http-call.ts';
import { askInflux, createStatement, listSubscriptions, fetchSentCounts, sentKey } from '../../watch/subscriptions.ts';
import { apiOf, clientOf, runningMembers, type LabContext } from '../lab-context.ts';
import type { Sent } from './write-queue.ts';

const activeWithinMs = 5_000;

export class LabInflux {
  readonly name = 'influxd';
  readonly #url: string;
  readonly #context: LabContext;
  readonly #post: (write: TimedLines) => Promise<Sent>;
  /** The retention policies that exist, and to which the members have subscribed. */
  readonly #ready = new Set<string>();

  constructor(url: string, context: LabContext, post: (write: TimedLines) => Promise<Sent>) {
    this.#url = url;
    this.#context = context;
    this.#post = post;
  }

  /** Posts the write. The first one to a retention policy creates that, and has the members subscribe. */
  readonly send = async (write: TimedLines): Promise<Sent> => {
    const key = JSON.stringify([write.db, write.rp]);
    if (this.#ready.has(key)) {
      const sent = await this.#post(write);
      const wasDroppedSince = sent.ok && /(database|retention policy) not found/.test(sent.value.body);
      if (!wasDroppedSince) return sent;
    }

    const created = await createDatabaseAndPolicy(this.#url, write);
    if (!created.ok) return created;

    const subscribed = await this.#subscribe(write);
    if (!subscribed.ok) return subscribed;

    this.#ready.add(key);
    return this.#post(write);
  };

  async defaultPolicy(db: string): Promise<Result<string, string>> {
    const policies = await fetchPolicies(this.#url, db);
    return policies.ok ? ok(policies.value.find(({ isDefault }) => isDefault)?.name ?? 'autogen') : policies;
  }

  async query(parameters: QueryParameters, signal: AbortSignal): Promise<Result<QueryReply, string>> {
    const form = new URLSearchParams(Object.fromEntries(parameters));
    const headers = { 'Content-Type': 'application/x-www-form-urlencoded' };
    const answer = await httpCall(`${this.#url}/query`, {
      method: 'POST',
      headers,
      body: form.toString(),
      timeoutMs: 120_000,
      signal,
    });

    // A database that is dropped and created again has no subscriptions.
    if (/\bdrop\b/i.test(form.get('q') ?? '')) this.#ready.clear();
    return answer;
  }

  /** Gives every member a subscription to this retention policy, and waits until InfluxDB has started them. */
  async #subscribe({ db, rp }: TimedLines): Promise<Result<void, string>> {
    const unreached = await this.#askMembersToSubscribe();

    const listed = await listSubscriptions(this.#url);
    if (!listed.ok) return listed;

    const subscriptionsTo = (place: Pick<TimedLines, 'db' | 'rp'>) =>
      listed.value.filter(({ database, retentionPolicy }) => database === place.db && retentionPolicy === place.rp);
    const wanted = subscriptionsTo({ db, rp });

    // A frozen member can't subscribe now, so it gets a copy of its subscription to the sample data.
    for (const model of subscriptionsTo(samplePlace)) {
      const isOfUnreachedMember = unreached.includes(model.destinations.join());
      const exists = wanted.some(({ name }) => name === model.name);
      if (!isOfUnreachedMember || exists) continue;

      const copy = { ...model, database: db, retentionPolicy: rp };
      const created = await askInflux(this.#url, createStatement(copy));
      if (!created.ok && !created.error.includes('already exists')) return created;
      wanted.push(copy);
    }

    await this.#awaitActive(wanted.map(sentKey));
    return ok(undefined);
  }

  /** Returns the addresses of the members that have not answered. */
  async #askMembersToSubscribe(): Promise<readonly string[]> {
    const { plan } = this.#context;
    const synced = new Set<string>();

    for (const member of runningMembers(this.#context)) {
      const answer = await clientOf(plan, member).send(syncSubscriptions);
      if (answer.ok) synced.add(member.name);
    }
    return plan.members.filter(({ name }) => !synced.has(name)).map(apiOf);
  }

  /** InfluxDB starts a subscription a moment after it has confirmed it. From then on, its statistics list it. */
  async #awaitActive(keys: readonly string[]): Promise<void> {
    const deadline = performance.now() + activeWithinMs;

    while (performance.now() < deadline) {
      const active = await fetchSentCounts(this.#url);
      if (keys.every((key) => active.has(key))) return;
      await pause(20);
    }
  }
}

/** Creates a database and its retention policy, unless they exist. */
export async function createDatabaseAndPolicy(
  url: string,
  { db, rp }: Pick<TimedLines, 'db' | 'rp'>,
): Promise<Result<unknown, string>> {
  const created = await askInflux(url, `CREATE DATABASE ${quoteName(db)}`);
  if (!created.ok) return created;

  const policies = await fetchPolicies(url, db);
  if (!policies.ok || policies.value.some(({ name }) => name === rp)) return policies;
  return askInflux(url, `CREATE RETENTION POLICY ${quoteName(rp)} ON ${quoteName(db)} DURATION INF REPLICATION 1`);
}

async function fetchPolicies(url: string, db: string) {
  const shown = await askInflux(url, `SHOW RETENTION POLICIES ON ${quoteName(db)}`);
  if (!shown.ok) return shown.error.includes('database not found') ? ok([]) : err(shown.error);

  return ok(
    shown.value.flatMap(({ columns, values }) =>
      values.map((row) => ({ name: String(row[0]), isDefault: row[columns.indexOf('default')] === true })),
    ),
  );
}
