/**
 * Scripted scenarios. Each step consists of a command, `----`, and everything observed before the step finished. Member
 * IDs are shown as names, cluster IDs as C1, C2 … in order of appearance, and times as virtual seconds. Successful
 * probes and periodic syncs are omitted.
 *
 * Commands: `settings redundancy=N delay=MS`, `start NAME…`, `crash NAME`, `freeze NAME`, `thaw NAME`, `cut A B`,
 * `heal`, `add BY NAME`, `add-each-other A B`, `both-add A B NAME`, `remove BY NAME`, `handler BY TOPIC/ID`,
 * `handlers-take MS`, `clock NAME SECONDS` (moves its wall clock), `publish TOPIC EVENT LEVEL NAME…|everybody`,
 * `owners BY TOPIC`, `list NAME…`, `run SECONDS`.
 * A name may be `owner-RANK:TOPIC`: the topic's owner with that rank when the name is first used.
 */
import { isLevel } from '../alerts/model/level.ts';
import type { StampedObservation } from '../base/cores/observation.ts';
import type { Result } from '../base/errors/result.ts';
import { simPublication } from './sim-publication.ts';
import type { Delivery } from './sim-receiver.ts';
import { SimWorld, type SimMember, type Witness, type WorldSettings } from './sim-world.ts';

export interface Turn {
  readonly command: string;
  readonly observed: string;
}

/**
 * Reads the steps of a scenario file. They are separated by blank lines, and each has a command, `----` and the
 * expected observations.
 */
export function parseConversation(text: string): readonly Turn[] {
  return text
    .split(/\n{2,}/)
    .map((part) => part.trim())
    .filter((part) => part !== '')
    .map((part) => {
      const [command = '', observed = ''] = part.split(/\n?^----$\n?/m);
      return { command: command.trim(), observed: observed.trim() };
    });
}

export function printConversation(turns: readonly Turn[]): string {
  return turns.map(({ command, observed }) => `${command}\n----\n${observed === '' ? '' : `${observed}\n`}`).join('\n');
}

/** Runs the commands of a scenario. Returns each command together with what was observed in this run. */
export async function runConversation(turns: readonly Turn[]): Promise<readonly Turn[]> {
  const stage = new Stage();
  const played: Turn[] = [];
  for (const { command } of turns) played.push({ command, observed: await stage.play(command) });
  return played;
}

const quiet = new Set<StampedObservation['kind']>([
  'probe-started',
  'probe-acked',
  'probe-indirect',
  'topics-synced',
  'health',
]);
/** How long the simulation continues after a command, unless the command itself takes longer. */
const settleMs = 200;

type Operation = Promise<Result<unknown, { readonly message: string }>>;

class Stage implements Witness {
  readonly #lines: string[] = [];
  readonly #clusters = new Map<string, string>();
  readonly #aliases = new Map<string, SimMember>();
  #settings: WorldSettings = { redundancy: 2, delayPerMemberMs: 2_000, fullSyncIntervalMs: 20_000 };
  #made: SimWorld | undefined;
  #events = 0n;

  get #world(): SimWorld {
    this.#made ??= new SimWorld(1, this.#settings, this);
    return this.#made;
  }

  async play(command: string): Promise<string> {
    this.#lines.length = 0;
    const [verb = '', ...words] = command.split(/\s+/);
    await this.#perform(verb, words);
    return this.#lines.join('\n');
  }

  onObservation(member: SimMember, observation: StampedObservation): void {
    if (!quiet.has(observation.kind)) this.#say(member.name, this.#textOf(observation));
  }

  onDelivery({ member, handler, event }: Delivery): void {
    this.#say(member, `DELIVERS ${event.id} ${event.level} by ${handler}`);
  }

  onFatal(member: SimMember, reason: string): void {
    this.#say(member.name, `STOPS: ${reason}`);
  }

  async #perform(verb: string, words: readonly string[]): Promise<void> {
    const [first = '', second = '', third = '', ...others] = words;
    switch (verb) {
      case 'settings':
        return this.#set(words);
      case 'start':
        for (const name of words) this.#start(name);
        return this.#settle();
      case 'run':
        await this.#world.run(Number(first) * 1_000);
        return;
      case 'list':
        for (const name of words) this.#list(this.#member(name));
        return;
      case 'owners':
        return this.#owners(this.#member(first), second);
      case 'handlers-take':
        this.#world.receiver.behaviour = { minMs: Number(first), jitterMs: 0, failureRate: 0 };
        return;
      case 'clock':
        this.#member(first).process.jumpWallClock(Number(second) * 1_000);
        return;
      case 'heal':
        this.#world.network.healAll();
        return this.#settle();
      case 'add-each-other':
        return this.#ask(this.#adds(first, second), this.#adds(second, first));
      case 'both-add':
        return this.#ask(this.#adds(first, third), this.#adds(second, third));
      case 'publish':
        return this.#publish(first, second, third, others);
      case 'crash':
        this.#world.crash(this.#member(first));
        return this.#settle();
      case 'freeze':
      case 'thaw':
        this.#member(first).process[verb]();
        return this.#settle();
      case 'cut':
        this.#world.network.cut(this.#member(first).host, this.#member(second).host);
        this.#world.network.cut(this.#member(second).host, this.#member(first).host);
        return;
      case 'add':
        return this.#ask(this.#adds(first, second));
      case 'remove':
        return this.#ask(this.#running(first).removeMember(this.#member(second).id));
      case 'handler': {
        const [topic = '', id = ''] = second.split('/');
        return this.#ask(this.#running(first).handlers.create({ topic, id, kind: 'post', options: null, match: '' }));
      }
      default:
        throw new Error(`unknown command: ${verb}`);
    }
  }

  #adds(by: string, name: string): Operation {
    return this.#running(by).addMember(`${this.#member(name).host}:9091`);
  }

  async #settle(): Promise<void> {
    await this.#world.run(settleMs);
  }

  async #ask(...operations: readonly Operation[]): Promise<void> {
    let ended = 0;
    for (const [index, operation] of operations.entries()) {
      this.#world.track(operation, (result) => {
        ended++;
        const which = operations.length > 1 ? `${index + 1}: ` : '';
        this.#say(
          '',
          which + (result.ok ? `ok${leftOver(result.value)}` : `error: ${this.#named(result.error.message)}`),
        );
      });
    }
    await this.#world.run(15_000, () => ended === operations.length);
    await this.#settle();
  }

  #set(words: readonly string[]): void {
    const value = (name: string): number | undefined => {
      const word = words.find((candidate) => candidate.startsWith(`${name}=`));
      return word === undefined ? undefined : Number(word.slice(name.length + 1));
    };
    this.#settings = {
      ...this.#settings,
      redundancy: value('redundancy') ?? this.#settings.redundancy,
      delayPerMemberMs: value('delay') ?? this.#settings.delayPerMemberMs,
    };
  }

  #start(name: string): void {
    const known = this.#owner(name) ?? this.#world.members.get(name);
    if (known === undefined) this.#world.create(name);
    else this.#world.start(known);
  }

  async #publish(topic: string, event: string, level: string, names: readonly string[]): Promise<void> {
    if (!isLevel(level)) throw new Error(`unknown level: ${level}`);
    this.#events++;
    const published = simPublication({ topic, event, level, timeNs: 1_000_000_000n + this.#events });
    const publishers = names.includes('everybody')
      ? [...this.#world.members.values()]
      : names.map((name) => this.#member(name));
    for (const publisher of publishers) this.#world.publish(publisher, published);
    await this.#settle();
  }

  #list(member: SimMember): void {
    const view = this.#running(member.name).clusterView();
    const members = view.members.map(({ id, status }) => `${this.#named(id)} ${status}`).sort();
    this.#say(member.name, `${view.state} ${this.#named(view['cluster-id'])}: ${members.join(', ')}`);
  }

  #owners(member: SimMember, topic: string): void {
    const found = this.#running(member.name)
      .topics.owners()
      .topics.find((candidate) => candidate.topic === topic);
    const owners = found?.owners.map(({ id, rank, status }) => `${rank} ${this.#named(id)} ${status}`) ?? [];
    this.#say(member.name, owners.join(', '));
  }

  #member(name: string): SimMember {
    const member = this.#owner(name) ?? this.#world.members.get(name);
    if (member === undefined) throw new Error(`unknown member: ${name}`);
    return member;
  }

  #owner(name: string): SimMember | undefined {
    const match = /^owner-(\d):(.+)$/.exec(name);
    if (match === null) return undefined;
    const known = this.#aliases.get(name);
    if (known !== undefined) return known;
    const { topics } = this.#running([...this.#world.members.keys()][0] ?? '').topics.owners();
    const id = topics.find(({ topic }) => topic === match[2])?.owners[Number(match[1])]?.id;
    const owner = [...this.#world.members.values()].find((member) => member.id === id);
    if (owner !== undefined) this.#aliases.set(name, owner);
    return owner;
  }

  #running(name: string): NonNullable<SimMember['member']> {
    const { member } = this.#member(name);
    if (member === undefined) throw new Error(`${name} is down`);
    return member;
  }

  #say(who: string, text: string): void {
    const at = (this.#world.nowMs / 1_000).toFixed(3);
    this.#lines.push(`${at} ${who === '' ? text : `${who}: ${text}`}`);
  }

  #textOf({ seq: _seq, run: _run, at: _at, observer: _observer, kind, ...details }: StampedObservation): string {
    const words = Object.entries(details)
      .filter(([name]) => name !== 'key' && name !== 'eventTime' && name !== 'task')
      .map(([name, value]) => `${name}=${this.#valueText(value)}`);
    return [kind, ...words].join(' ');
  }

  #valueText(value: unknown): string {
    if (Array.isArray(value)) return `[${value.map((item) => this.#valueText(item)).join(' ')}]`;
    if (typeof value === 'number') return String(Math.round(value));
    return this.#named(typeof value === 'string' ? value : JSON.stringify(value));
  }

  /** Replaces member IDs with names, and other UUIDs with C1, C2 … */
  #named(text: string): string {
    return text.replaceAll(/[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}/g, (id) => {
      const member = [...this.#world.members.values()].find((candidate) => candidate.id === id);
      if (member !== undefined) return member.name;
      const known = this.#clusters.get(id) ?? `C${this.#clusters.size + 1}`;
      this.#clusters.set(id, known);
      return known;
    });
  }
}

/** How many alerts a removed member still had in its queue. */
function leftOver(value: unknown): string {
  if (typeof value !== 'object' || value === null || !('undelivered' in value) || value.undelivered === 0) return '';
  return `, ${String(value.undelivered)} undelivered`;
}
