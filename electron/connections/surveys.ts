/** Surveys each server of a connection that doesn't judge its own tasks, and puts the result into the state. */
import { setTimeout as delay } from 'node:timers/promises';
import { parseResponse } from '../../member/api/client.ts';
import { listedWarnings } from '../../member/api/listed-warnings.ts';
import { getInfluxConfig } from '../../member/api/routes/config.ts';
import type { Place } from '../../member/base/dbrp-statement.ts';
import { maskedText } from '../../member/base/find-secrets.ts';
import { err, ok } from '../../member/base/result.ts';
import type { LabMember } from '../contract/state.ts';
import type { InfluxAccess } from '../deploy/server/influx-access.ts';
import { reportedWarning } from '../watch/member-reports.ts';
import { memberState, updateMember } from '../watch/member-state.ts';
import type { StateStore } from '../watch/state-store.ts';
import type { SurveyReader } from '../watch/survey/requests.ts';
import { SubscriptionCheck, type Subscriber } from '../watch/survey/subscription-check.ts';
import { Surveyor, type ServerFacts } from '../watch/survey/surveyor.ts';
import { usedInflux, type UsedInflux } from './used-influx.ts';
import type { ReadBudget } from './read-budget.ts';
import { askingInflux } from './recent-data.ts';
import type { RemoteCluster } from './remote-cluster.ts';

export interface SurveysOptions {
  readonly store: StateStore;
  readonly cluster: Pick<RemoteCluster, 'endpoint' | 'detourTo' | 'isForeign'>;
  /** What the user has said about the way to InfluxDB. `used` is the one that a server names. */
  readonly influxAccess: (used: UsedInflux | null) => InfluxAccess;
}

interface Surveyed {
  readonly surveyor: Surveyor;
  readonly subscriptions: SubscriptionCheck;
  /** Null before the first round, and infinite during one. */
  dueAt: number | null;
  error: string | null;
  influx: { readonly used: UsedInflux | null; readonly at: number } | null;
  influxError: string | null;
}

const lookEveryMs = 500;
const configEveryMs = 120_000;
/** Long enough for a node to fail for ten seconds, and for Telegraf to write once. */
const secondLookMs = 11_000;

export class Surveys {
  readonly #options: SurveysOptions;
  readonly #all = new Map<string, Surveyed>();
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(options: SurveysOptions) {
    this.#options = options;
  }

  /** For a window, or a command that keeps watching. All rounds but a server's first take turns with what the screens read. */
  follow(budgetOf: (member: string) => ReadBudget | null): void {
    this.#timer = setInterval(() => {
      for (const [name, one] of this.#wanted())
        if (Date.now() >= (one.dueAt ?? 0)) void this.#round(name, one, one.dueAt === null ? null : budgetOf(name));
    }, lookEveryMs);
  }

  /** For a command. One reading shows what has always failed. A second shows what still does, and whether points arrive. */
  async readNow(wait: (ms: number) => Promise<unknown> = delay): Promise<void> {
    const readAll = async (): Promise<void> => {
      await Promise.all(this.#wanted().map(([name, one]) => this.#round(name, one, null)));
      // Only now are the IDs of all servers known.
      for (const [name, one] of this.#wanted()) this.#show(name, one);
    };
    await readAll();
    const isInDoubt = ([name, one]: readonly [string, Surveyed]): boolean =>
      !this.#knownOf(name).report?.tasks &&
      (one.surveyor.hasErrors || one.subscriptions.hasErrors || mayLackSubscription(one));
    if (!this.#wanted().some(isInDoubt)) return;
    await wait(secondLookMs);
    await readAll();
  }

  /** The app judges a surveyed server's tasks, so it is the app that must hear what is intended. False for any other server. */
  accept(name: string, tasks: readonly string[]): boolean {
    const one = this.#all.get(name);
    if (one === undefined) return false;
    one.surveyor.accept(tasks);
    this.#show(name, one);
    return true;
  }

  close(): void {
    this.#isClosed = true;
    clearInterval(this.#timer);
  }

  /** A server that is down keeps its last survey, and one that was upgraded loses it. */
  #wanted(): readonly (readonly [string, Surveyed])[] {
    const { store, cluster } = this.#options;
    return store.state.members.flatMap((member) => {
      const { name, process, report, survey } = member;
      if (judgesItself(member)) {
        this.#all.delete(name);
        if (survey !== undefined) updateMember(this.#options, name, ({ survey: _gone, ...rest }) => rest);
        return [];
      }
      if (process !== 'running') this.#all.get(name)?.surveyor.figures.expire();
      if (process !== 'running' || !(report || cluster.isForeign(name))) return [];
      const one = this.#all.get(name) ?? unsurveyed();
      this.#all.set(name, one);
      return [[name, one] as const];
    });
  }

  async #round(name: string, one: Surveyed, budget: ReadBudget | null): Promise<void> {
    const [ask, startedAt] = [this.#asking(name, budget), Date.now()];
    one.dueAt = Infinity;
    const read = await one.surveyor.read(ask, this.#knownOf(name), this.#timer === undefined);
    one.error = read.ok ? null : maskedText(read.error.message);
    if (read.ok && this.#options.cluster.isForeign(name)) {
      const error = await this.#readSubscriptions(name, one, ask);
      one.influxError = error && maskedText(error);
      if (mayLackSubscription(one)) one.surveyor.figures.hurry();
    }
    // A node must fail for ten seconds, so two readings must not be closer than that, however late the first was answered.
    one.dueAt = Math.max(startedAt, one.surveyor.readAt) + one.surveyor.everyMs;
    this.#show(name, one);
  }

  /** Returns why they can't be read, or null. */
  async #readSubscriptions(name: string, one: Surveyed, ask: SurveyReader): Promise<string | null> {
    const { cluster, influxAccess } = this.#options;
    if (one.surveyor.figures.shown === null) return 'the server does not tell its ID';
    if (one.influx === null || Date.now() - one.influx.at > configEveryMs) {
      const section = await ask(getInfluxConfig);
      const api = memberState(this.#options, name)?.api ?? '';
      one.influx = { used: section.ok ? usedInflux(section.value.body, api) : null, at: Date.now() };
    }
    const read = await askingInflux(
      one.influx.used,
      influxAccess(one.influx.used),
      (url) => cluster.detourTo(url),
      (influx) => one.subscriptions.read(influx),
    );
    return read.ok ? null : read.error;
  }

  #show(name: string, surveyed: Surveyed): void {
    const { surveyor, subscriptions, error, influxError } = surveyed;
    const { store, cluster } = this.#options;
    const member = memberState(this.#options, name);
    if (this.#isClosed || member?.process !== 'running' || judgesItself(member)) return;
    const { figures } = surveyor;
    const { tasks, warnings } = surveyor.judge(this.#knownOf(name));
    const ids = store.state.members.map((other) => this.#all.get(other.name)?.surveyor.figures.ids ?? []);
    const everyId = ids.every(({ length }) => length > 0) ? ids.flat() : null;
    const ofInflux = influxError === null ? subscriptions.warnings(subscriberOf(surveyed), everyId) : [];
    const listed = listedWarnings(
      [...ofInflux, ...warnings],
      () => 0,
      (id) => tasks.find((task) => task.id === id)?.name,
    );
    const survey = {
      isOriginal: cluster.isForeign(name),
      error,
      tasks,
      // The counters don't say when a trouble has begun.
      warnings: listed.warnings.map((one) => reportedWarning(one, null)),
      unlisted: listed['unlisted-warnings'],
      server: figures.shown,
      influxError,
    };
    updateMember(this.#options, name, (shown) => ({ ...shown, survey }));
  }

  #knownOf(name: string): ServerFacts {
    const { store, cluster } = this.#options;
    const report = cluster.isForeign(name) ? null : (memberState(this.#options, name)?.report ?? null);
    return { report, topics: store.state.topics.map(({ topic }) => topic) };
  }

  /** A survey needs the size and the date of each response, so it takes them from the endpoint and checks them itself. */
  #asking(name: string, budget: ReadBudget | null): SurveyReader {
    return async (request) => {
      const send = async () => {
        const endpoint = this.#isClosed ? null : this.#options.cluster.endpoint(name);
        if (endpoint === null) return err('it is no longer watched');
        return endpoint.request(request.path, { timeoutMs: 20_000 });
      };

      const answer =
        budget === null ? await send() : await budget.spend(send, (sent) => (sent.ok ? sent.value.sentBytes : 0));
      if (!answer.ok) return err({ code: 'unreachable', message: answer.error, status: null, details: null });

      const body = parseResponse(request, answer.value);
      if (!body.ok && body.error.code === 'malformed') {
        const route = request.path.replace(/\?.*/, '');
        return err({ ...body.error, message: `its answer to ${route} is unexpected` });
      }
      if (!body.ok) return body;

      const { sentBytes, headers } = answer.value;
      const serverAt = Date.parse(headers.date ?? '') || Date.now();
      return ok({ body: body.value, bytes: sentBytes, serverAt });
    };
  }
}

const judgesItself = ({ report }: LabMember): boolean => report?.tasks?.states !== undefined;

function subscriberOf({ surveyor, influx }: Surveyed): Subscriber {
  const { figures } = surveyor;
  // A server that doesn't subscribe, and has had points all the same, gets them from the writers.
  const needsSubscription = (place: Place): boolean =>
    place.db !== '_kapacitor' &&
    (influx?.used?.subscribes(place) === true || !figures.hasHad(`${place.db}.${place.rp}`));
  return {
    ids: figures.ids,
    readers: surveyor.readers().filter((places) => places.every(needsSubscription)),
    standsStill: (database) => figures.standsStill(database),
  };
}

function mayLackSubscription(surveyed: Surveyed): boolean {
  return surveyed.subscriptions.missing({ ...subscriberOf(surveyed), standsStill: () => true }).length > 0;
}

function unsurveyed(): Surveyed {
  const parts = { surveyor: new Surveyor(() => Date.now()), subscriptions: new SubscriptionCheck() };
  return { ...parts, dueAt: null, error: null, influx: null, influxError: null };
}
