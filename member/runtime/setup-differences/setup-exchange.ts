/**
 * Keeps a copy of every other member's *setup*: the digests of its tasks, its services and its users (rule D41).
 * `SetupWatch` drives it, and compares the setups.
 *
 * Each setup has a version. A call both announces the caller's version and fetches the other's setup, so members make
 * no call while nothing changes. Digests may cover secrets, so they are *keyed* with the caller's random key before
 * they are sent.
 *
 * A member calls the others when its setup has changed, when it has started, and for a login to the page. The call
 * announces its version and fetches theirs. While nothing changes, there are no calls. It compares when they have
 * answered, or after 2 s. Why: they may have made the same change.
 *
 * Digests are keyed. The caller sends a random key, which it makes at each start. Why: a digest that leaks must not
 * help to guess a password. The cluster's key would make all digests differ during a rotation.
 */
import type { MemberId } from '../../base/cluster/ids.ts';
import { remembered } from '../../base/values/remembered.ts';
import type { Ending, Logins, OfferedUsers, UserHash } from '../../cluster/logins.ts';
import { changesOf, withChanges } from '../../cluster/setup-changes.ts';
import type { Setup, SetupAnswer, SetupRequest, SetupTask } from '../../cluster/setup.ts';

export interface SetupExchangeOptions {
  /** A random text that is new at each start. It keys the digests that this member asks for. */
  readonly key: string;
  /** Makes this process's versions differ from those of earlier ones. */
  readonly run: string;
  /** A keyed hash. */
  readonly mac: (key: string, text: string) => string;
  /** Undefined if the member reports no logins. */
  readonly logins?: LoginsSource | undefined;
  /** Called when a member reports its script topics for the first time, or other ones. */
  readonly onScripts: (from: MemberId, topics: readonly string[]) => void;
  /** `done` gets null if the call has failed. */
  readonly call: (to: MemberId, request: SetupRequest, done: (answer: SetupAnswer | null) => void) => void;
}

/** The part of the setup that is about logins. It is read for each call, so that it is never out of date. */
export interface LoginsSource {
  /** Returns the same object until something changes. */
  own(): Logins;
  /** For the users that `own` has just returned. */
  hashes(): readonly UserHash[];
  /** Saves another member's list of logins that have ended, and then calls `done`. */
  takeIn(endings: readonly Ending[], done: () => void): void;
}

/** Another member, which may be asked. */
export interface SetupPeer {
  readonly id: MemberId;
  readonly isAlive: boolean;
}

/** What is known about one other member. */
interface Peer {
  /** Its last setup. Null until it has answered. */
  held: SetupAnswer | null;
  /** The last version of its own that it has announced. Empty before the first. */
  announced: string;
  /** The last version of ours that it has heard of. Empty before the first. */
  knownVersion: string;
  /** True while our call to it is under way. */
  isCalling: boolean;
  /** What it was last sent, and the key that it had asked for. The next answer then needs only the changes. */
  sent?: Pick<Own, 'plain' | 'version'> & { readonly key: string };
}

/** This member's present setup. */
interface Own {
  /** As it was given. It is never sent like this. */
  readonly plain: Setup;
  /** With this member's key, so that it can be compared with the others' answers. */
  readonly keyed: Setup;
  /** The `run`, a dot, and the number of changes. */
  readonly version: string;
}

/** This many hex digits are enough to rule out a chance match. */
const digestLength = 22;

export class SetupExchange {
  readonly #options: SetupExchangeOptions;
  readonly #peers = new Map<MemberId, Peer>();
  /** A cache of the tasks' digests with this member's own key. */
  readonly #keyedTasks = new WeakMap<SetupTask, SetupTask>();
  /** Null before the first `update`, and while the member is standalone. */
  #own: Own | null = null;
  /** How many versions this process has had. */
  #changes = 0;

  constructor(options: SetupExchangeOptions) {
    this.#options = options;
  }

  /**
   * Call this regularly. `own` must be the same object until the setup changes, and its digests are not keyed yet.
   * `peers` are the members that can be asked. `compare` gets `own` with keyed digests once they have answered, because
   * they may have made the same change. A slow member is waited for only until the next update.
   */
  update(own: Setup, peers: readonly SetupPeer[], compare: (keyed: Setup) => void): void {
    const { version, keyed } = this.#renewOwn(own);
    for (const id of this.#peers.keys()) if (!peers.some((peer) => peer.id === id)) this.#peers.delete(id);

    const isCalling = (): boolean => [...this.#peers.values()].some((peer) => peer.isCalling);
    const isOverdue = isCalling();
    const answered = (): void => {
      if (!isCalling() && this.#own?.keyed === keyed) compare(keyed);
    };

    for (const { id, isAlive } of peers) {
      const peer = this.#peerOf(id);
      if (isAlive && !this.isCurrent(id) && !peer.isCalling) this.#call(id, peer, version, answered);
    }

    if (isOverdue || !isCalling()) compare(keyed);
  }

  /** Calls the peer even if nothing is due. `done` gets true if it has answered with its logins. */
  callNow(own: Setup, id: MemberId, done: (hasAnswered: boolean) => void): void {
    this.#call(id, this.#peerOf(id), this.#renewOwn(own).version, done);
  }

  /** The answer is not kept, because it has hashes. `done` gets null if the peer has not reported its logins. */
  askForUsers(own: Setup, id: MemberId, done: (offer: OfferedUsers | null) => void): void {
    const { version } = this.#renewOwn(own);
    this.#options.call(id, { kind: 'setup', version, key: this.#options.key, wantsHashes: true }, (answer) =>
      done(answer?.logins ? { logins: answer.logins, hashes: answer.hashes ?? [] } : null),
    );
  }

  /** Call this instead of `update` while the member is standalone. */
  clear(): void {
    this.#own = null;
    this.#peers.clear();
  }

  /** The last setup that the member has reported. It is kept while the member is away. */
  setupOf(id: MemberId): Setup | null {
    return this.#peers.get(id)?.held ?? null;
  }

  /** False if the member has not reported its setup since this one's has changed, or has announced a newer one. */
  isCurrent(id: MemberId): boolean {
    const peer = this.#peers.get(id);
    return peer !== undefined && peer.knownVersion === this.#own?.version && peer.held?.version === peer.announced;
  }

  /** Answers another member's call. Without `plain`, it answers with the last setup that it was given. */
  answer(from: MemberId, { version, key, wantsHashes, held }: SetupRequest, plain?: Setup): SetupAnswer {
    const peer = this.#peerOf(from);
    peer.announced = version;
    if (this.#own === null) return { kind: 'setup', version: '', tasks: [], options: [] };

    const own = this.#renewOwn(plain ?? this.#own.plain);
    // This member has fetched that report itself, so a caller can't simply claim to have no users.
    const theirs = this.setupOf(from)?.logins;
    const isNewcomer = wantsHashes === true && theirs?.source === 'file' && theirs.users.length === 0;
    const hashes = isNewcomer ? this.#options.logins?.hashes() : undefined;
    const { sent } = peer;
    const changes = sent?.key === key && sent.version === held ? changesOf(sent.plain, own.plain) : undefined;

    peer.sent = { plain: own.plain, version: own.version, key };
    return {
      kind: 'setup',
      version: own.version,
      ...this.#keyed(changes?.added ?? own.plain, key, own.keyed.logins),
      ...(changes && { dropped: changes.dropped }),
      ...(hashes && { hashes }),
    };
  }

  /** Gives the setup a new version if it, or the logins, have changed. */
  #renewOwn(plain: Setup): Own {
    const { key, run } = this.#options;
    const logins = this.#options.logins?.own();
    if (this.#own?.plain !== plain || this.#own.keyed.logins !== logins)
      this.#own = { plain, keyed: this.#keyed(plain, key, logins), version: `${run}.${++this.#changes}` };

    return this.#own;
  }

  #call(id: MemberId, peer: Peer, version: string, done?: (hasAnswered: boolean) => void): void {
    const { key, logins } = this.#options;
    const { announced, held } = peer;
    peer.isCalling = true;

    this.#options.call(
      id,
      { kind: 'setup', version, key, held: held?.version ?? '', ...(logins && { endings: logins.own().endings }) },
      (given) => {
        peer.isCalling = false;
        if (given === null || given.version === '') return done?.(false);

        const answer = withChanges(held, given);
        peer.knownVersion = version;
        if (peer.held === null || String(answer.scripts) !== String(peer.held.scripts))
          this.#options.onScripts(id, answer.scripts ?? []);
        if (answer.version !== peer.held?.version) peer.held = answer;

        // An announcement that has arrived meanwhile may be newer than this answer.
        if (peer.announced === announced) peer.announced = answer.version;
        if (logins === undefined || !answer.logins) return done?.(false);
        return logins.takeIn(answer.logins.endings, () => done?.(true));
      },
    );
  }

  #peerOf(id: MemberId): Peer {
    const peer = this.#peers.get(id) ?? { held: null, announced: '', knownVersion: '', isCalling: false };
    this.#peers.set(id, peer);
    return peer;
  }

  /** The setup with all its digests keyed. */
  #keyed(
    {
      tasks,
      options,
      inline = [],
      sideloads = [],
      scripts = [],
      stopped = [],
      sharesTasks = false,
      sharesServices = false,
    }: Setup,
    key: string,
    logins: Setup['logins'],
  ): Setup {
    const mac = (name: string, digest: string): string =>
      digest === '' ? '' : this.#options.mac(key, `${name}\n${digest}`).slice(0, digestLength);
    const keyed = (task: SetupTask): SetupTask => ({ ...task, digest: mac(task.id, task.digest) });

    return {
      tasks: tasks.map((task) =>
        key === this.#options.key ? remembered(this.#keyedTasks, task, () => keyed(task)) : keyed(task),
      ),
      options: options.map((one) => ({ ...one, digest: mac(`${one.section}.${one.option}`, one.digest) })),
      inline,
      scripts,
      stopped,
      sharesTasks,
      sharesServices,
      sideloads: sideloads.map(({ source, digest }) => ({ source, digest: mac(source, digest) })),
      ...(logins && { logins }),
    };
  }
}
