/** Watches a simulated cluster as a connection does that has just been opened: it has seen nothing, and only asks. */
import type { HostState, LabMember } from '../../electron/contract/state.ts';
import { aMember } from '../../electron/contract/testing/states.ts';
import { mergeTopicLists, withClusterView } from '../../electron/watch/member-views.ts';
import type { SimulatedCluster } from './simulated-cluster.ts';

export class LateConnection {
  readonly #cluster: SimulatedCluster;
  #members: LabMember[];

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    const unseen = { process: 'unreachable', processSince: cluster.wallMs, seenAt: null, report: null } as const;
    this.#members = cluster.members.map(({ id }, index) => aMember(index + 1, { id, ...unseen }));
  }

  read(): Pick<HostState, 'members' | 'topics'> {
    const cluster = this.#cluster;
    const answers = cluster.members.map((member) => cluster.answerOf(member));
    this.#members = this.#members.map((shown, index) => {
      const answer = answers[index];
      if (answer === undefined) return { ...shown, process: 'unreachable' };
      return withClusterView({ ...shown, process: 'running' }, answer, cluster.nameOf, cluster.wallMs);
    });
    const first = cluster.members.find((_, index) => answers[index] !== undefined)?.member;
    return { members: this.#members, topics: first === undefined ? [] : mergeTopicLists(first.topics.owners(), []) };
  }
}
