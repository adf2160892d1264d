/**
 * An alert node's state for each group. Nearly all groups are *calm*: they have always been OK. Such a group is only a
 * few entries in arrays, and gets its `AlertState` when somebody asks for it.
 */
import type { Millis } from '../../../../base/time/deadline.ts';
import { GroupNumbers } from '../../../engine/group-numbers.ts';
import { GroupStates } from '../../../engine/group-states.ts';
import type { Group, GroupTable } from '../../../engine/groups.ts';
import type { AlertNode } from '../alert.ts';
import { AlertState, type Siblings } from '../state/alert-state.ts';

/** What an `AlertState` takes beyond a calm group. */
const wholeStateBytes = 550;

export class AlertStates {
  private readonly node: AlertNode;
  private readonly groups: GroupTable;
  /** A group is either here, or in `calmIds`. */
  private readonly whole = new GroupStates<AlertState>();
  private readonly calmIds = new GroupStates<string>();

  // These are the fields of the same names in the parts of `AlertState`. They count only while a group is calm.
  private readonly name = new GroupStates<string>();
  private readonly siblings = new GroupStates<Siblings>();
  private readonly time = new GroupNumbers();
  private readonly interval = new GroupNumbers();
  private readonly heardMs = new GroupNumbers();
  private readonly coldUntil = new GroupNumbers();

  constructor(node: AlertNode, groups: GroupTable) {
    this.node = node;
    this.groups = groups;
  }

  get size(): number {
    return this.whole.size + this.calmIds.size;
  }

  get extraBytes(): number {
    return this.whole.size * wholeStateBytes;
  }

  /** The ID of the group's alert. Undefined unless the group is calm. */
  calmId(group: number): string | undefined {
    return this.calmIds.get(group);
  }

  /** Records another OK of a calm group, as `DataClock.hear` would. Returns false if that needs its whole state. */
  hearCalm(group: number, time: number, nowMs: Millis): boolean {
    const before = this.time.get(group);
    const watchedSiblings = this.siblings.get(group)?.watched.size ?? 0;
    if (time < before || watchedSiblings > 0) return false;

    if (before !== 0 && time > before) this.interval.set(group, time - before);
    this.time.set(group, time);
    this.heardMs.set(group, nowMs);
    return true;
  }

  /** Gives up the state's object if the group is calm. The caller must not use it afterwards. */
  rest(state: AlertState): void {
    // An inhibitor asks its group's state whether it is active.
    if (!state.isCalm || this.node.inhibits.length > 0) return;

    const { number } = state.group;
    this.whole.delete(state.group);
    this.calmIds.set(number, state.identity.id);

    this.name.set(number, state.identity.name);
    if (state.siblings !== undefined) this.siblings.set(number, state.siblings);
    this.time.set(number, state.data.time);
    this.interval.set(number, state.data.interval);
    this.heardMs.set(number, state.data.heardMs);
    this.coldUntil.set(number, state.data.coldUntil);
  }

  /** The group keeps the returned object until the next `rest`. */
  get(group: number): AlertState | undefined {
    if (this.calmId(group) !== undefined) this.set(group, this.rebuild(group));
    return this.whole.get(group);
  }

  set(group: number, state: AlertState): void {
    this.calmIds.delete(state.group);
    this.siblings.delete(state.group);
    this.whole.set(group, state);
  }

  delete(group: Group): AlertState | undefined {
    const state = this.get(group.number);
    this.whole.delete(group);
    return state;
  }

  *numbers(): Iterable<number> {
    for (let group = 0; group < this.groups.size; group++) {
      if (this.calmId(group) !== undefined || this.whole.get(group) !== undefined) yield group;
    }
  }

  /** Leaves out the calm groups. */
  values(): Iterable<AlertState> {
    return this.whole.values();
  }

  /** All groups, for reading. */
  *peekAll(): Iterable<Readonly<AlertState>> {
    for (const group of this.numbers()) yield this.whole.get(group) ?? this.rebuild(group);
  }

  private rebuild(group: number): AlertState {
    const name = this.name.get(group) ?? '';
    const state = new AlertState(this.node, this.groups.at(group), name, this.calmId(group) ?? '');

    const siblings = this.siblings.get(group);
    if (siblings !== undefined) state.joinSiblings(siblings);

    state.data.resume(this.time.get(group), this.interval.get(group), this.heardMs.get(group));
    state.data.keepColdUntil(this.coldUntil.get(group));
    return state;
  }
}
