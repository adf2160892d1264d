/** Writes to the InfluxDB that a lab has started. It creates databases on demand, and has the members subscribe first. */
import { setTimeout as pause } from 'node:timers/promises';
import type { QueryParameters, QueryReply, TimedLines } from '../../../member/api/lab-store.ts';
import { syncSubscriptions } from '../../../member/api/routes/server.ts';
import { quoteName } from '../../../member/base/influx-schema.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { samplePlace } from '../../contract/lab-series.ts';
import { httpCall } from '../../watch/http-call.ts';
import { askInflux, createStatement, listSubscriptions, fetchSentCounts, sentKey } from '../../watch/subscriptions.ts';
import { apiOf, clientOf, runningMembers, type LabContext } from '../lab-context.ts';
import type { Sent } from './write-queue.ts';

const activeWithinMs = 5_000;

export class OwnInflux {
  readonly name = 'influxd';
  readonly #url: string;
  readonly #context: LabContext;
  readonly #post: (write: TimedLines) => Promise<Sent>;
  /** The places that exist, and to which the members have subscribed. */
  readonly #ready = new Set<string>();

  constructor(url: string, context: LabContext, post: (write: TimedLines) => Promise<Sent>) {
    this.#url = url;
    this.#context = context;
    this.#post = post;
  }

  readonly send = async (write: TimedLines): Promise<Sent> => {
    const key = JSON.stringify([write.db, write.rp]);
    if (this.#ready.has(key)) {
      const sent = await this.#post(write);
      // Somebody may have dropped the place since.
      if (!sent.ok || !/(database|retention policy) not found/.test(sent.value.body)) return sent;
    }
    const created = await createPlace(this.#url, write);
    const subscribed = created.ok ? await this.#subscribe(write) : created;
    if (!subscribed.ok) return subscribed;
    this.#ready.add(key);
    return this.#post(write);
  };

  async defaultPolicy(db: string): Promise<Result<string, string>> {
    const policies = await policiesOf(this.#url, db);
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

  async #subscribe({ db, rp }: TimedLines): Promise<Result<void, string>> {
    const { plan } = this.#context;
    const synced = new Set<string>();
    for (const member of runningMembers(this.#context)) {
      const answer = await clientOf(plan, member).send(syncSubscriptions);
      if (answer.ok) synced.add(member.name);
    }
    const listed = await listSubscriptions(this.#url);
    if (!listed.ok) return listed;
    const at = (place: Pick<TimedLines, 'db' | 'rp'>) =>
      listed.value.filter((one) => one.database === place.db && one.retentionPolicy === place.rp);
    const [wanted, absent] = [at({ db, rp }), plan.members.filter(({ name }) => !synced.has(name)).map(apiOf)];
    // A frozen member can't subscribe now, so it gets a copy of its subscription to the sample data.
    for (const model of at(samplePlace)) {
      if (!absent.includes(model.destinations.join()) || wanted.some(({ name }) => name === model.name)) continue;
      const copy = { ...model, database: db, retentionPolicy: rp };
      const made = await askInflux(this.#url, createStatement(copy));
      if (!made.ok && !made.error.includes('already exists')) return made;
      wanted.push(copy);
    }
    // InfluxDB starts a subscription a moment after it has confirmed it. From then on, its statistics list it.
    for (const limit = performance.now() + activeWithinMs; performance.now() < limit; await pause(20)) {
      const active = await fetchSentCounts(this.#url);
      if (wanted.every((one) => active.has(sentKey(one)))) break;
    }
    return ok(undefined);
  }
}

/** Creates a database and its retention policy, unless they exist. */
export async function createPlace(
  url: string,
  { db, rp }: Pick<TimedLines, 'db' | 'rp'>,
): Promise<Result<unknown, string>> {
  const created = await askInflux(url, `CREATE DATABASE ${quoteName(db)}`);
  const policies = created.ok ? await policiesOf(url, db) : created;
  if (!policies.ok || policies.value.some(({ name }) => name === rp)) return policies;
  return askInflux(url, `CREATE RETENTION POLICY ${quoteName(rp)} ON ${quoteName(db)} DURATION INF REPLICATION 1`);
}

async function policiesOf(url: string, db: string) {
  const shown = await askInflux(url, `SHOW RETENTION POLICIES ON ${quoteName(db)}`);
  if (!shown.ok) return shown.error.includes('database not found') ? ok([]) : err(shown.error);
  return ok(
    shown.value.flatMap(({ columns, values }) =>
      values.map((row) => ({ name: String(row[0]), isDefault: row[columns.indexOf('default')] === true })),
    ),
  );
}
