/** Surveys each server of a connection that doesn't judge its own tasks, and puts the result into the state. */
import { setTimeout as delay } from 'node:timers/promises';
import { parseResponse } from '../../member/api/client.ts';
import { listedWarnings } from '../../member/api/listed-warnings.ts';
import { getInfluxConfig } from '../../member/api/routes/config.ts';
import type { Place } from '../../member/base/rules/dbrp-statement.ts';
import { maskedText } from '../../member/base/secrets/find-secrets.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import type { LabMember } from '../contract/state.ts';
import type { InfluxAccess } from '../deploy/server/influx-access.ts';
import { isTransientError, readWithRetry } from '../watch/api-transport.ts';
import { reportedWarning } from '../watch/member-reports.ts';
import { memberState, updateMember } from '../watch/member-state.ts';
import type { StateStore } from '../watch/state-store.ts';
import type { LoadRecord } from '../watch/survey/load-record.ts';
import type { SurveyReader } from '../watch/survey/requests.ts';
import { SubscriptionCheck, type Subscriber } from '../watch/survey/subscription-check.ts';
import { Surveyor, type ServerFacts } from '../watch/survey/surveyor.ts';
import { usedInflux, type UsedInflux } from './used-influx.ts';
import type { ReadBudget } from './read-budget.ts';
import { readFromInflux } from './recent-data.ts';
import type { RemoteCluster } from './remote-cluster.ts';

export interface SurveysOptions {
  readonly store: StateStore;
  readonly cluster: Pick<RemoteCluster, 'endpoint' | 'detourTo' | 'isForeign' | 'doubtAbout'>;
  /** What the user has said about the way to InfluxDB. */
  readonly influxAccess: () => InfluxAccess;
  /** Where the load of the server at this address is recorded. Without it, each record starts empty. */
  readonly loadAt?: (url: string) => LoadRecord;
}

interface SurveyedServer {
  readonly surveyor: Surveyor;
  readonly subscriptions: SubscriptionCheck;
  /** When the next round begins. Null before the first round, and infinite during one. */
  dueAt: number | null;
  error: string | null;
  influx: { readonly used: UsedInflux | null; readonly at: number } | null;
  influxError: string | null;
}

const lookEveryMs = 500;
const configEveryMs = 120_000;
/** Long enough for a node to fail for ten seconds, and for Telegraf to write once. */
const secondLookMs = 11_000;

/** Schedules the surveys of all originals and older members in one state store. */
export class Surveys {
  readonly #options: SurveysOptions;
  readonly #servers = new Map<string, SurveyedServer>();
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(options: SurveysOptions) {
    this.#options = options;
  }

  /**
   * Surveys the servers again and again, for a window or a command that keeps watching. All rounds but a server's
   * first take turns with what the screens read.
   */
  follow(budgetOf: (member: string) => ReadBudget | null): void {
    this.#timer = setInterval(() => {
      for (const [name, server] of this.#updateServers()) {
        if (server.dueAt === null) void this.#runRound(name, server, null);
        else if (Date.now() >= server.dueAt) void this.#runRound(name, server, budgetOf(name));
      }
    }, lookEveryMs);
  }

  /**
   * Surveys the servers once, for a command. One reading shows what has always failed. If that leaves a doubt, a
   * second shows what still does, and whether points arrive.
   */
  async readNow(wait: (ms: number) => Promise<unknown> = delay): Promise<void> {
    await this.#readAll();

    const servers = this.#updateServers();
    if (!servers.some(([, server]) => this.#needsSecondLook(server))) return;

    await wait(secondLookMs);
    await this.#readAll();
  }

  /**
   * Stops warning of what these tasks lack, because somebody has called it intended. Returns false if the server is
   * not surveyed, and so must be told itself.
   */
  accept(name: string, tasks: readonly string[]): boolean {
    const server = this.#servers.get(name);
    if (server === undefined) return false;

    server.surveyor.accept(tasks);
    this.#show(name, server);
    return true;
  }

  close(): void {
    this.#isClosed = true;
    clearInterval(this.#timer);
  }

  /** Runs one round for each server. */
  async #readAll(): Promise<void> {
    const rounds = this.#updateServers().map(([name, server]) => this.#runRound(name, server, null));
    await Promise.all(rounds);

    // Only now are the IDs of all servers known.
    for (const [name, server] of this.#updateServers()) this.#show(name, server);
  }

  #needsSecondLook(server: SurveyedServer): boolean {
    return server.surveyor.hasErrors || server.subscriptions.hasErrors || mayLackSubscription(server);
  }

  /**
   * Returns the servers to survey now, by name. One that is down keeps its last survey, and one that was upgraded
   * loses it.
   */
  #updateServers(): readonly (readonly [string, SurveyedServer])[] {
    const { store, cluster } = this.#options;
    const servers: [string, SurveyedServer][] = [];

    for (const member of store.state.members) {
      const { name, process, report, survey } = member;

      if (judgesItself(member)) {
        this.#servers.delete(name);
        if (survey !== undefined) updateMember(this.#options, name, ({ survey: _gone, ...rest }) => rest);
      } else if (process !== 'running') {
        this.#servers.get(name)?.surveyor.figures.expire();
      } else if (report || cluster.isForeign(name)) {
        const server = this.#servers.get(name) ?? newSurveyedServer(this.#options.loadAt?.(member.api));
        this.#servers.set(name, server);
        servers.push([name, server]);
      }
    }

    return servers;
  }

  async #runRound(name: string, server: SurveyedServer, budget: ReadBudget | null): Promise<void> {
    const ask = withRetries(this.#makeReader(name, budget));
    const startedAt = Date.now();
    const isOnce = this.#timer === undefined;
    server.dueAt = Infinity;

    const read = await server.surveyor.read(ask, this.#serverFacts(name), isOnce);
    const doubt = this.#options.cluster.doubtAbout(name) ?? server.surveyor.doubt;
    const problem = read.ok ? doubt : read.error.message;
    server.error = problem === null ? null : maskedText(problem);

    if (read.ok && this.#options.cluster.isForeign(name)) {
      const subscriptions = await this.#readSubscriptions(name, server, ask);
      server.influxError = subscriptions.ok ? null : maskedText(subscriptions.error);
      if (mayLackSubscription(server)) server.surveyor.figures.hurry();
    }

    // A node must fail for ten seconds, so two readings must not be closer than that, however late the first was answered.
    server.dueAt = Math.max(startedAt, server.surveyor.readAt) + server.surveyor.everyMs;
    this.#show(name, server);
  }

  async #readSubscriptions(name: string, server: SurveyedServer, ask: SurveyReader): Promise<Result<void, string>> {
    const { cluster, influxAccess } = this.#options;
    if (server.surveyor.figures.shown === null) return err('the server does not tell its ID');

    if (server.influx === null || Date.now() - server.influx.at > configEveryMs) {
      const section = await ask(getInfluxConfig);
      const api = memberState(this.#options, name)?.api ?? '';

      if (section.ok || !isTransientError(section.error)) {
        server.influx = { used: section.ok ? usedInflux(section.value.body, api) : null, at: Date.now() };
      } else if (server.influx === null && influxAccess().address === undefined) {
        return err(`it is unknown which InfluxDB the server uses: ${section.error.message}`);
      }
    }

    return readFromInflux(
      server.influx?.used ?? null,
      influxAccess(),
      (url) => cluster.detourTo(url),
      (influx) => server.subscriptions.read(influx),
    );
  }

  #show(name: string, server: SurveyedServer): void {
    const { surveyor, subscriptions, error, influxError } = server;
    const { store, cluster } = this.#options;
    const member = memberState(this.#options, name);
    if (this.#isClosed || member?.process !== 'running' || judgesItself(member)) return;

    const { figures } = surveyor;
    const { tasks, warnings } = surveyor.judge(this.#serverFacts(name));

    const ids = store.state.members.map((other) => this.#servers.get(other.name)?.surveyor.figures.ids ?? []);
    const everyId = ids.every(({ length }) => length > 0) ? ids.flat() : null;
    // An InfluxDB that has just listed its subscriptions is not down.
    const influxWarnings =
      influxError === null ? subscriptions.warnings(subscriberOf(server), everyId) : surveyor.outage.warnings();
    const listed = listedWarnings(
      [...influxWarnings, ...warnings],
      () => 0,
      (id) => tasks.find((task) => task.id === id)?.name,
    );

    const survey = {
      isOriginal: cluster.isForeign(name),
      error,
      tasks,
      // The counters don't say when a trouble has begun.
      warnings: listed.warnings.map((warning) => reportedWarning(warning, null)),
      unlisted: listed['unlisted-warnings'],
      server: figures.shown,
      influxError,
    };
    updateMember(this.#options, name, (shown) => ({ ...shown, survey }));
  }

  #serverFacts(name: string): ServerFacts {
    const { store, cluster } = this.#options;
    return { isOriginal: cluster.isForeign(name), topics: store.state.topics.map(({ topic }) => topic) };
  }

  /** A survey needs the size and the date of each response, so it takes them from the endpoint and checks them itself. */
  #makeReader(name: string, budget: ReadBudget | null): SurveyReader {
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

/** Retries the failed reads of one round. Once a retry has failed too, more of them would only delay the round. */
function withRetries(ask: SurveyReader): SurveyReader {
  let mayRetry = true;

  return async (request) => {
    if (!mayRetry) return ask(request);

    const result = await readWithRetry(() => ask(request));
    if (!result.ok && isTransientError(result.error)) mayRetry = false;
    return result;
  };
}

const judgesItself = ({ report }: LabMember): boolean => Boolean(report?.tasks);

function subscriberOf({ surveyor, influx }: SurveyedServer): Subscriber {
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

function mayLackSubscription(server: SurveyedServer): boolean {
  return server.subscriptions.missing({ ...subscriberOf(server), standsStill: () => true }).length > 0;
}

function newSurveyedServer(load: LoadRecord | undefined): SurveyedServer {
  const parts = { surveyor: new Surveyor(() => Date.now(), load), subscriptions: new SubscriptionCheck() };
  return { ...parts, dueAt: null, error: null, influx: null, influxError: null };
}
