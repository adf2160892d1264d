/** Plays one cell of the table: a rule fires, a client changes it and is interrupted, and then repeats the change. */
import { changeLog } from '../../electron/connections/change-log.ts';
import { loadCompiler, loadRouting } from '../../electron/watch/outlines.ts';
import type { Transport } from '../../member/api/client.ts';
import { createSilence, listFiring } from '../../member/api/routes/alerts.ts';
import { clearEvent } from '../../member/api/routes/topics.ts';
import { err, ok } from '../../member/base/errors/result.ts';
import { clients, type ClientName, type Order } from './clients.ts';
import { usualDraws, type Draws } from './draws.ts';
import { judgeOvertaken, judgePages, judgeTasks, type Course } from './judge.ts';
import { lastTopic, overtaking, versionsOf, type ChangeName, type Version, type Wiring } from './rules.ts';
import { Site } from './site.ts';

export const interruptions = ['kill the client', 'lose the response', 'begin an outage', 'kill the member'] as const;

export interface Cell extends Draws {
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
  await Promise.all([loadCompiler(), loadRouting()]);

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
function openSite({ route, isShared, hasGlobal }: Wiring): Promise<Site> {
  const hasOwnHandlers = route === 'script' || hasGlobal;
  return Site.open({ count: hasOwnHandlers && !isShared ? 1 : 3, sharesTasks: isShared, hasGlobal });
}

const newUser = (): Order['user'] => ({
  kept: [],
  hasStopped: false,
  hasGoneOn: false,
  hasGivenUp: false,
  isOvertaken: false,
});

/** No file can have this name, and Node says so without any IO, which would disturb the simulated time. */
const unwritableFile = '\0';

class Play {
  readonly #cell: Cell;
  readonly #site: Site;
  readonly #course: Course;
  #requestCount = 0;
  #jobCount = 0;

  constructor(cell: Cell, site: Site) {
    const versions = versionsOf(cell.change, cell.wiring);
    this.#cell = cell;
    this.#site = site;
    this.#course = {
      cell,
      site,
      versions,
      from: versions.at(-2),
      to: versions.at(-1),
      user: newUser(),
      said: [],
      excused: [],
      clearedAtMs: null,
    };
  }

  async run(): Promise<Played> {
    const { change, client, wiring, overtaken } = this.#cell;
    const site = this.#site;
    const { user } = this.#course;
    await this.#prepare();
    if (overtaken === 'before the repeat' && change === 'undo') await site.finish(this.#overtake());

    const startMs = site.now();
    site.pager = wiring.pager;
    await this.#attempt(this.#cell.interruption);
    const requestCount = this.#requestCount;

    await site.pass(3_000);
    site.pager = 'accepts';
    if (wiring.pager === 'refuses') this.#course.excused.push({ why: 'refused', fromMs: startMs, untilMs: site.now() });
    await site.pass(settleMs);
    const violations = user.isOvertaken ? [] : [...judgeTasks(this.#course, false)];
    if (overtaken === 'before the repeat') await site.finish(this.#overtake());

    // These clients send the same script again. That is a reload, which empties the windows (rule D32).
    const isReload = clients[this.#cell.client].knows === 'nothing' && wiring.hasWindow;
    if (isReload) this.#course.excused.push({ why: 'gap', fromMs: site.now(), untilMs: Infinity });

    // Only the app keeps a change for later. Any other client that is run again means the rule that is there by then.
    const repeats = change !== 'rollback' && (client === 'intent' || !user.isOvertaken);
    if (repeats) await this.#attempt(undefined);
    await site.pass(settleMs + (wiring.pager === 'is down' ? 30_000 : 0));

    site.fail('relapsing');
    await site.pass(settleMs);
    if (user.isOvertaken) return { violations: [...violations, ...judgeOvertaken(this.#course)], requestCount };

    violations.push(...judgeTasks(this.#course, !user.hasStopped));
    await this.#clearLastingFault();
    for (const { host } of site.faults) site.recover(host);
    await site.pass(settleMs);
    await this.#clearKeptAlerts();

    return { violations: [...violations, ...judgePages(this.#course)], requestCount };
  }

  /** Deploys the first version, lets it fire, and makes all changes but the last. */
  async #prepare(): Promise<void> {
    const { client, wiring } = this.#cell;
    const site = this.#site;
    const [first, ...later] = this.#course.versions;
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
    if (later.length > 1) site.fail('relapsing');
    if (wiring.hasTwin) site.fail('shared');
    await site.pass(6_000);

    if (later.length < 2) return;
    await site.finish(clients[client].run(this.#order(first, later[0], this.#course.said)));
    await site.pass(6_000);

    // The last version first hears of this host when it fails again, so a level that it has inherited would hide that.
    site.recover('relapsing');
    await site.pass(6_000);
    site.mute('relapsing');
  }

  async #overtake(): Promise<void> {
    const { user } = this.#course;
    if (user.isOvertaken) return;

    user.isOvertaken = true;
    await clients.apply.run(this.#order(overtaking, overtaking, []));
  }

  /** The order for the change under test. */
  #drawnOrder(transportOf: (name: string) => Transport): Order {
    const { answers, isDiskFull, overtaken } = this.#cell;
    const { from, to, said, user } = this.#course;
    const order = this.#order(from, to, said, transportOf);

    const onUnrecorded = (): void => void said.push('A request was not recorded.');
    const members = order.members.map(({ name, transport }) => {
      const audit = isDiskFull ? changeLog(unwritableFile, {}, { member: name, onUnrecorded }) : undefined;
      return { name, transport, api: this.#site.client(name, transport, audit) };
    });

    const whileAsked = overtaken === 'while asked' ? () => this.#overtake() : order.whileAsked;
    return { ...order, members, answers, isDiskFull, user, whileAsked };
  }

  #order(from: Version, to: Version, said: string[], transportOf?: (name: string) => Transport): Order {
    const site = this.#site;
    const members = site.names.map((name) => {
      const transport = transportOf?.(name) ?? ((request) => site.exchange(name, request));
      return { name, transport, api: site.client(name, transport) };
    });

    const rollsBack = this.#cell.change === 'rollback' && from !== to;
    return {
      site,
      wiring: this.#cell.wiring,
      from,
      to,
      rollsBack,
      members,
      said,
      ...usualDraws,
      user: newUser(),
      whileAsked: async () => undefined,
    };
  }

  /** Runs the client until it ends or is killed. A new host fails before and after each of its writes. */
  async #attempt(interruption: Cell['interruption']): Promise<void> {
    const site = this.#site;
    const { excused } = this.#course;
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

        // Versions change nothing that runs. With a new host at each of their requests too, a rename would look like a flood.
        if (isCounted && !request.path.includes('/task-versions')) this.#failNewHost();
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
    await site.finish(Promise.race([client.run(this.#drawnOrder(transportOf)), killed]));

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

  async #clearKeptAlerts(): Promise<void> {
    const site = this.#site;
    const { kept } = this.#course.user;
    if (kept.length === 0) return;

    for (const { topic, id } of kept) await site.finish(site.client(site.names[0]).send(clearEvent(topic, id)));
    await site.pass(settleMs);
  }

  async #clearLastingFault(): Promise<void> {
    const site = this.#site;
    const api = site.client(site.names[0]);
    const firing = await site.finish(api.send(listFiring));
    if (!firing.ok) throw new Error(firing.error.message);

    const { id, idPrefix, topic } = this.#course.to;
    const isOfRule = (listed: string): boolean => listed === topic || listed.includes(`:${id}`);
    const alerts = firing.value.alerts.filter((one) => one.id === `${idPrefix}:steady` && isOfRule(one.topic));

    this.#course.clearedAtMs = site.now();
    for (const alert of alerts) await site.finish(api.send(clearEvent(alert.topic, alert.id)));
    await site.pass(settleMs);
  }
}
