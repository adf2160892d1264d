/**
 * Follows the new and changed tasks through a comparison. That one loses no page means little if it raises no alert, or
 * if no handler sends its alerts.
 */
import type { AlertEvent } from '../../../../member/alerts/model/event.ts';
import type { Level, Publication } from '../../../../member/alerts/model/publication.ts';
import { AlertNode } from '../../../../member/pipeline/nodes/alert/alert.ts';
import type { RunWatch } from '../../../../member/pipeline/engine/machine.ts';
import type { RunnableProject } from '../project/runnable-project.ts';
import { alertNodeKey } from '../../script-tests/run-test.ts';
import { ConditionValues } from './condition-values.ts';
import { SeenAlerts } from './seen-alerts.ts';
import type { TopicsApi } from '../../../../member/runtime/topics/topics-api.ts';

interface Raised {
  /** How often an ID has left OK. */
  count: number;
  readonly open: Set<string>;
  readonly levels: Set<Level>;
}

export class ChangedRules {
  readonly #tasks = new Map<string, { readonly alerts: readonly AlertNode[]; readonly values: ConditionValues }>();
  readonly #seen: SeenAlerts;
  /** These two have the keys of alert nodes. */
  readonly #raised = new Map<string, Raised>();
  readonly #unsent = new Set<string>();

  constructor(project: RunnableProject, base: RunnableProject) {
    this.#seen = new SeenAlerts(project);
    const before = new Map(base.tasks.map(({ id, source }) => [id, source]));
    for (const { id, source, definition } of project.tasks) {
      if (before.get(id) === source) continue;
      const alerts = definition.nodes
        .filter((node) => node instanceof AlertNode)
        .filter(({ topic, handlers }) => topic !== '' || handlers.length > 0);
      this.#tasks.set(id, { alerts, values: new ConditionValues(alerts) });
    }
  }

  watchOf(task: string): RunWatch | undefined {
    return this.#tasks.get(task)?.values;
  }

  notePublished(publication: Publication): void {
    const { task, event, level } = publication;
    if (!this.#tasks.has(task)) return;
    const node = this.#seen.notePublished(publication);
    if (level === 'OK') {
      this.#raised.get(node)?.open.delete(event);
      return;
    }
    if (!this.#raised.has(node)) this.#unsent.add(node);
    const raised = this.#raised.get(node) ?? { count: 0, open: new Set(), levels: new Set() };
    this.#raised.set(node, raised);
    if (!raised.open.has(event)) raised.count++;
    raised.open.add(event);
    raised.levels.add(level);
  }

  noteSent(event: AlertEvent, topics: TopicsApi): void {
    if (this.#unsent.size === 0) return;
    for (const { node, level } of this.#seen.behind(event, topics)) if (level !== 'OK') this.#unsent.delete(node);
  }

  remarks(): readonly string[] {
    return [...this.#tasks].flatMap(([task, { alerts, values }]) => {
      if (alerts.length === 0) return [`The task ${task} publishes no alerts, so only a test can prove it.`];
      return alerts.flatMap((alert) => {
        const key = alertNodeKey(task, alert.name);
        const subject = alerts.length === 1 ? `The task ${task}` : `In the task ${task}, ${alert.name}`;
        const raised = this.#raised.get(key);
        if (raised !== undefined) return this.#unsent.has(key) ? [`${subject} ${unsentText(raised, alert)}`] : [];
        const unless = alert.category === '' ? '' : ', or only inhibited ones';
        return [`${subject} raised no alert${unless}. ${values.textOf(alert)}`];
      });
    });
  }
}

function unsentText({ count, levels }: Raised, { topic }: AlertNode): string {
  const [alerts, them, they] = count === 1 ? ['1 alert', 'it', 'It was'] : [`${count} alerts`, 'them', 'They were'];
  const place = topic === '' ? '' : `, in the topic ${topic}`;
  return `raised ${alerts}, and no handler sent ${them}. ${they} ${[...levels].join(' or ')}${place}.`;
}
