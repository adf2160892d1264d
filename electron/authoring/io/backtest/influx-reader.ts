/** Sends a backtest's queries to InfluxDB. Every answer has a size limit, so that no query can exhaust the memory. */
import { Agent, request, type IncomingMessage } from 'node:http';
import { Agent as HttpsAgent, type AgentOptions } from 'node:https';
import { errorText } from '../../../../member/base/errors/error-text.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { hideSent } from '../../../../member/base/secrets/hide-sent.ts';
import {
  fieldKeysStatement,
  quoteName,
  tagKeysIn,
  tagKeysStatements,
  type InfluxVersion,
} from '../../../../member/base/influx/influx-schema.ts';
import { isInfluxdb3, mayBeEmpty, startsWithResults } from '../../../../member/base/influx/answer-documents.ts';
import type { FieldType } from '../../../../member/influx/block.ts';
import { statementsIn } from '../../../../member/influx/influxql/tokens.ts';
import { seriesIn } from '../../../../member/influx/select-answer.ts';
import { listOf, parseObject, tagsOf, textOf } from '../../../../member/influx/json-object.ts';
import type { Dbrp } from '../../../../member/pipeline/task-types.ts';
import type { StoredMeasurement } from '../../backtest/stream-query.ts';
import { namingProxy, type Detour } from '../../../contract/connections.ts';

export interface RawAnswer {
  readonly isPacked: boolean;
  readonly body: Buffer;
}

/** The answer has exceeded its limit. A query for a shorter time may work. */
export class AnswerTooLarge extends Error {}

/** The fault is in the statement, and not in the connection or the login. */
export class QueryRejected extends Error {}

export class Unreachable extends Error {}

export class LoginRefused extends Error {
  /** InfluxDB's answer, without the advice that the message adds. */
  readonly refusal: string;

  constructor(refusal: string) {
    super(`${refusal}. Give a user and a password, or a token as the password without a user`);
    this.refusal = refusal;
  }
}

const answerLimitBytes = 64 << 20;
/** A ping costs InfluxDB nothing, so it shows early that nobody answers. */
const pingLimitMs = 10_000;
const packed = 'application/x-msgpack';
const fieldTypes: Readonly<Record<string, FieldType>> = {
  integer: 'int',
  unsigned: 'int',
  string: 'string',
  boolean: 'bool',
};

/**
 * InfluxDB 3 has databases named `DB/RP` instead of retention policies, and no MessagePack that we can read. Up to 3.6,
 * it takes only one statement in a request. A hosted service names no version, and may be of either kind.
 */
type Dialect = InfluxVersion | 'unnamed';

export class InfluxReader {
  private readonly url: URL;
  private readonly pingUrl: URL;
  private readonly agent: Agent;
  private readonly detour: Detour;
  /** A password without a user is an API token. */
  private readonly login: { readonly Authorization?: string };
  private readonly silenceLimitMs: number;
  private known: Promise<Dialect> | undefined;
  /** After one timeout, later queries fail at once. */
  private timeout: Error | undefined;
  private queriesLeft = Infinity;
  /** Until `limitTime`, a search for tags covers enough time for data that is written rarely. */
  private during = 'time > now() - 31d';

  /**
   * `detour` is where to connect instead, such as the entrance of a tunnel.
   * @throws if the address is not valid. The error doesn't quote it, because it may contain a password.
   */
  constructor(address: string, tls: () => AgentOptions, silenceLimitMs = 120_000, detour: Detour = null) {
    this.silenceLimitMs = silenceLimitMs;
    const url = URL.canParse(address) ? new URL(address) : null;
    if (url === null || !/^https?:$/.test(url.protocol))
      throw new Error("InfluxDB's address must be a URL such as http://localhost:8086");
    url.pathname = `${url.pathname.replace(/\/$/, '')}/query`;
    url.searchParams.set('chunked', 'true');
    this.url = url;
    this.detour = detour;
    this.pingUrl = new URL('ping', url);
    const isToken = url.username === '' && url.password !== '';
    this.login = isToken ? { Authorization: `Token ${decodeURIComponent(url.password)}` } : {};
    this.agent =
      url.protocol === 'https:'
        ? new HttpsAgent({ keepAlive: true, ...detour, ...tls() })
        : new Agent({ keepAlive: true, ...detour });
  }

  close(): void {
    this.agent.destroy();
  }

  /** From now on, only this many statements are sent. Any further one fails. */
  limitQueries(count: number): void {
    this.queriesLeft = count;
  }

  /** From now on, a search for tags reads only points that meet this condition on the time. */
  limitTime(during: string): void {
    this.during = during;
  }

  get remainingQueries(): number {
    return this.queriesLeft;
  }

  /** Whether a query has failed because of `limitQueries`. */
  get isOverLimit(): boolean {
    return this.queriesLeft < 0;
  }

  async mayBeVersion3(): Promise<boolean> {
    const dialect = await this.dialect();
    return dialect === 3 || dialect === 'unnamed';
  }

  private dialect(): Promise<Dialect> {
    return (this.known ??= this.askForDialect());
  }

  private async askForDialect(): Promise<Dialect> {
    const ping = await this.send(this.pingUrl, null, false);
    const told = parseObject((await this.bodyOf(ping)).toString());
    const version = textOf(ping.headers['x-influxdb-version'] ?? told?.['version']);
    if (isInfluxdb3(version)) return 3;
    if (/^v?[12]\./.test(version)) return oneOrTwo(version);
    if (ping.statusCode !== 401 && ping.statusCode !== 403) return 'unnamed';
    // Version 3 has a permission for `/ping`, which a token for one database lacks. Only 1 and 2 name themselves in
    // the answer to a query.
    const answer = await this.send(this.url, 'q=SHOW+DATABASES', false);
    await this.bodyOf(answer);
    const named = answer.headers['x-influxdb-version'];
    return named === undefined ? 3 : oneOrTwo(textOf(named));
  }

  /** Describes the measurements with these names. An empty name stands for all of them. */
  async measurements(place: Dbrp, names: readonly string[]): Promise<readonly StoredMeasurement[]> {
    const dialect = await this.dialect();
    if (dialect !== 'unnamed') return this.describe(dialect, place, names);

    return this.describe(2, place, names).catch((error: unknown) => {
      if (error instanceof LoginRefused) throw error;
      return this.describe(3, place, names);
    });
  }

  /** The first measurements of a database. They come from its index, so no point is read. */
  async measurementNames({ db }: Dbrp): Promise<readonly string[]> {
    const series = await this.series(`SHOW MEASUREMENTS ON ${quoteName(db)} LIMIT 1000`, db);
    return series.flatMap(({ values }) => values.map(([name]) => textOf(name)));
  }

  /** Empty if the login may not list them, as with a token that may only read InfluxDB 3. */
  async databaseNames({ db }: Dbrp): Promise<readonly string[]> {
    const series = await this.series('SHOW DATABASES', db).catch((error: unknown) => {
      if (error instanceof LoginRefused) return [];
      throw error;
    });
    return series.flatMap(({ values }) => values.map(([name]) => textOf(name)));
  }

  private async describe(
    version: InfluxVersion,
    place: Dbrp,
    names: readonly string[],
  ): Promise<readonly StoredMeasurement[]> {
    const { db, rp } = place;
    const sources = names.includes('') ? ['/./'] : [...new Set(names)].map(quoteName);
    const fieldSeries = await this.series(fieldKeysStatement(version, place, sources), db);

    const tagSeries = [];
    for (const statement of tagKeysStatements(version, place, sources, fieldSeries, this.during))
      tagSeries.push(...(await this.series(statement, db)));
    const tags = tagKeysIn(version, tagSeries, fieldSeries);

    // A long answer comes in chunks, each of which repeats the name.
    return Array.from(
      grouped(fieldSeries, ({ name }) => name),
      ([name, chunks]) => {
        const rows = chunks.flatMap(({ values }) => values);
        const fields = new Map(rows.map(([field, type]) => [textOf(field), fieldTypes[textOf(type)] ?? 'float']));
        return { db, rp, name, fields, tags: tags.get(name) ?? [] };
      },
    );
  }

  private async series(statement: string, db: string) {
    const { body } = await this.query(statement, db, false);
    return Array.from(seriesIn(body.toString()), (series) => ({
      name: textOf(series['name']),
      tags: tagsOf(series['tags']),
      columns: listOf(series['columns']).map(textOf),
      values: listOf(series['values']).map(listOf),
    }));
  }

  async query(statement: string, db: string, mayPack: boolean, mostBytes = answerLimitBytes): Promise<RawAnswer> {
    this.queriesLeft -= statementsIn(statement).length;
    if (this.isOverLimit) throw new Error('it needs too many queries');

    const isVersion3 = (await this.dialect()) === 3;
    // Every statement names its database. Up to 3.6, InfluxDB 3 refuses a `db` that differs from `DB/RP`.
    const form = new URLSearchParams(isVersion3 ? { q: statement } : { db, q: statement });
    const response = await this.send(this.url, form.toString(), mayPack && !(await this.mayBeVersion3()));
    const body = await this.bodyOf(response, Math.min(mostBytes, answerLimitBytes));
    const isPacked = response.headers['content-type']?.startsWith(packed) === true;
    const sent = { url: this.url.href, headers: Object.entries(this.login) };
    if (response.statusCode === 200) {
      // A proxy may answer with a page of its own, which an error then quotes. Data is not copied.
      const isData = isPacked || startsWithResults(body.toString('utf8', 0, 100));
      if (body.length > 0 || isVersion3 || mayBeEmpty(response.headers))
        return { isPacked, body: isData ? body : Buffer.from(hideSent(body.toString(), sent)) };
      throw new Error(`InfluxDB at ${this.url.host} gave an empty answer`);
    }
    const stated = hideSent(body.toString(), sent)
      .replace(/[^ -~]+/g, ' ')
      .replace(/^\W*error\W*|(?<!["}\s])["}\s]+$/g, '')
      .slice(0, 300);
    const refusal = `InfluxDB at ${this.url.host} answered with status ${response.statusCode}: ${stated}`;
    if (response.statusCode === 400) throw new QueryRejected(refusal);
    throw response.statusCode === 401 || response.statusCode === 403 ? new LoginRefused(refusal) : new Error(refusal);
  }

  /** Without a form, it sends a GET request. */
  private send(url: URL, form: string | null, mayPack: boolean): Promise<IncomingMessage> {
    if (this.timeout !== undefined) return Promise.reject(this.unreachable(this.timeout));
    const limitMs = Math.min(this.silenceLimitMs, form === null ? pingLimitMs : Infinity);
    const headers = {
      ...this.login,
      Accept: mayPack ? packed : 'application/json',
      'Content-Type': 'application/x-www-form-urlencoded',
    };
    return new Promise((resolve, reject) => {
      const sent = request(
        url,
        { method: form === null ? 'GET' : 'POST', agent: this.agent, headers, timeout: limitMs },
        resolve,
      );
      sent.on('timeout', () => sent.destroy((this.timeout = new Error(`no answer for ${limitMs / 1_000} s`))));
      sent.on('error', (error) => reject(this.unreachable(error)));
      sent.end(form ?? undefined);
    });
  }

  private bodyOf(response: IncomingMessage, mostBytes = answerLimitBytes): Promise<Buffer> {
    return new Promise((resolve, reject) => {
      const chunks: Buffer[] = [];
      let length = 0;
      response.on('data', (chunk: Buffer) => {
        chunks.push(chunk);
        length += chunk.length;
        if (length <= mostBytes) return;
        reject(new AnswerTooLarge(`one answer from InfluxDB has more than ${Math.max(1, mostBytes >> 20)} MiB`));
        response.destroy();
      });
      response.on('error', (error) => reject(this.unreachable(error)));
      response.on('end', () => resolve(Buffer.concat(chunks, length)));
    });
  }

  private unreachable(error: Error): Error {
    const cause = error instanceof AggregateError ? error.errors.map(errorText).join('; ') : error.message;
    return new Unreachable(`cannot read from InfluxDB at ${this.url.host}: ${namingProxy(cause, this.detour)}`);
  }
}

function oneOrTwo(version: string): 1 | 2 {
  return /^v?1\./.test(version) ? 1 : 2;
}
