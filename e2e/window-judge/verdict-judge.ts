/** Checks the verdict of the open window and that of a connection against the receiver, and against each other. */
import type { HostState } from '../../electron/contract/state.ts';
import type { Verdict, verdictOf } from '../../electron/contract/verdict/verdict.ts';
import { failing, owedHosts } from './false-claims.ts';
import { LateConnection } from './late-connection.ts';
import type { SimulatedCluster } from './simulated-cluster.ts';
import type { Trouble } from './troubles.ts';

/** A member calls an alert late after 5 s, and the event must first reach it. */
const overdueMs = 8_000;
/** Only the open window has seen a member go silent. The connection knows once gossip has noticed. */
const gossipMs = 30_000;

export class VerdictJudge {
  /** What the members have had time to notice. */
  expected: Trouble | 'mended' | null = null;
  readonly #cluster: SimulatedCluster;
  readonly #verdictOf: typeof verdictOf;
  #connection: LateConnection | null = null;
  #agreedAtMs = 0;

  constructor(cluster: SimulatedCluster, judged: typeof verdictOf) {
    this.#cluster = cluster;
    this.#verdictOf = judged;
  }

  connect(): void {
    this.#connection = new LateConnection(this.#cluster);
    this.#agreedAtMs = this.#cluster.world.nowMs;
  }

  /** Call this right after the window has asked the members. */
  look(host: HostState): { readonly verdict: Verdict; readonly untrue: readonly string[] } {
    const verdict = this.#verdictOf(host);
    const own = this.#falseVerdict(verdict).map((text) => `the window ${text}`);
    if (this.#connection === null) return { verdict, untrue: own };
    const { world, startedAt } = this.#cluster;
    const seen = this.#connection.read();
    const other = this.#verdictOf(seen);
    if (other.state === verdict.state) this.#agreedAtMs = world.nowMs;
    const patienceMs = other.problems.some(({ code }) => code === 'member-unreachable') ? gossipMs : 0;
    const isMisdated = seen.members.some(
      ({ name, process, report }) =>
        process === 'running' && Math.abs((report?.startedAt ?? Number.NaN) - (startedAt.get(name) ?? 0)) > 3_000,
    );
    const found = failing({
      [`says ${other.state}, and the window ${verdict.state}`]: world.nowMs - this.#agreedAtMs > patienceMs,
      'has the wrong time for the start of a member': isMisdated,
    });
    return {
      verdict,
      untrue: [...own, ...[...found, ...this.#falseVerdict(other)].map((text) => `the connection ${text}`)],
    };
  }

  #falseVerdict({ state, cause, problems }: Verdict): readonly string[] {
    const { expected } = this;
    const owed = owedHosts(this.#cluster, overdueMs);
    const trouble = expected === 'mended' ? null : expected;
    const isDown = this.#cluster.members.some(({ process }) => process.state !== 'running');
    return failing({
      [`is green, although the receiver is owed ${owed.join(', ')}`]: state === 'good' && owed.length > 0,
      'is green, although a member is down': state === 'good' && isDown,
      [`is green, although ${trouble?.name}`]: state === 'good' && trouble !== null,
      [`does not say that ${trouble?.name}`]:
        trouble !== null && !problems.some(({ code }) => trouble.codes.includes(code)),
      [`is not green, although all is mended: ${cause?.text}`]: state !== 'good' && expected === 'mended',
    });
  }
}
