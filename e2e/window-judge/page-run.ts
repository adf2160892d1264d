/** Runs all shapes on a simulated member, and keeps what its receiver, its record and its InfluxDB have at the end. */
import type { HandlerSpec } from '../../member/alerts/model/event.ts';
import { startOf } from '../../member/alerts/history/position.ts';
import { PointStore } from '../../electron/authoring/influxql-select/point-store.ts';
import { select } from '../../electron/authoring/influxql-select/select.ts';
import { present } from '../../member/base/errors/assert.ts';
import { randomBelow, seededRandom } from '../../member/base/cores/random.ts';
import { LineProtocolParser } from '../../member/influx/line-protocol/parse.ts';
import { queryResultJson } from '../../member/influx/result-json.ts';
import type { Delivery } from '../../member/sim/sim-receiver.ts';
import { SimTasks } from '../../member/sim/sim-tasks.ts';
import { SimWorld } from '../../member/sim/sim-world.ts';
import { hosts, linesOf, shapes, type Shape } from './page-shapes.ts';

export const place = { db: 'telegraf', rp: 'autogen' };
const stepSeconds = 5;
const pastSeconds = 720;
/** Long enough for every shape but `long_hold` to reach its level and to stay there. */
const faultSeconds = 150;

/** Times are in seconds from the start of the run. */
export interface Draw {
  /** How late the points of the host `slow` are. */
  readonly lateSeconds: number;
  readonly faultAt: number;
  /** When all tasks are saved again, and when the member restarts. */
  readonly editAt: number | null;
  readonly restartAt: number | null;
  /** Whether the record has only what an original reports. */
  readonly isOriginal: boolean;
}

function drawOf(seed: number): Draw {
  const random = seededRandom(seed);
  const below = (limit: number): number => randomBelow(random, limit);

  // An early start leaves the long hold enough time.
  const faultAt = 30 + below(20) + (below(3) === 0 ? 240 : 0);
  const sometime = (): number | null => (below(3) === 0 ? faultAt + below(faultSeconds - 45) : null);
  const lateSeconds = below(2) === 0 ? 0 : 30 + 5 * below(6);
  return { lateSeconds, faultAt, editAt: sometime(), restartAt: sometime(), isOriginal: below(3) === 0 };
}

export const scriptOf = ({ name, script }: Shape): string => script.replaceAll('TOPIC', name);

export class PageRun {
  readonly draw: Draw;
  readonly deliveries: Delivery[] = [];
  /** All that InfluxDB has got. */
  readonly lines: string[] = [];
  /** When the tasks or the member last started. */
  startedMs = 0;
  readonly #world: SimWorld;
  readonly #store = new PointStore();
  #tasks: SimTasks | undefined;

  constructor(seed: number) {
    this.draw = drawOf(seed);
    this.#world = new SimWorld(
      seed,
      { redundancy: 0, delayPerMemberMs: 1_000, fullSyncIntervalMs: 60_000 },
      {
        onObservation: () => undefined,
        onDelivery: (delivery) => this.deliveries.push(delivery),
        onFatal: (_member, reason) => {
          throw new Error(reason);
        },
      },
    );
    this.#world.create('kapacitor-1');
  }

  get nowMs(): number {
    return Math.floor(this.#world.at(0).process.wallMs());
  }

  /** The wall time of a delivery. */
  wallMsOf({ atMs }: Delivery): number {
    return this.nowMs - (this.#world.nowMs - atMs);
  }

  get #member() {
    return present(this.#world.at(0).member, 'a running member');
  }

  async play(): Promise<void> {
    const { faultAt, editAt, restartAt } = this.draw;
    await this.#addHandlers();
    // The tasks start at any second of a window.
    await this.#world.run(1_000 * (faultAt % 20) + 1_500 - (this.nowMs % 1_000));

    const first = Math.floor(this.nowMs / 1_000);
    for (let second = first - pastSeconds; second < first; second++) this.#write(second, first + faultAt);
    await this.#startTasks();

    for (let at = 0; at <= faultAt + faultSeconds; at++) {
      await this.#world.run(Math.max(0, 1_000 * (first + at) + 600 - this.nowMs));
      this.#write(first + at, first + faultAt);
      if (at === editAt) this.#loadScripts();
      if (at === restartAt) await this.#restart();
    }
    await this.#world.run(300);
  }

  firing() {
    return this.#member.topics.firing();
  }

  async history(task: string) {
    const match = { topic: '', id: '', task, tags: {} };
    const search = {
      kind: 'history',
      match,
      outcome: null,
      fromMs: 0,
      before: startOf(Number.MAX_SAFE_INTEGER),
    } as const;
    const page = await this.#await(this.#member.history.page(search, () => false));
    return present(page, 'a page of the history').entries;
  }

  async #await<T>(promise: Promise<T>): Promise<T> {
    const results: T[] = [];
    this.#world.track(promise, (result) => results.push(result));
    for (let step = 0; step < 20_000 && results.length === 0; step++) await this.#world.run(1);
    if (results.length === 0) throw new Error('the member has not answered');
    return promise;
  }

  async #addHandlers(): Promise<void> {
    await this.#await(this.#member.settled);

    const topics = shapes.flatMap((shape) =>
      Array.from(scriptOf(shape).matchAll(/\.topic\('([^']+)'\)/g), ([, name = '']) => name),
    );
    for (const topic of new Set(topics)) {
      // The shapes share their IDs, so at one receiver an OK would wait for the other shapes (rule D54).
      const options = { url: `http://inbox/${topic}` };
      const spec: HandlerSpec = { topic, id: 'pager', kind: 'post', options, match: '' };
      const created = await this.#await(this.#member.handlers.create(spec));
      if (!created.ok) throw new Error(`the handler of ${topic} was refused`);
    }
  }

  async #restart(): Promise<void> {
    const target = this.#world.at(0);
    this.#world.stop(target, () => undefined);
    await this.#world.run(30_000, () => target.member === undefined);
    this.#world.start(target);
    await this.#startTasks();
  }

  async #startTasks(): Promise<void> {
    await this.#await(this.#member.settled);
    this.#tasks = new SimTasks(
      this.#world.at(0),
      (statement) => this.#answer(statement),
      () => undefined,
      false,
    );
    this.#loadScripts();
  }

  #loadScripts(): void {
    for (const shape of shapes) this.#tasks?.start(shape.name, scriptOf(shape), place);
    this.startedMs = this.nowMs;
  }

  #answer(statement: string): string {
    const selected = select(statement, this.#store, { nowNs: BigInt(this.nowMs) * 1_000_000n });
    if (!selected.ok) throw new Error(selected.error);
    return `{"results":[${queryResultJson({ series: selected.value })}]}`;
  }

  /** Writes the points that arrive in this second to InfluxDB and to the member. */
  #write(second: number, faultSecond: number): void {
    if (second % stepSeconds !== 0) return;

    const lines = hosts.flatMap((host) => {
      const at = second - (host === 'slow' ? this.draw.lateSeconds : 0);
      return linesOf(host, at, at - faultSecond).map((line) => `${line} ${at}`);
    });
    this.lines.push(...lines.map((line) => `${line}000000000`));
    this.#tasks?.write(lines.join('\n'), place);

    const nowNs = BigInt(second) * 1_000_000_000n;
    const request = { database: place.db, retentionPolicy: place.rp, precision: 's', nowNs } as const;
    const body = new LineProtocolParser().parse(new TextEncoder().encode(lines.join('\n')), request);
    if (!body.ok) throw new Error(body.error);
    this.#store.add(body.value, nowNs);
  }
}
