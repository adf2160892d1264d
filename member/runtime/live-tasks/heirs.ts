/**
 * Finds the task that goes on with a rule after a rename or an undo (rule D54). That is its *heir*: it runs an alert node
 * with the same topic, data and conditions. Until the heir has had the group's next point, nobody knows that the fault
 * is over, so another rule's OK must go on waiting.
 */
import type { EventOrigin } from '../../alerts/model/register.ts';
import type { Question } from '../../alerts/publishing/opinions.ts';
import type { Millis } from '../../base/time/deadline.ts';
import type { AttachedAlert, AttachedRun } from '../../pipeline/ports/attached-run.ts';

type Runs = ReadonlyMap<string, { readonly run: AttachedRun }>;
type NodeName = Pick<Question, 'topic'> & Pick<EventOrigin, 'task' | 'node'>;

/** An alert node that has stopped with open alerts. `untilMs` is when it would have counted their groups as absent. */
type Stopped = Pick<AttachedAlert, 'topic' | 'node' | 'ruleHash'> & { readonly untilMs: Millis };

export class Heirs {
  readonly #runs: Runs;
  readonly #nowMs: () => Millis;
  /** By the task's ID. */
  readonly #stopped = new Map<string, readonly Stopped[]>();

  constructor(runs: Runs, nowMs: () => Millis) {
    this.#runs = runs;
    this.#nowMs = nowMs;
  }

  noteStopped(task: string, { alerts }: AttachedRun): void {
    const isCurrent = ({ untilMs }: Stopped): boolean => untilMs > this.#nowMs();
    for (const [id, nodes] of this.#stopped) {
      if (nodes.some(isCurrent)) break;
      this.#stopped.delete(id);
    }

    const open = alerts
      .filter(({ topic }) => topic !== '')
      .map((alert) => {
        const untilMs = alert.openGroups().reduce((latestMs, group) => Math.max(latestMs, group.untilMs), 0);
        return { topic: alert.topic, node: alert.node, ruleHash: alert.ruleHash, untilMs };
      })
      .filter(isCurrent);
    if (open.length === 0) return;

    this.#stopped.delete(task);
    this.#stopped.set(task, open);
  }

  /** The running nodes that go on with a node that has stopped. */
  of(name: NodeName): readonly { readonly task: string; readonly alert: AttachedAlert }[] {
    const stopped = this.#stoppedAs(name);
    if (stopped === undefined) return [];

    const isHeir = ({ topic, ruleHash }: AttachedAlert): boolean =>
      topic === stopped.topic && ruleHash === stopped.ruleHash;
    return [...this.#runs].flatMap(([task, { run }]) => run.alerts.filter(isHeir).map((alert) => ({ task, alert })));
  }

  /** Whether two nodes are the same rule. The earlier one may still run, because `apply` starts the new task first. */
  isSameRule(earlier: NodeName, heir: NodeName): boolean {
    const hash = (this.#runningAs(earlier) ?? this.#stoppedAs(earlier))?.ruleHash;
    return hash !== undefined && hash === this.#runningAs(heir)?.ruleHash;
  }

  /** Whether this node runs here, and has other data or conditions than that one. */
  runsBeside(other: NodeName, own: NodeName): boolean {
    return this.#runningAs(other) !== undefined && !this.isSameRule(other, own);
  }

  #runningAs({ task, topic, node }: NodeName): AttachedAlert | undefined {
    return this.#runs.get(task)?.run.alerts.find((one) => one.topic === topic && one.node === node);
  }

  #stoppedAs({ task, topic, node }: NodeName): Stopped | undefined {
    const found = this.#stopped.get(task)?.find((one) => one.topic === topic && one.node === node);
    return found !== undefined && found.untilMs > this.#nowMs() ? found : undefined;
  }
}
