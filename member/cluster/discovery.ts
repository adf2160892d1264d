/**
 * Finds or founds this member's cluster from `[rpc] join-addresses` (rule D37). A member without a cluster calls every
 * address, proves that it knows the join secret, and says that it is seeking. A member of a cluster answers such a call
 * with the usual `member add`. `founding.ts` decides what happens if nobody has a cluster yet.
 *
 * A removed member isn't added until somebody runs `member add` (rule D10). While its old cluster answers at one of its
 * join addresses, it holds its alerts back, and isn't ready.
 *
 * A member that has lost its data joins under a new ID. If its RPC address is in its list, it removes the ID that had
 * this address before, unless gossip finds that member running. Why: the old ID would stay a dead owner forever.
 *
 * Two clusters can still arise if most members lose their data while the others can't be reached. Members check the
 * list once a minute, and warn.
 *
 * A new member takes no data until it has joined, for at most 15 s. While a cluster answers, it then holds its alerts
 * back like silenced ones (rule D36), for at most two minutes. Handlers in scripts still send, unless members share
 * them. After that time, or 15 s without an answer, it sends alone, warns, and keeps looking. Why: alone, it would
 * repeat the alerts that the others send.
 */
import { earliest, never, type Millis } from '../base/time/deadline.ts';
import { quoting, warning, warningTexts, type Warning } from '../health/warnings/warning.ts';
import type { Adder } from './adding.ts';
import type { ClusterContext } from './cluster-context.ts';
import type { CallResult } from './cluster-io.ts';
import { founderCount, inFoundingOrder, memberToAdd, type Found } from './founding.ts';
import { atIp } from './host-port.ts';
import type { MembershipKeeper } from './membership-keeper.ts';
import type { HelloRequest } from './messages.ts';
import { describeOlder } from './peer-health.ts';
import { describeVersionMismatch, findVersionMismatch, isOlder, type VersionMismatch } from './versions.ts';

/** One of the listed addresses. */
interface Place {
  readonly address: string;
  found: Found;
  /** What people are told about it. */
  note: string;
  /** Undefined unless a cluster has answered there. */
  clusterId: string | undefined;
  /** The founders that the member there has named, if it looks by a DNS name. */
  founders: readonly string[];
  /** Set if the cluster there is too new for this member. */
  mismatch?: VersionMismatch | undefined;
  /** `never` while a call is under way. */
  nextAtMs: Millis;
}

const callTimeoutMs = 2_000;
const seekingIntervalMs = 500;
/** A member of a cluster keeps calling, only to notice a second cluster. */
const watchingIntervalMs = 60_000;
/** How long a new member waits for silent addresses before it founds a cluster without them. */
const patienceMs = 10_000;
/** How long it goes without an answer from its cluster before it begins to work alone, and warns. */
const aloneAfterMs = 15_000;
/** How long a new member waits to be added by a cluster that answers. */
const addedWithinMs = 120_000;
/** DNS caches may give older and newer answers in turn, so an address stays listed for this long. */
const listedForMs = 60_000;

export class Discovery {
  readonly #context: ClusterContext;
  readonly #keeper: MembershipKeeper;
  readonly #adder: Adder;
  #places: readonly Place[] = [];
  #lookUpAtMs: Millis = 0;
  /** When DNS last gave each address. */
  readonly #resolved = new Map<string, Millis>();
  #hasLogged = false;
  /** When this member's cluster has first and last answered, while the member was outside it. */
  #answeredMs: { readonly first: Millis; readonly last: Millis } | undefined;
  #isWaiting = false;

  constructor(context: ClusterContext, keeper: MembershipKeeper, adder: Adder) {
    this.#context = context;
    this.#keeper = keeper;
    this.#adder = adder;
    this.#list(context.options.joinAddresses ?? []);
  }

  #list(addresses: readonly string[]): void {
    this.#places = inFoundingOrder(addresses).map((address) => {
      const found = address === this.#context.options.addresses.rpc ? 'self' : 'nothing';
      const known = this.#places.find((place) => place.address === address);
      return known ?? { address, found, note: 'no answer yet', clusterId: undefined, founders: [], nextAtMs: 0 };
    });
  }

  #lookUp(): void {
    const { options, nowMs, isSeeking, isInitialized } = this.#context;
    if (options.lookUpJoinName === undefined || nowMs < this.#lookUpAtMs) return;
    const addresses = options.lookUpJoinName();
    for (const [address, atMs] of this.#resolved) if (nowMs - atMs >= listedForMs) this.#resolved.delete(address);
    // One entry is the name itself, which stands for whatever DNS says at each call.
    if (addresses.length > 1) for (const address of addresses) this.#resolved.set(address, nowMs);
    // While this member founds a cluster, it must go on naming the founders that allowed it to.
    if (!isSeeking || !this.#adder.isBusy) this.#list(this.#resolved.size > 0 ? [...this.#resolved.keys()] : addresses);
    this.#lookUpAtMs = nowMs + (!isInitialized || this.#places.length === 0 ? seekingIntervalMs : watchingIntervalMs);
  }

  get founders(): readonly string[] {
    if (this.#context.options.lookUpJoinName === undefined) return [];
    return this.#places.slice(0, founderCount).map(({ address }) => address);
  }

  /** Whether DNS has given that member other founders. If both acted on their lists, each could found a cluster. */
  #disagrees({ found, founders }: Place): boolean {
    const own = this.founders;
    return found === 'seeking' && own.length > 0 && founders.length > 0 && founders.join() !== own.join();
  }

  /** True if this member has no cluster, and its list may name others. */
  get isLooking(): boolean {
    return this.#context.isSeeking && this.#mayNameOthers;
  }

  get #mayNameOthers(): boolean {
    const isUnresolved = this.#places.length === 0 && this.#context.options.lookUpJoinName !== undefined;
    return isUnresolved || this.#called().length > 0;
  }

  /** While this is true, the member takes no data, because alone it would repeat the alerts that the others send. */
  get isAboutToJoin(): boolean {
    return this.isLooking && this.#context.upMs < aloneAfterMs;
  }

  /** While this is true, the member holds its alerts back, because its cluster sends them. */
  get isWaiting(): boolean {
    return this.#isWaiting;
  }

  /** Call this before the others hear of this member's state, so that a restart lets no alert slip out. */
  reviewWaiting(): void {
    const { nowMs, startedMs, isRemoved } = this.#context;
    const { first, last } = this.#answeredMs ?? { first: startedMs, last: startedMs };
    const isOutside = isRemoved ? this.#mayNameOthers : this.isLooking && nowMs < first + addedWithinMs;
    const isWaiting = isOutside && nowMs < last + aloneAfterMs;
    if (isWaiting !== this.#isWaiting) this.#context.membersChanged();
    this.#isWaiting = isWaiting;
  }

  nextDeadline(): Millis {
    const lookUpAtMs = this.#context.options.lookUpJoinName === undefined ? never : this.#lookUpAtMs;
    return earliest(lookUpAtMs, ...this.#called().map(({ nextAtMs }) => nextAtMs));
  }

  progress(): void {
    const context = this.#context;
    this.#lookUp();
    this.reviewWaiting();
    for (const place of this.#called()) {
      if (context.nowMs < place.nextAtMs) continue;
      place.nextAtMs = never;
      const hello = { ...context.hello(), isSeeking: context.isSeeking, ip: context.options.ip ?? '' };
      context.callNewcomer({ kind: 'discovering', address: place.address }, place.address, hello, callTimeoutMs);
    }
    this.#removePredecessor();
  }

  /** Call this for a `hello` whose caller has proved that it knows the join secret. */
  greeted({ isSeeking, rpc, ip = '' }: HelloRequest): void {
    const { isInitialized, options } = this.#context;
    if (!isSeeking || !isInitialized || options.joinSecret === '') return;
    // DNS may not know the new member yet, or may be the only way to it.
    if (ip !== '') this.#adder.addSeeker(atIp(rpc, ip));
    this.#adder.addSeeker(rpc);
  }

  answered(address: string, result: CallResult): void {
    const context = this.#context;
    const place = this.#places.find((one) => one.address === address);
    if (place === undefined) return;
    const nextAtMs = context.nowMs + (context.isInitialized ? watchingIntervalMs : seekingIntervalMs);
    Object.assign(place, { mismatch: undefined }, this.#read(result), { nextAtMs });
    if (this.#isOwnCluster(place))
      this.#answeredMs = { first: this.#answeredMs?.first ?? context.nowMs, last: context.nowMs };
    this.reviewWaiting();
    if (!context.isSeeking) return;
    const found = this.#places.map((one) => one.found);
    const other = this.#places[memberToAdd(found, context.upMs >= patienceMs) ?? -1];
    if (other !== undefined && !this.#places.some((one) => this.#disagrees(one))) this.#adder.addSeeker(other.address);
    const [reason] = this.#hasLogged ? [] : warningTexts(this.warnings());
    if (reason === undefined) return;
    this.#hasLogged = true;
    context.observe({ kind: 'health-warning', reason });
  }

  #isOwnCluster({ clusterId }: Place): boolean {
    const { isSeeking, isRemoved, departed } = this.#context;
    return clusterId !== undefined && (isSeeking || (isRemoved && departed.has(clusterId)));
  }

  warnings(): readonly Warning[] {
    return [...this.#searchWarnings(), ...this.#tooOldPeers()];
  }

  /** The members that this one would have joined, if they were not too old (rule D7). */
  #tooOldPeers(): readonly Warning[] {
    if (!this.#context.isSeeking) return [];

    return this.#places.flatMap(({ address, found, mismatch }) => {
      const isCandidate = found === 'clustered' || found === 'seeking';
      return isCandidate && mismatch !== undefined && !isOlder(mismatch) ? describeOlder(address, mismatch) : [];
    });
  }

  #searchWarnings(): readonly Warning[] {
    const { isInitialized, isSeeking, identity, options } = this.#context;
    const others = this.#places.filter(({ found }) => found !== 'self');
    if (others.length === 0) return [];
    if (isInitialized)
      return others
        .filter(({ clusterId }) => clusterId !== undefined && clusterId !== identity.clusterId)
        .map(({ address }) => describeSecondCluster(address));
    if (this.#isWaiting) return isSeeking ? [] : [describeRemoval()];
    if (!isSeeking) return [describeIgnoring(options.clusteringRefusal ?? removed + addAgain)];
    const notes = others.map((one) => `${one.address}: ${this.#disagrees(one) ? otherAnswers : one.note}`).join('; ');
    return [
      warning(
        'cluster-not-found',
        [],
        'this member has not found its cluster, and sends its alerts alone',
        ` (${notes})`,
      ),
    ];
  }

  /** Not empty if the cluster keeps this member out, because it is too old (rule D7). */
  versionMismatches(): readonly Warning[] {
    return this.#places.flatMap(({ address, found, mismatch }) =>
      this.#context.isSeeking && found === 'clustered' && mismatch !== undefined && isOlder(mismatch)
        ? warning(
            'too-old-to-join',
            [address],
            `cannot join the cluster at ${address}`,
            `: ${describeVersionMismatch(mismatch)}. Upgrade this member`,
          )
        : [],
    );
  }

  /** Call this when the member has left its cluster, which also ends the calls under way. */
  clear(): void {
    for (const place of this.#places) Object.assign(place, { clusterId: undefined, nextAtMs: 0 });
    const { nowMs } = this.#context;
    this.#answeredMs = { first: nowMs, last: nowMs };
  }

  #called(): readonly Place[] {
    const { isSeeking, isInitialized, isRemoved } = this.#context;
    return isSeeking || isInitialized || isRemoved ? this.#places.filter(({ found }) => found !== 'self') : [];
  }

  #read(result: CallResult): Pick<Place, 'found' | 'note' | 'clusterId'> & Partial<Place> {
    const hello = result.ok && result.value.kind === 'hello' ? result.value : undefined;
    if (hello === undefined) return { found: 'nothing', note: describeFailure(result), clusterId: undefined };
    if (hello.member === this.#context.self) return { found: 'self', note: '', clusterId: undefined };

    const mismatch = findVersionMismatch(this.#context.options.versions, hello.versions) ?? undefined;
    if (hello.state === 'initialized') {
      const note = 'in a cluster, but has not added this member; see its log';
      return { found: 'clustered', note, clusterId: hello.clusterId, mismatch };
    }
    return hello.isSeeking
      ? { found: 'seeking', note: 'is looking too', clusterId: undefined, founders: hello.founders, mismatch }
      : { found: 'apart', note: 'is not looking for a cluster', clusterId: undefined };
  }

  /**
   * A member that has lost its data comes back under a new ID. Its old ID would stay a dead owner of topics forever. So
   * the member that now has the listed address removes it, unless gossip has found it running somewhere else.
   */
  #removePredecessor(): void {
    const context = this.#context;
    const { rpc } = context.options.addresses;
    const isByName = context.options.lookUpJoinName !== undefined;
    if (!this.#places.some(({ address, found }) => address === rpc || (isByName && found === 'self'))) return;
    for (const { id, epoch, rpc: address } of context.peers()) {
      const { isInGossip, status } = context.statuses.of(id);
      const mayRun = isInGossip ? status === 'alive' || status === 'suspect' : context.upMs < patienceMs;
      if (address !== rpc || mayRun) continue;
      // Nobody can tell it at that address. If it ever returns, it learns of its removal as usual (rule D10).
      this.#keeper.remove(context.removal({ id, epoch, by: context.self, rpc, isTold: true }));
    }
  }
}

const otherAnswers = 'gets other addresses from DNS';
const removed = 'it was removed from its cluster';
const addAgain = '; add it with `kapacitorctl member add`, or empty its data folder';

function describeFailure(result: CallResult): string {
  if (result.ok || result.error.kind === 'timeout') return 'no answer';
  const failure = result.error;
  if (failure.kind === 'untrusted') return 'has another join secret';
  return failure.kind === 'unreachable' ? failure.reason : `refuses the call: ${failure.refusal.kind}`;
}

function describeRemoval(): Warning {
  return warning('member-removed', [], `this member sends no alerts to topics' handlers, because ${removed}`, addAgain);
}

function describeIgnoring(reason: string): Warning {
  return quoting('join-addresses-ignored', [], 'this member ignores [rpc] join-addresses, because ', reason);
}

function describeSecondCluster(address: string): Warning {
  return warning(
    'second-cluster',
    [address],
    `${address} is in [rpc] join-addresses, but belongs to another cluster, so you may get duplicate alerts`,
    '. Correct the list, or restart the members of one cluster with empty data folders',
  );
}
