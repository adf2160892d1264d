/** Lets the open alerts of a node with `.inhibit()` hold back other alerts (rule D34). */
import type { Inhibitor } from '../../../../alerts/publishing/inhibitors.ts';
import { placeAfterSeconds } from '../../../../alerts/publishing/place.ts';
import { ownOf } from '../../../../base/values/own-members.ts';
import type { Group } from '../../../engine/groups.ts';
import type { AlertScope } from '../definition/alert-scope.ts';
import { isOwnEvent } from '../definition/node-topics.ts';
import type { AlertState } from '../state/alert-state.ts';

export class InhibitingGroups {
  readonly #scope: AlertScope;
  readonly #own = new Map<Group, readonly Inhibitor[]>();
  /** The inhibitors of groups that only other members know yet, by group ID. */
  readonly #borrowed = new Map<string, readonly Inhibitor[]>();

  constructor(scope: AlertScope) {
    this.#scope = scope;
  }

  /** Call this for a new group. Its own inhibitors replace borrowed ones. */
  add(state: AlertState): void {
    const { group, identity } = state;
    const inhibitors = this.#register(identity.id, group.tags.toRecord(), {
      isActive: () => this.#isActive(state),
      lastEventNs: () => state.published.sentNs,
    });
    this.#own.set(group, inhibitors);

    this.#remove(this.#borrowed.get(group.id));
    this.#borrowed.delete(group.id);
  }

  /** Until a group has had data here, the alert that other members have raised for it inhibits. */
  borrow(isKnown: (groupId: string) => boolean): void {
    const { live } = this.#scope.context.environment;
    const { topic } = this.#scope.topics;
    if (live === undefined) return;

    for (const { id, origin } of live.topics.openAlerts(topic)) {
      if (origin === null || !isOwnEvent(this.#scope, topic, origin)) continue;
      if (isKnown(origin.group) || this.#borrowed.has(origin.group)) continue;

      const borrowed = this.#register(id, origin.tags, { isActive: () => live.topics.isFiring(topic, id, 0n) });
      this.#borrowed.set(origin.group, borrowed);
    }
  }

  delete(group: Group): void {
    this.#remove(this.#own.get(group));
    this.#own.delete(group);
  }

  close(): void {
    for (const inhibitors of [...this.#own.values(), ...this.#borrowed.values()]) this.#remove(inhibitors);
  }

  #remove(inhibitors: readonly Inhibitor[] = []): void {
    for (const inhibitor of inhibitors) this.#scope.context.environment.alerts.inhibitors.remove(inhibitor);
  }

  #isActive(state: AlertState): boolean {
    const { context, topics } = this.#scope;
    const { live, clock } = context.environment;
    if (state.inhibitsByOwnData) return live === undefined || state.data.isAlive(clock.monotonicMs());

    // A member that lags may judge the inhibited alert's backlog before this one's.
    return live?.topics.isFiring(topics.topic, state.identity.id, placeAfterSeconds(state.data.time)) === true;
  }

  #register(
    id: string,
    groupTags: Inhibitor['tags'],
    activity: Pick<Inhibitor, 'isActive' | 'lastEventNs'>,
  ): readonly Inhibitor[] {
    const { taskId, alerts } = this.#scope.context.environment;
    const alert = { task: taskId, id };

    return this.#scope.node.inhibits.map(({ category, equalTags }) => {
      const tags = Object.fromEntries(equalTags.map((tag) => [tag, ownOf(groupTags, tag) ?? '']));
      return alerts.inhibitors.add({ category, alert, tags, ...activity });
    });
  }
}
