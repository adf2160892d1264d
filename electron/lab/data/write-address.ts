/** Stands in for InfluxDB 1, 2 and 3, so that the user's own application can write to all members at one address. */
import { gunzipSync } from 'node:zlib';
import { errorText } from '../../../member/base/error-text.ts';
import { ownOf } from '../../../member/base/own-members.ts';
import { err, type Result } from '../../../member/base/result.ts';
import type { RecentWrite } from '../../contract/requests.ts';
import type { HttpAnswer } from '../../watch/http-call.ts';
import { timedLines, timeUnits } from './timed-lines.ts';

type Sent = Result<Pick<HttpAnswer, 'status' | 'body'>, string>;

interface WriteAddressOptions {
  /** The members that are running or frozen. */
  readonly members: () => readonly string[];
  readonly send: (member: string, write: RecentWrite) => Promise<Sent>;
  readonly onTaken: (write: RecentWrite) => void;
}

export interface WriteReply {
  readonly status: number;
  /** Clients of versions 1 and 3 read `error`, and those of version 2 `message`. */
  readonly json?: object;
}

const routes = {
  '/write': { database: 'db', precision: 'ns' },
  '/api/v2/write': { database: 'bucket', precision: 'ns' },
  '/api/v3/write_lp': { database: 'db', precision: 'auto' },
};
const mostBytes = 25_000_000;
/** What a frozen member may be owed. It loses what comes beyond that, as it would with InfluxDB. */
const mostWaiting = 2 * mostBytes;

export const isInfluxPath = (path: string): boolean => Object.hasOwn(routes, path) || /^\/(ping|query)$/.test(path);

const refused = (status: number, error: string): WriteReply => ({ status, json: { error, message: error } });

export class WriteAddress {
  private readonly options: WriteAddressOptions;
  private readonly queues = new Map<string, { last: Promise<unknown>; waiting: number }>();

  constructor(options: WriteAddressOptions) {
    this.options = options;
  }

  async answer({ pathname, searchParams: query }: URL, sent: Buffer, encoding?: string): Promise<WriteReply> {
    const route = ownOf(routes, pathname);
    if (pathname === '/ping') return { status: 204 };
    if (route === undefined) return queryReply(query.get('q') ?? new URLSearchParams(sent.toString()).get('q') ?? '');
    const named = query.get(route.database) ?? '';
    const [db = '', ...policy] = pathname === '/write' ? [named, query.get('rp') ?? ''] : named.split('/');
    const unit = timeUnits.get(query.get('precision') || route.precision);
    if (db === '') return refused(400, `the parameter ${route.database} is required, as in ${route.database}=app`);
    if (unit === undefined) return refused(400, 'precision must be ns, us, ms or s');
    let body: Buffer;
    try {
      body = encoding === 'gzip' ? gunzipSync(sent, { maxOutputLength: mostBytes }) : sent;
    } catch (error) {
      return refused(400, `the body can't be decompressed: ${errorText(error)}`);
    }
    return this.write(
      db,
      policy.join('/') || 'autogen',
      timedLines(body.toString(), unit, BigInt(Date.now()) * 1_000_000n),
    );
  }

  /** Answers as soon as one member has decided, so that a frozen one does not hold the application up. */
  private async write(db: string, rp: string, lines: readonly string[]): Promise<WriteReply> {
    const write = { db, rp, lines: `${lines.join('\n')}\n` };
    const decided = await new Promise<Sent>((resolve) => {
      const all = this.options.members().map(async (member) => {
        const sent = await this.inOrder(member, write);
        if (sent.ok && sent.value.status < 500) resolve(sent);
      });
      void Promise.all(all).then(() => resolve(err('no member of the lab is taking points')));
    });
    if (!decided.ok) return refused(503, decided.error);
    if (decided.value.status !== 204) return refused(decided.value.status, decided.value.body.trim());
    this.options.onTaken(write);
    return { status: 204 };
  }

  private async inOrder(member: string, write: RecentWrite): Promise<Sent> {
    const queue = this.queues.get(member) ?? { last: Promise.resolve(), waiting: 0 };
    this.queues.set(member, queue);
    if (queue.waiting > mostWaiting) return err(`${member} is too far behind`);
    queue.waiting += write.lines.length;
    const sent = queue.last.then(() => this.options.send(member, write));
    queue.last = sent;
    return sent.finally(() => (queue.waiting -= write.lines.length));
  }
}

/** Telegraf and many applications create their database first. */
function queryReply(statement: string): WriteReply {
  if (/^\s*create database /i.test(statement)) return { status: 200, json: { results: [{ statement_id: 0 }] } };
  return refused(400, 'this address of the lab stores nothing, so it answers no queries');
}
