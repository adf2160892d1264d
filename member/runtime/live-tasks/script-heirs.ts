/**
 * Like `heirs.ts`, for the handlers in a script (rule D54). Their topics go with their task's name, so the new task finds
 * no record of the old one's open alerts. This keeps them, until the new task has ended them or they count as absent.
 */
import type { Millis } from '../../base/time/deadline.ts';
import type { AttachedAlert, AttachedRun, OpenGroup } from '../../pipeline/ports/attached-run.ts';

/** An open alert that a running node has inherited. */
export interface Inherited extends OpenGroup {
  readonly task: string;
  readonly alert: AttachedAlert;
}

const scriptNodesOf = ({ alerts }: AttachedRun) => alerts.filter(({ inlineTopic }) => inlineTopic !== '');

export class ScriptHeirs {
  readonly #nowMs: () => Millis;
  /** By `ruleHash`, the node that has started last. `apply` and the app start the new task beside the old one. */
  readonly #running = new Map<string, AttachedAlert>();
  /** By `ruleHash`, what a stopped node has left. */
  readonly #left = new Map<string, readonly OpenGroup[]>();
  /** By the alert's ID. */
  readonly #inherited = new Map<string, readonly Inherited[]>();

  constructor(nowMs: () => Millis) {
    this.#nowMs = nowMs;
  }

  noteStarted(task: string, run: AttachedRun): void {
    const nodes = scriptNodesOf(run);
    for (const alert of nodes) {
      const { ruleHash } = alert;
      const open = this.#left.get(ruleHash) ?? this.#running.get(ruleHash)?.openGroups() ?? [];
      for (const one of open)
        if (alert.hasIdOf(one)) this.#inherited.set(one.event, [...this.of(one.event), { ...one, task, alert }]);
    }

    for (const alert of nodes) {
      this.#left.delete(alert.ruleHash);
      this.#running.set(alert.ruleHash, alert);
    }
  }

  noteStopped(run: AttachedRun): void {
    for (const [ruleHash, open] of this.#left) if (!open.some(this.#isCurrent)) this.#left.delete(ruleHash);

    for (const alert of scriptNodesOf(run)) {
      const passedOn = new Map(alert.openGroups().map((one) => [one.event, one]));
      for (const event of this.#inherited.keys()) {
        const [own] = this.#drop(event, (one) => one.alert === alert);
        if (own !== undefined && !passedOn.has(event)) passedOn.set(event, own);
      }

      // Otherwise a later node has inherited from this one already.
      if (this.#running.get(alert.ruleHash) !== alert) continue;
      this.#running.delete(alert.ruleHash);
      if (passedOn.size > 0) this.#left.set(alert.ruleHash, [...passedOn.values()].map(asOpenGroup));
    }
  }

  /** The task has published an OK with this ID. */
  noteEnded(task: string, event: string): void {
    if (this.#inherited.has(event)) this.#drop(event, (one) => one.task === task);
  }

  of(event: string): readonly Inherited[] {
    return this.#inherited.get(event)?.filter(this.#isCurrent) ?? [];
  }

  /** Returns those that it has dropped. */
  #drop(event: string, isMeant: (one: Inherited) => boolean): readonly Inherited[] {
    const all = this.of(event);
    const kept = all.filter((one) => !isMeant(one));
    if (kept.length === 0) this.#inherited.delete(event);
    else this.#inherited.set(event, kept);

    return all.filter(isMeant);
  }

  readonly #isCurrent = ({ untilMs }: OpenGroup): boolean => untilMs > this.#nowMs();
}

/** Without the stopped node, which holds all its task's state. */
const asOpenGroup = ({ event, name, group, tags, groupEvent, untilMs }: OpenGroup): OpenGroup => ({
  event,
  name,
  group,
  tags,
  groupEvent,
  untilMs,
});
