/** The actions of a scenario that change who is in the lab and in its cluster. */
import { removeMember } from '../../../member/api/routes/cluster.ts';
import { ok } from '../../../member/base/errors/result.ts';
import { memberState } from '../../watch/member-state.ts';
import { addToCluster } from '../formation.ts';
import { clientOf } from '../lab-context.ts';
import { failure, noSuchMember } from '../lab-error.ts';
import type { Lab } from '../lab.ts';
import { findMember } from '../provisioning/plan.ts';
import { clustersOf, regrouping, type Cluster } from './clusters.ts';
import { inOrder, type Done } from './in-order.ts';

export class MemberActions {
  private readonly lab: Lab;
  /** The members that the scenario has added, and those among them that it has started alone. */
  private readonly added = new Set<string>();
  private readonly lone = new Set<string>();
  /** Null until the scenario joins or removes a member with a command. */
  private clustersBefore: readonly Cluster[] | null = null;

  constructor(lab: Lab) {
    this.lab = lab;
  }

  get hasChanged(): boolean {
    return this.lone.size > 0 || this.clustersBefore !== null;
  }

  async add(): Done {
    const added = await this.lab.members.add();
    if (added.ok) this.added.add(added.value);
    return added;
  }

  /** Starts only the missing ones, so that a repeated step adds no more. */
  async startLone(count: number): Done {
    while (this.stillHere(this.lone).length < count) {
      const added = await this.lab.members.addLone();
      if (!added.ok) return added;
      this.added.add(added.value);
      this.lone.add(added.value);
    }
    return this.readClusters();
  }

  /** Call this before a member joins or leaves. Refuses to end a cluster of the user's, whose handlers would be lost. */
  prepareChange(leaving: string | null): Awaited<Done> {
    const now = clustersOf(this.lab.store.state.members);
    this.clustersBefore ??= now;

    const cluster = now.find(({ members }) => leaving !== null && members.includes(leaving));
    const own = cluster?.members.filter((name) => !this.added.has(name)) ?? [];
    if (own.length !== 1 || own[0] !== leaving) return ok(undefined);
    return failure('refused', `${leaving} is the last of the lab's own members in its cluster, so it must stay`);
  }

  /** Removes and joins members until they form exactly these clusters. */
  async regroup(wanted: readonly Cluster[]): Done {
    const present = wanted.map(({ id, members }) => ({ id, members: this.stillHere(members) }));
    const { leaving, joining } = regrouping(present, clustersOf(this.lab.store.state.members));
    if (leaving.length + joining.length === 0) return ok(undefined);

    this.prepareChange(null);
    return inOrder([
      ...leaving.map((name) => () => this.leave(name)),
      ...joining.map(
        ({ name, through }) =>
          () =>
            this.join(name, through),
      ),
      () => this.readClusters(),
    ]);
  }

  /** The cluster is read twice, because the first call may get a reading that began before the change. */
  async readClusters(): Done {
    await this.lab.running?.watch.readNow();
    await this.lab.running?.watch.readNow();
    return ok(undefined);
  }

  putBack(): Done {
    const { clustersBefore, lab } = this;
    return inOrder([
      ...this.stillHere(this.added).map((name) => () => lab.members.remove(name)),
      async () => (clustersBefore === null ? ok(undefined) : this.regroup(clustersBefore)),
    ]);
  }

  leave(name: string): Done {
    const id = memberState(this.lab, name)?.id ?? name;
    return this.lab.act(`kapacitorctl member remove ${id}`, async ({ context: { plan } }) => {
      const member = findMember(plan, name);
      if (member === undefined) return noSuchMember(name);

      const removed = await clientOf(plan, member).send(removeMember(id));
      return removed.ok ? removed : failure('refused', `${name} did not leave: ${removed.error.message}`);
    });
  }

  join(name: string, through: string): Done {
    return this.lab.act(`kapacitorctl member add ${name}:9091`, async ({ context }) => {
      const member = findMember(context.plan, name);
      const adder = findMember(context.plan, through);
      if (member === undefined || adder === undefined) return noSuchMember(member === undefined ? name : through);

      const added = await addToCluster(context, adder, member);
      return added.ok ? added : failure('refused', `${name} did not join: ${added.error}`);
    });
  }

  private stillHere(names: Iterable<string>): readonly string[] {
    return [...names].filter((name) => memberState(this.lab, name) !== undefined);
  }
}
