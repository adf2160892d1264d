/**
 * Detects another member with the same ID. This happens if a member's backup is restored on a second host while the
 * original is still running. The two members then advertise different addresses under one ID. The member that started
 * later calls the other address, gets a response, and refuses to join the cluster. From that call the earlier member
 * also learns of the conflict, and it keeps running with a warning.
 *
 * The later member exits with status 3 before it accepts any data, which tells systemd not to restart it. If the two
 * can't reach each other within a minute of startup, both keep running and warn.
 */
import type { Millis } from '../base/time/deadline.ts';
import { warning, type Warning } from '../health/warnings/warning.ts';
import type { ClusterContext } from './cluster-context.ts';
import type { CallResult } from './cluster-io.ts';
import type { HelloRequest } from './messages.ts';
import { memberWrite } from './stored-state.ts';

/** Long enough for a busy member to respond. If the other host is down, startup is delayed by this long. */
const askTimeoutMs = 5_000;
/**
 * How long a member remembers the address of another member with the same ID. The address does not expire while both
 * are running, because each learns the other's address again at least every 30 s and rechecks it.
 */
const rememberedMs = 120_000;
/**
 * If a member finds another member with its ID within this time after starting, it stays out of the cluster. If it
 * finds the duplicate later, both members keep running.
 */
const startingMs = 60_000;

export class Namesake {
  readonly #context: ClusterContext;
  #seen: { readonly rpc: string; readonly untilMs: Millis } | undefined;
  /** While this is false, the member makes no calls, because it may be running on a copy of another member's data. */
  isSettled = false;

  constructor(context: ClusterContext) {
    this.#context = context;
  }

  /**
   * `formerRpc` is this member's address from its previous run. If a member with the same ID still responds there, this
   * process is running on a copy of that member's data.
   */
  start(formerRpc: string | undefined): void {
    if (formerRpc === undefined || formerRpc === this.#context.options.addresses.rpc) this.isSettled = true;
    else this.ask(formerRpc);
  }

  /**
   * Checks which member responds at `rpc`, an address that is recorded under this member's ID. If `rpc` is not this
   * member's current address, either this member has moved or another member has the same ID.
   */
  ask(rpc: string): void {
    if (rpc === this.#context.options.addresses.rpc) return;
    if (this.#isStarting()) this.isSettled = false;
    this.#context.call({ kind: 'looking-for-namesake' }, rpc, this.#context.hello(), askTimeoutMs, null);
  }

  answered(result: CallResult): void {
    const context = this.#context;
    const rival = result.ok && result.value.kind === 'hello' && this.#isNamesake(result.value) ? result.value : null;
    const isYounger = rival !== null && (rival.upMs === 0 || rival.upMs >= context.upMs);
    if (rival !== null && isYounger && this.#isStarting()) {
      this.isSettled = false;
      // Stores the duplicate member's address, so that this member checks it first after a restart.
      context.write(memberWrite({ ...context.selfRecord(), rpc: rival.rpc }));
      context.emit({ kind: 'stay-out', reason: describeStayingOut(rival.rpc) });
      return;
    }
    if (rival !== null) this.met(rival);
    this.isSettled = true;
  }

  /** Called when another member reports its ID and address. */
  met(other: Pick<HelloRequest, 'member' | 'rpc'>): void {
    const { nowMs } = this.#context;
    const { rpc } = other;
    if (!this.#isNamesake(other)) return;
    const isKnown = this.#seen?.rpc === rpc && nowMs < this.#seen.untilMs;
    this.#seen = { rpc, untilMs: nowMs + rememberedMs };
    if (!isKnown) this.#context.observe({ kind: 'health-warning', reason: describeNamesake(rpc).text });
  }

  warnings(): readonly Warning[] {
    const seen = this.#seen;
    return seen === undefined || this.#context.nowMs >= seen.untilMs ? [] : [describeNamesake(seen.rpc)];
  }

  #isStarting(): boolean {
    return this.#context.upMs < startingMs;
  }

  #isNamesake({ member, rpc }: Pick<HelloRequest, 'member' | 'rpc'>): boolean {
    const { self, options } = this.#context;
    return member === self && rpc !== '' && rpc !== options.addresses.rpc;
  }
}

function describeNamesake(rpc: string): Warning {
  return warning(
    'same-member-id',
    [rpc],
    `the member at ${rpc} has the same member ID as this one, since one runs on a copy of the other's data folder`,
    ': stop one of them, and start it again with an empty data folder',
  );
}

function describeStayingOut(rpc: string): string {
  return (
    `the member at ${rpc} is running and has the same member ID, since one runs on a copy of the other's data folder. ` +
    'This one was started later and stays out of the cluster. Start it with an empty data folder, or stop the other one first'
  );
}
