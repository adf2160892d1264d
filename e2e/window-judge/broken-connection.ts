/**
 * Follows the alerts of a simulated cluster as a connection does that opens late, and may be lost. Like a real one, it
 * begins each stream with what the member still has from its present run.
 */
import { eventAccounts, type AlertAccount } from '../../electron/contract/alert-account.ts';
import { applyChanges } from '../../electron/contract/apply-change.ts';
import type { HostState } from '../../electron/contract/state.ts';
import { aConnection, aHost } from '../../electron/contract/testing/states.ts';
import { AlertLog } from '../../electron/watch/alert-log.ts';
import type { Member } from '../../member/daemon/compose/member.ts';
import { LateConnection } from './late-connection.ts';
import type { SimulatedCluster } from './simulated-cluster.ts';

export class BrokenConnection {
  /** While this is true, the connection reaches no member. */
  isLost = false;
  readonly #cluster: SimulatedCluster;
  readonly #views: LateConnection;
  readonly #log: AlertLog;
  /** The last sequence number of each open stream. */
  readonly #streams = new Map<Member, number>();
  #state: HostState;

  constructor(cluster: SimulatedCluster) {
    const connection = { settings: aConnection(), reach: [], lacks: [], rollout: null, tunnel: null };
    this.#cluster = cluster;
    this.#views = new LateConnection(cluster);
    this.#state = aHost({ connection, topics: [] });
    this.#log = new AlertLog({
      nameOf: cluster.nameOf,
      isObserved: () => this.#streams.size > 0,
      causeOf: () => null,
      delayPerMemberMs: () => cluster.options.delayPerMemberMs,
      hasBacklog: (name) => this.#state.topics.some(({ topic, pending }) => topic === name && pending > 0),
      isRemote: true,
    });
  }

  /** Returns what the connection would say about each event now. */
  read(): readonly AlertAccount[] {
    const { members, wallMs } = this.#cluster;
    const running = members.flatMap(({ member, process }) => (process.state === 'running' ? (member ?? []) : []));
    this.#follow(this.isLost ? [] : running);
    this.#log.tick(wallMs, false);

    if (!this.isLost) this.#state = { ...this.#state, ...this.#views.read() };
    const changes = this.#log.changed().map((value) => ({ part: 'alert' as const, value }));
    this.#state = applyChanges(this.#state, changes);
    return eventAccounts(this.#state);
  }

  #follow(reached: readonly Member[]): void {
    for (const member of this.#streams.keys()) {
      if (!reached.includes(member)) this.#streams.delete(member);
    }
    this.#log.noteStreams(this.#cluster.wallMs);

    for (const member of reached) {
      const seq = this.#streams.get(member) ?? 0;
      const observations = member.observations.after(seq);
      this.#streams.set(member, observations.at(-1)?.seq ?? seq);
      this.#log.noteStreams(this.#cluster.wallMs);

      for (const observation of observations) this.#log.observe(observation);
    }
  }
}
