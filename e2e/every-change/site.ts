/** Simulated members with their hosts and their pagers. It records the truth: which host has failed when, and what arrived. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { AlertEvent } from '../../member/alerts/model/event.ts';
import type { HandlerPort } from '../../member/alerts/model/handler-port.ts';
import { ApiClient, type Audit, type RawResponse, type Transport } from '../../member/api/client.ts';
import type { ApiRequest } from '../../member/api/routes/route.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import { SimProcess } from '../../member/daemon/compose/virtual/sim-process.ts';
import { SimWorld, type SimMember } from '../../member/sim/sim-world.ts';
import { globalUrl } from './rules.ts';
import { ServedMember } from './served-member.ts';

export interface Fault {
  readonly host: string;
  readonly fromMs: number;
  untilMs: number;
}

export interface Page {
  readonly atMs: number;
  readonly url: string;
  readonly event: AlertEvent;
}

export interface SiteOptions {
  readonly count: number;
  readonly sharesTasks: boolean;
  readonly hasGlobal: boolean;
}

/** The time that a request takes each way. */
const latencyMs = 2;

export class Site {
  readonly world: SimWorld;
  readonly faults: Fault[] = [];
  /** What the pagers have accepted. */
  readonly pages: Page[] = [];
  pager: 'accepts' | 'refuses' | 'is down' = 'accepts';
  /** The pagers that differ from the others, by URL. */
  readonly pagerAt = new Map<string, Site['pager']>();
  readonly #served = new Map<string, ServedMember>();
  readonly #options: SiteOptions;
  /** The hosts that send no points. */
  readonly #silent = new Set<string>();
  /** Only its clock is used. */
  readonly #outside: SimProcess;

  private constructor(options: SiteOptions) {
    const { count } = options;
    const settings = { redundancy: count, delayPerMemberMs: 1_000, fullSyncIntervalMs: 20_000 };
    this.world = new SimWorld(1, settings, {
      onDelivery: () => undefined,
      onObservation: () => undefined,
      onFatal({ name }, reason) {
        throw new Error(`${name}: ${reason}`);
      },
    });
    this.world.receiver.port = (_member, process) => this.#pagerPort(process);
    this.#options = options;
    this.#outside = new SimProcess(this.world.scheduler, { rate: 1, wallOffsetMs: 0 });

    for (let number = 1; number <= count; number++) this.world.create(`kapacitor-${number}`);
  }

  static async open(options: SiteOptions): Promise<Site> {
    const site = new Site(options);
    const [first, ...others] = site.world.members.values();
    for (const { host } of others) await site.finish(first.member.addMember(`${host}:9091`));

    await site.pass(1_000);
    await site.finish(Promise.all([first, ...others].map((target) => site.#serve(target))));
    site.#writeEachSecond();
    return site;
  }

  get names(): readonly string[] {
    return [...this.world.members.keys()];
  }

  /** The members that run their tasks, and respond. */
  get served(): ReadonlyMap<string, ServedMember> {
    return this.#served;
  }

  readonly now = (): number => Math.floor(this.#outside.wallMs());
  readonly wait = (ms: number): Promise<void> => new Promise((resolve) => this.world.scheduler.after(ms, resolve));

  /** Runs the simulation until the work is done. */
  async finish<T>(work: Promise<T>): Promise<T> {
    let isDone = false;
    const done = work.finally(() => (isDone = true));
    done.catch(() => undefined);

    const limitMs = this.world.nowMs + 300_000;
    for (;;) {
      await nextTurn();
      if (isDone) return done;
      if (!this.world.scheduler.step(limitMs)) throw new Error('the work has not ended within five minutes');
    }
  }

  pass(ms: number): Promise<void> {
    return this.finish(this.wait(ms));
  }

  /** The host fails from now on, and says so at once. */
  fail(host: string, forMs = Infinity): void {
    this.#silent.delete(host);
    this.faults.push({ host, fromMs: this.now(), untilMs: this.now() + forMs });
    this.#write([host]);
  }

  recover(host: string): void {
    for (const fault of this.faults) if (fault.host === host) fault.untilMs = Math.min(fault.untilMs, this.now());
  }

  /** The host sends nothing until it fails again. */
  mute(host: string): void {
    this.#silent.add(host);
  }

  isFailing(host: string, atMs = this.now()): boolean {
    return this.faults.some((fault) => fault.host === host && fault.fromMs <= atMs && atMs < fault.untilMs);
  }

  /** Kills a member, and starts it again after a while. */
  crash(name: string, downMs: number): void {
    const target = this.world.members.get(name);
    this.#served.get(name)?.noteCrash();
    this.#served.delete(name);
    this.world.crash(target);

    this.world.scheduler.after(downMs, () => void this.world.start(target).settled.then(() => this.#serve(target)));
  }

  /** Sends a request to a member. It fails if that is down, or goes down before it has answered. */
  async exchange(name: string, { method, path, json }: ApiRequest): Promise<Result<RawResponse, string>> {
    await this.wait(latencyMs);
    const served = this.#served.get(name);
    if (served === undefined) return err(`${name}: connect ECONNREFUSED`);

    const response = await Promise.race([served.answer(method, path, json), served.crashed]);
    await this.wait(latencyMs);
    return response === null ? err(`${name}: socket hang up`) : ok(response);
  }

  client(name: string, transport: Transport = (request) => this.exchange(name, request), audit?: Audit): ApiClient {
    return new ApiClient(`http://${name}:9092`, transport, { audit });
  }

  async #serve(target: SimMember): Promise<void> {
    const served = new ServedMember(target, this.#options);
    await served.start();
    this.#served.set(target.name, served);
  }

  #writeEachSecond(): void {
    const hosts = new Set(this.faults.map(({ host }) => host));
    this.#write([...hosts].filter((host) => !this.#silent.has(host)));
    this.world.scheduler.after(1_000, () => this.#writeEachSecond());
  }

  #write(hosts: readonly string[]): void {
    const lines = hosts.map((host) => `job,host=${host} v=${this.isFailing(host) ? 100 : 0} ${this.now()}`);
    if (lines.length === 0) return;

    for (const served of this.#served.values()) served.write(lines.join('\n'));
  }

  #pagerPort(process: SimProcess): HandlerPort {
    const failures = {
      accepts: null,
      refuses: { kind: 'refused', message: 'status 400' },
      'is down': { kind: 'unavailable', message: 'connection refused' },
    } as const;

    return {
      attempt: ({ kind, options }, event, done) =>
        process.later(10, () => {
          const url = kind === 'post' ? options?.['url'] : globalUrl;
          if (typeof url !== 'string') throw new Error('a handler of the site has no URL');

          const failure = failures[this.pagerAt.get(url) ?? this.pager];
          if (failure === null) this.pages.push({ atMs: this.now(), url, event });
          done({ failure, durationMs: 10 });
        }),
    };
  }
}
