/**
 * Two racks fail and recover while three members lag, stop, crash, freeze, split or lose their disk. People silence
 * hosts, acknowledge hosts and groups, and delete a task, and other alerts inhibit hosts. This records the truth of each second.
 */
import { levels, type Level } from '../../alerts/model/publication.ts';
import { outlookText } from '../../api/group-outlook-text.ts';
import { randomBelow, seededRandom, type Random } from '../../base/cores/random.ts';
import { isolate, silenceFor } from '../silence-run.ts';
import type { Delivery } from '../sim-receiver.ts';
import { TaskCluster } from '../task-cluster.ts';

export const racks = ['r1', 'r2'] as const;
export const [waitSeconds, intervalSeconds] = [8, 40];
/** How long it takes a group to notice that an acknowledgement has expired. */
export const expirySeconds = 3;
export const groupOf = (rack: string): string => `hosts:racks:rack=${rack}`;

/** Each has one member at a time. Only after a split may both sides speak. */
const faultsIn = {
  calm: [],
  'slow-receiver': [],
  'one-fault': ['lag', 'stop', 'crash', 'freeze', 'empty-disk'],
  splits: ['split', 'crash', 'lag'],
} as const;
export type FaultLevel = keyof typeof faultsIn;
type Fault = (typeof faultsIn)[FaultLevel][number];

export interface HostTruth {
  readonly id: string;
  readonly rack: string;
  readonly level: Level;
  readonly isHeld: boolean;
  /** Its task was deleted, so its level stays. */
  readonly isStale: boolean;
  /** `maybe` while it expires, and if the level has changed while the host was inhibited. */
  readonly acknowledged: 'yes' | 'no' | 'maybe';
}

/** The group's options that differ from night to night, in seconds. Null if one is not set. */
export interface Timing {
  readonly remind: number | null;
  readonly okWait: number | null;
}

export interface Night extends Timing {
  readonly faultLevel: FaultLevel;
  /** The hosts in each second. All other times are in seconds since the first one. */
  readonly truth: readonly (readonly HostTruth[])[];
  readonly messages: readonly { readonly at: number; readonly event: Delivery['event'] }[];
  /** `until` is infinite if the acknowledgement doesn't expire. */
  readonly acknowledged: readonly { readonly at: number; readonly until: number; readonly rack: string }[];
  /** What the person who has acknowledged these hosts was told about their group. */
  readonly promises: readonly {
    readonly at: number;
    readonly rack: string;
    readonly hosts: readonly string[];
    readonly text: string;
  }[];
  /** When a member crashed or froze. It may have sent an event that it could not report (rule D25). */
  readonly losses: readonly number[];
}

interface Host {
  readonly id: string;
  readonly rack: string;
  /** The task `old` is deleted during the night. */
  readonly task: 'm' | 'old';
  rank: number;
  silencedUntil: number;
  /** In this second, the host is free for a moment: a hold has ended, and a new silence has not reached all members. */
  freeAt: number | null;
  inhibitedUntil: number;
  acknowledgement: { readonly rank: number; readonly until: number; isSure: boolean } | null;
}

const members = [0, 1, 2];
const ada = { login: '', author: 'ada' };
const [stormSeconds, calmSeconds] = [400, 130];
/** In an outage, a whole rack is down and nothing about it changes, so that reminders fall due. */
const outageSeconds = 150;

export async function playNight(seed: number, mayAcknowledgeHosts: boolean): Promise<Night> {
  const cluster = await TaskCluster.open(members.length, seed, { redundancy: 2 + (seed % 2) });
  // These draws have their own streams, so that they don't change the hosts and the faults of a seed.
  const dice = seededRandom(seed ^ 0x6e69_6768);
  const drawn = seededRandom(seed ^ 0x6163_6b73);
  const hostDice = mayAcknowledgeHosts && randomBelow(drawn, 2) === 0 ? drawn : null;
  // Acknowledging hosts is about reminders, so such a night always has them.
  const timing = { remind: pick(dice, [hostDice && 45, 45, 60]), okWait: pick(dice, [null, 0, 5]) };
  const options = {
    by: ['rack'],
    topic: 'alerts',
    wait: `${waitSeconds}s`,
    interval: `${intervalSeconds}s`,
    ...(timing.remind !== null && { remind: `${timing.remind}s` }),
    ...(timing.okWait !== null && { 'ok-wait': `${timing.okWait}s` }),
  };
  const handler = { topic: 'hosts', id: 'racks', kind: 'group', options, match: '' };
  await cluster.finish(cluster.member(0).handlers.create(handler));
  const alertOf = (name: string, topic: string): string =>
    `stream|from().measurement('${name}').groupBy('h', 'rack')|alert().info(lambda: "v" > 0).warn(lambda: "v" > 1)` +
    `.crit(lambda: "v" > 2).id('{{ index .Tags "h" }}').topic('${topic}')`;
  cluster.define('p', `${alertOf('p', 'parents')}.stateChangesOnly().inhibit('child', 'h')`);
  cluster.define('m', `${alertOf('m', 'hosts')}.category('child')${seed % 5 === 0 ? '' : '.stateChangesOnly()'}`);
  cluster.define('old', `${alertOf('old', 'hosts')}.stateChangesOnly()`);
  await cluster.world.run(2_000);
  const faultLevels: readonly FaultLevel[] = ['slow-receiver', 'one-fault', 'splits', 'calm', 'one-fault', 'splits'];
  const faultLevel = faultLevels[seed % faultLevels.length] ?? 'calm';
  // An event then takes longer than the next owner of the source topic waits.
  if (faultLevel === 'slow-receiver') cluster.world.receiver.behaviour = { minMs: 3_000, jitterMs: 0, failureRate: 0 };
  return { ...timing, ...(await new NightPlayer(cluster, faultLevel, dice, hostDice).play()) };
}

function pick(dice: Random, values: readonly (number | null)[]): number | null {
  return values[randomBelow(dice, values.length)] ?? null;
}

class NightPlayer {
  readonly #cluster: TaskCluster;
  readonly #faultLevel: FaultLevel;
  readonly #startMs: number;
  readonly #hosts: Host[];
  readonly #dice: Random;
  /** Null on the nights on which nobody acknowledges a host. */
  readonly #hostDice: Random | null;
  readonly #promises: Night['promises'][number][] = [];
  readonly #outageUntil = new Map<string, number>();
  /** For a minute from this second on, the first host is down for four seconds of every five. */
  readonly #crashLoopAt: number | null;
  readonly #acknowledged: Night['acknowledged'][number][] = [];
  readonly #losses: number[] = [];
  readonly #backlogs = members.map((): string[] => []);
  #fault: { readonly kind: Fault; readonly member: number; readonly until: number } | null = null;
  #nextFaultAt = 10;
  #isOldDeleted = false;

  constructor(cluster: TaskCluster, faultLevel: FaultLevel, dice: Random, hostDice: Random | null) {
    this.#dice = dice;
    this.#hostDice = hostDice;
    this.#crashLoopAt = pick(dice, [null, null, 2, 200]);
    this.#cluster = cluster;
    this.#faultLevel = faultLevel;
    this.#startMs = cluster.world.nowMs;
    const host = (id: string, rack: string, task: Host['task']): Host => {
      return { id, rack, task, rank: 0, silencedUntil: 0, freeAt: null, inhibitedUntil: 0, acknowledgement: null };
    };
    const live = racks.flatMap((rack) => ['a', 'b', 'c'].map((name) => host(`${rack}${name}`, rack, 'm')));
    this.#hosts = [...live, host('r2old', 'r2', 'old')];
  }

  get #now(): number {
    return (this.#cluster.world.nowMs - this.#startMs) / 1000;
  }

  async play(): Promise<Omit<Night, keyof Timing>> {
    const cluster = this.#cluster;
    const truth: (readonly HostTruth[])[] = [];
    while (this.#now < stormSeconds + calmSeconds) {
      await this.#changeFault();
      const second = Math.floor(this.#now);
      // The data has paused while a member was starting or joining.
      while (truth.length < second) truth.push(this.#truth(truth.length));
      if (second < stormSeconds) this.#changeHosts(second);
      if (second < stormSeconds) this.#act(second);
      this.#drawOutage(second);
      this.#followAcknowledgements(second);
      if (second < stormSeconds) this.#acknowledgeHosts(second);
      this.#write(second);
      truth[second] = this.#truth(second);
      await cluster.world.run(1000 * (second + 1 - this.#now) + 1);
    }
    const messages = cluster.deliveries.map(({ atMs, event }) => ({ at: (atMs - this.#startMs) / 1000, event }));
    const acts = { acknowledged: this.#acknowledged, promises: this.#promises };
    return { faultLevel: this.#faultLevel, truth, messages, ...acts, losses: this.#losses };
  }

  #truth(second: number): readonly HostTruth[] {
    return this.#hosts.map(({ id, rack, task, rank, silencedUntil, freeAt, inhibitedUntil, acknowledgement }) => ({
      id,
      rack,
      level: levels[rank] ?? 'OK',
      isHeld: second < Math.max(silencedUntil, inhibitedUntil) && second !== freeAt,
      isStale: task === 'old' && this.#isOldDeleted,
      acknowledged:
        acknowledgement === null
          ? 'no'
          : acknowledgement.isSure && second < acknowledgement.until - 1
            ? 'yes'
            : 'maybe',
    }));
  }

  #isInOutage({ rack }: Pick<Host, 'rack'>, second: number): boolean {
    return second < (this.#outageUntil.get(rack) ?? 0);
  }

  #drawOutage(second: number): void {
    const dice = this.#hostDice;
    if (dice === null || second > stormSeconds - outageSeconds) return;
    for (const rack of racks) {
      if (this.#isInOutage({ rack }, second) || randomBelow(dice, 100) > 0) continue;
      this.#outageUntil.set(rack, second + outageSeconds);
      for (const host of this.#hosts) if (host.rack === rack && host.task === 'm') host.rank ||= 3;
    }
  }

  #followAcknowledgements(second: number): void {
    for (const host of this.#hosts) {
      const { acknowledgement, rank, inhibitedUntil } = host;
      if (acknowledgement === null) continue;
      acknowledgement.isSure &&= rank === acknowledgement.rank;
      const hasChanged = rank !== acknowledgement.rank && second >= inhibitedUntil;
      if (hasChanged || second > acknowledgement.until + expirySeconds) host.acknowledgement = null;
    }
  }

  /** Somebody acknowledges one host, or all that are down in its rack, and reads what the answer says. */
  #acknowledgeHosts(second: number): void {
    const dice = this.#hostDice;
    if (dice === null || this.#fault?.kind === 'split' || randomBelow(dice, 35) > 0) return;
    const { silences, topics } = this.#cluster.member(members.find((index) => index !== this.#fault?.member) ?? 0);
    const isDown = ({ id, rank, silencedUntil, inhibitedUntil }: Host): boolean =>
      rank > 0 &&
      second >= Math.max(silencedUntil, inhibitedUntil) &&
      topics.event('hosts', id)?.level === levels[rank];
    const down = this.#hosts.filter(isDown);
    const host = down[randomBelow(dice, down.length || 1)];
    if (host === undefined) return;
    const { rack } = host;
    const hosts = randomBelow(dice, 4) > 0 ? [host] : down.filter((one) => one.rack === rack);
    const [length, at] = [pick(dice, [null, null, 70]), this.#now];
    const alerts = hosts.map(({ id }) => ({ topic: 'hosts', id }));
    for (const one of hosts) one.acknowledgement = { rank: one.rank, until: at + (length ?? Infinity), isSure: true };
    const made = silences.acknowledge(alerts, ada, length === null ? undefined : 1000 * length);
    this.#cluster.world.track(made, () => undefined);
    const text = topics.groupsOf(alerts).map(outlookText).join(' ');
    this.#promises.push({ at, rack, hosts: hosts.map(({ id }) => id), text });
  }

  /** Most of the time a rack is healthy, so that its groups begin and end. */
  #changeHosts(second: number): void {
    const { world } = this.#cluster;
    const failing: readonly string[] = racks.filter(() => world.chance(0.008));
    for (const host of this.#hosts) {
      const mayChange = host.task === 'm' ? true : !this.#isOldDeleted && second > stormSeconds / 2;
      if (!mayChange || this.#isInOutage(host, second)) continue;
      if (failing.includes(host.rack) || world.chance(0.004)) host.rank = world.pick([1, 2, 3, 3]) ?? 0;
      else if (world.chance(0.04)) host.rank = 0;
    }
    const [looped, [first]] = [second - (this.#crashLoopAt ?? Infinity), this.#hosts];
    if (first !== undefined && looped >= 0 && looped < 60) first.rank = looped % 5 === 4 ? 0 : 3;
  }

  /** People use a member that works. */
  #act(second: number): void {
    const cluster = this.#cluster;
    const { world } = cluster;
    const { silences } = cluster.member(members.find((index) => index !== this.#fault?.member) ?? 0);
    const host = world.pick(this.#hosts.filter(({ task }) => task === 'm'));
    const seconds = world.pick([20, 50, 90]) ?? 0;
    if (host === undefined || this.#fault?.kind === 'split') return;
    // People silence hosts that have just failed, and the alert about a rack's switch often follows those of its hosts.
    const isHolding = world.chance(host.rank > 0 ? 0.06 : 0.01) && !this.#isInOutage(host, second);
    const held = world.chance(0.3)
      ? [host]
      : this.#hosts.filter(({ rack, task }) => rack === host.rack && task === 'm');
    if (isHolding && world.chance(0.5)) for (const one of held) one.inhibitedUntil = second + seconds;
    else if (isHolding)
      for (const one of held) {
        world.track(silences.add(silenceFor(cluster, { id: one.id }, seconds), ada), () => undefined);
        if (second === Math.max(one.silencedUntil, one.inhibitedUntil)) one.freeAt = second;
        one.silencedUntil = Math.max(one.silencedUntil, second + seconds);
      }
    else if (world.chance(this.#isInOutage(host, second) ? 0.005 : 0.02)) {
      const length = pick(this.#dice, [null, 30, 70]);
      const group = { topic: 'alerts', id: groupOf(host.rack) };
      world.track(silences.acknowledge([group], ada, length === null ? undefined : 1000 * length), (ids) => {
        if (ids.length > 0)
          this.#acknowledged.push({ at: second, until: second + (length ?? Infinity), rack: host.rack });
      });
    } else if (this.#fault === null && !this.#isOldDeleted && this.#hasOldFired(second)) {
      cluster.delete('old');
      this.#isOldDeleted = true;
    }
  }

  #hasOldFired(second: number): boolean {
    const isOpen = this.#hosts.some(({ task, rank }) => task === 'old' && rank > 0);
    const shown = this.#cluster.member(0).topics.event('hosts', 'r2old')?.level;
    const isPublished = this.#hosts.some(({ task, rank }) => task === 'old' && levels[rank] === shown);
    return isOpen && isPublished && second % 5 === 0;
  }

  #write(second: number): void {
    const cluster = this.#cluster;
    const lineOf = (name: string, { id, rack }: Host, value: number): string =>
      `${name},h=${id},rack=${rack} v=${value} ${cluster.wallSeconds}`;
    const writes = [
      this.#hosts.map((host) => lineOf('p', host, second < host.inhibitedUntil ? 3 : 0)).join('\n'),
      this.#hosts.map((host) => lineOf(host.task, host, host.rank)).join('\n'),
    ];
    for (const [member, backlog] of this.#backlogs.entries()) {
      const fault = this.#fault?.member === member ? this.#fault.kind : null;
      if (fault !== 'crash') backlog.push(...writes);
      if (fault !== null && fault !== 'split') continue;
      for (const lines of backlog.splice(0)) cluster.write(lines, [member]);
    }
  }

  async #changeFault(): Promise<void> {
    const cluster = this.#cluster;
    const { world } = cluster;
    if (this.#fault !== null) {
      const { kind, member, until } = this.#fault;
      if (this.#now < until) return;
      if (kind === 'stop' || kind === 'crash') await cluster.start(member);
      if (kind === 'freeze') cluster.process(member).thaw();
      world.network.healAll();
      this.#fault = null;
      this.#nextFaultAt = this.#now + world.between(15, 40);
      return;
    }
    const [kind, member] = [world.pick<Fault>(faultsIn[this.#faultLevel]), world.pick(members) ?? 0];
    if (kind === undefined || this.#now < this.#nextFaultAt || this.#now > stormSeconds) return;
    if (kind !== 'lag' && kind !== 'stop') this.#losses.push(this.#now);
    this.#fault = { kind, member, until: this.#now + (kind === 'empty-disk' ? 0 : world.between(3, 50)) };
    if (kind === 'stop' || kind === 'crash') cluster[kind](member);
    if (kind === 'freeze') cluster.process(member).freeze();
    if (kind === 'split') isolate(cluster, member);
    if (kind === 'empty-disk') await cluster.replace(member);
  }
}
