/** Traces a handler's message back to the alert nodes that it tells of, also through groups and summaries. */
import type { AlertEvent } from '../../../../member/alerts/model/event.ts';
import type { Level, Publication } from '../../../../member/alerts/model/publication.ts';
import { keyOf, type Roster } from '../../../../member/alerts/model/roster.ts';
import type { PipelineDefinition } from '../../../../member/pipeline/definition.ts';
import { AlertNode } from '../../../../member/pipeline/nodes/alert/alert.ts';
import type { RunnableProject } from '../project/runnable-project.ts';
import { alertNodeKey } from '../../script-tests/run-test.ts';
import { topicsBefore } from './why-not-sent.ts';
import type { TopicsApi } from '../../../../member/runtime/topics/topics-api.ts';

export interface SeenAlert {
  /** See `alertNodeKey`. */
  readonly node: string;
  readonly level: Level;
}

interface Raised extends SeenAlert {
  readonly topic: string;
  readonly task: string;
  /** See `keyOf`. */
  readonly key: string;
  message: string;
}

/** The alert nodes that a test should make fire. It can't see one that only inhibits, or only marks points. */
export function visibleAlerts({ nodes }: PipelineDefinition): readonly AlertNode[] {
  const alerts = nodes.filter((node) => node instanceof AlertNode).sort((a, b) => a.id - b.id);
  const sending = alerts.filter(({ topic, handlers }) => topic !== '' || handlers.length > 0);
  return sending.length > 0 ? sending : alerts;
}

export class SeenAlerts {
  readonly #project: RunnableProject;
  readonly #topicsBefore: ReturnType<typeof topicsBefore>;
  /** For each alert's ID, the last event of each node at each level. */
  readonly #raised = new Map<string, Raised[]>();

  constructor(project: RunnableProject) {
    this.#project = project;
    this.#topicsBefore = topicsBefore(project.handlers);
  }

  /** Returns the key of the node that has published it. */
  notePublished(publication: Publication): string {
    const { topic, task, event, level, message } = publication;
    const [key, node] = [keyOf(event), alertNodeKey(task, this.#nodeOf(publication))];
    const all = this.#raised.get(key) ?? [];
    this.#raised.set(key, all);
    const known = all.find((one) => one.node === node && one.topic === topic && one.level === level);
    if (known === undefined) all.push({ node, level, topic, task, key, message });
    else known.message = message;
    return node;
  }

  /** Call this when the event is sent. */
  behind({ topic, id, task, level, details, isGroup }: AlertEvent, topics: TopicsApi): readonly SeenAlert[] {
    if (isGroup === true) return this.#listedIn(topics.published(topic, id)?.origin?.roster, topics);
    if (task !== '') return this.#reaching(topic, keyOf(id), level).filter((one) => one.task === task);
    // The details of a summary are the messages that it has collected.
    const way = this.#topicsBefore(topic);
    const collected = `\n${details}\n`;
    return [...this.#raised.values()]
      .flat()
      .filter((one) => way.has(one.topic) && collected.includes(`\n${one.message}\n`));
  }

  #listedIn(roster: Roster | null | undefined, topics: TopicsApi): readonly SeenAlert[] {
    if (!roster) return [];
    return [...roster.alerts.filter(({ isHeld }) => !isHeld), ...(roster.news ?? [])].flatMap(({ key, level }) => {
      if (this.#raised.has(key)) return this.#reaching(roster.topic, key, level);
      const group = topics.events(roster.topic, 'OK')?.find(({ id }) => keyOf(id) === key);
      return this.#listedIn(group && topics.published(roster.topic, group.id)?.origin?.roster, topics);
    });
  }

  #reaching(topic: string, key: string, level: Level): readonly Raised[] {
    const way = this.#topicsBefore(topic);
    return (this.#raised.get(key) ?? []).filter((one) => one.level === level && way.has(one.topic));
  }

  /** A node's own topic ends in its name. */
  #nodeOf({ task, topic, node: ordinal }: Publication): string {
    const nodes = this.#project.tasks.find(({ id }) => id === task)?.definition.nodes ?? [];
    const named = nodes.find((node) => node instanceof AlertNode && node.topic === topic && node.ordinal === ordinal);
    return named?.name ?? topic.slice(topic.lastIndexOf(':') + 1);
  }
}
