/** Plays one cell of the table: a rule fires, a client changes it and is interrupted, and then repeats the change. */
import { loadCompiler } from '../../electron/watch/outlines.ts';
import type { Transport } from '../../member/api/client.ts';
import { createSilence, listFiring } from '../../member/api/routes/alerts.ts';
import { clearEvent } from '../../member/api/routes/topics.ts';
import { err, ok } from '../../member/base/result.ts';
import { clients, type ClientName, type Order } from './clients.ts';
import { judgePages, judgeTasks, type Course } from './judge.ts';
import { changes, lastTopic, type ChangeName, type Version, type Wiring } from './rules.ts';
import { Site } from './site.ts';

export const interruptions = ['kill the client', 'lose the response', 'begin an outage', 'kill the member'] as const;

export interface Cell {
  readonly change: ChangeName;
  readonly client: ClientName;
  readonly wiring: Wiring;
  /** `at` counts the writes, and the first read after each. */
  readonly interruption?: { readonly kind: (typeof interruptions)[number]; readonly at: number };
}

export interface Played {
  readonly violations: readonly string[];
  /** At how many requests the first attempt could have been interrupted. */
  readonly requestCount: number;
}

const outageMs = 8_000;
const silenceMs = 25_000;
/** Long enough for an outage to end, a member to return, and a group to send. */
const settleMs = 12_000;

export async function play(cell: Cell): Promise<Played> {
  await loadCompiler();

  // Long work gives way after 10 ms of real time. That would make the order of events depend on the machine.
  const now = performance.now.bind(performance);
  performance.now = () => 0;
  try {
    return await new Play(cell, await openSite(cell.wiring)).run();
  } finally {
    performance.now = now;
  }
}

/** Each member would send the alerts of a script that it doesn't share, so such a rule gets one member. */
function openSite({ route, isShared }: Wiring): Promise<Site> {
  return Site.open({ count: route === 'script' && !isShared ? 1 : 3, sharesTasks: isShared });
}

class Play {
  readonly #cell: Cell;
  readonly #site: Site;
  readonly #course: Course;
  #requestCount = 0;
  #jobCount = 0;

  constructor(cell: Cell, site: Site) {
    const versions = changes[cell.change];
    this.#cell = cell;
    this.#site = site;
    this.#course = { cell, site, from: versions.at(-2), to: versions.at(-1), said: [], excused: [], clearedAtMs: null };
  }

  async run(): Promise<Played> {
    const { change, wiring } = this.#cell;
    const site = this.#site;
    await this.#prepare();

    const startMs = site.now();
    site.pager = wiring.pager;
    await this.#attempt(this.#cell.interruption);
    const requestCount = this.#requestCount;

    await site.pass(3_000);
    site.pager = 'accepts';
    if (wiring.pager === 'refuses') this.#course.excused.push({ why: 'refused', fromMs: startMs, untilMs: site.now() });
    await site.pass(settleMs);
    const violations = [...judgeTasks(this.#course, false)];

    // These clients send the same script again. That is a reload, which empties the windows (rule D32).
    const isReload = clients[this.#cell.client].knows === 'nothing' && wiring.hasWindow;
    if (isReload) this.#course.excused.push({ why: 'gap', fromMs: site.now(), untilMs: Infinity });

    if (change !== 'rollback') await this.#attempt(undefined);
    await site.pass(settleMs + (wiring.pager === 'is down' ? 30_000 : 0));
    violations.push(...judgeTasks(this.#course, true));

    await this.#clearLastingFault();
    for (const { host } of site.faults) site.recover(host);
    await site.pass(settleMs);

    return { violations: [...violations, ...judgePages(this.#course)], requestCount };
  }

  /** Deploys the first version, lets it fire, and makes all changes but the last. */
  async #prepare(): Promise<void> {
    const { change, client, wiring } = this.#cell;
    const site = this.#site;
    const [first, ...later] = changes[change];
    await site.finish(clients.apply.run(this.#order(first, first, [])));

    if (wiring.isSilenced) {
      const topic = wiring.route === 'publish' ? lastTopic : '';
      const silence = {
        match: { topic, tags: { host: 'steady' } },
        for: `${silenceMs}ms`,
        reason: 'test',
        author: 'ops',
      };
      const made = await site.finish(site.client(site.names[0]).send(createSilence(silence)));
      if (!made.ok) throw new Error(made.error.message);
    }

    await site.pass(1_000);
    for (const host of ['steady', 'dropped', 'recovering']) site.fail(host);
    if (wiring.hasTwin) site.fail('shared');
    await site.pass(6_000);

    if (later.length < 2) return;
    await site.finish(clients[client].run(this.#order(first, later[0], this.#course.said)));
    await site.pass(6_000);
  }

  #order(from: Version, to: Version, said: string[], transportOf?: (name: string) => Transport): Order {
    const site = this.#site;
    const members = site.names.map((name) => {
      const transport = transportOf?.(name) ?? ((request) => site.exchange(name, request));
      return { name, transport, api: site.client(name, transport) };
    });

    const rollsBack = this.#cell.change === 'rollback' && from !== to;
    return { site, wiring: this.#cell.wiring, from, to, rollsBack, members, said };
  }

  /** Runs the client until it ends or is killed. A new host fails before and after each of its writes. */
  async #attempt(interruption: Cell['interruption']): Promise<void> {
    const site = this.#site;
    const { from, to, said, excused } = this.#course;
    const startMs = site.now();
    let outageEndMs = 0;
    let followsWrite = false;
    let kill = (): void => undefined;
    let isKilled = false;
    const killed = new Promise<void>((resolve) => (kill = resolve));

    const transportOf =
      (name: string): Transport =>
      async (request) => {
        const isWrite = request.method !== 'GET';
        const isCounted = isWrite || followsWrite;
        const isHit = isCounted && this.#requestCount++ === interruption?.at;
        const kind = isHit ? interruption.kind : null;
        followsWrite = isWrite;

        if (isCounted) this.#failNewHost();
        if (isWrite) site.recover('recovering');

        isKilled ||= kind === 'kill the client';
        if (isKilled) return new Promise(() => kill());

        if (kind === 'begin an outage') outageEndMs = site.now() + outageMs;
        if (site.now() < outageEndMs) return site.wait(5).then(() => ok({ status: 502, body: 'Bad Gateway' }));

        if (kind === 'kill the member') void site.wait(5).then(() => this.#crash(name));
        const response = await site.exchange(name, request);
        return kind === 'lose the response' ? err(`${name}: socket hang up`) : response;
      };

    const client = clients[this.#cell.client];
    await site.finish(Promise.race([client.run(this.#order(from, to, said, transportOf)), killed]));

    // The first attempt may leave the rule disabled until the second one.
    if (client.hasGap) excused.push({ why: 'gap', fromMs: startMs, untilMs: site.now() + 4_000 + settleMs });
  }

  #failNewHost(): void {
    // A group waits before it sends, and an alert that ends meanwhile is never sent.
    const { route, hasWindow } = this.#cell.wiring;
    const forMs = route === 'group' ? (hasWindow ? 6_000 : 4_000) : 1;
    this.#site.fail(`job${++this.#jobCount}`, forMs);
  }

  #crash(name: string): void {
    const site = this.#site;
    site.crash(name, outageMs);
    this.#course.excused.push({ why: 'died', fromMs: site.now() - 3_000, untilMs: site.now() + outageMs + 3_000 });
  }

  async #clearLastingFault(): Promise<void> {
    const site = this.#site;
    const api = site.client(site.names[0]);
    const firing = await site.finish(api.send(listFiring));
    if (!firing.ok) throw new Error(firing.error.message);

    const { id, idPrefix, topic } = this.#course.to;
    const isOfRule = (listed: string): boolean => listed === topic || listed.includes(`:${id}`);
    const alert = firing.value.alerts.find((one) => one.id === `${idPrefix}:steady` && isOfRule(one.topic));

    this.#course.clearedAtMs = site.now();
    if (alert !== undefined) await site.finish(api.send(clearEvent(alert.topic, alert.id)));
    await site.pass(settleMs);
  }
}
