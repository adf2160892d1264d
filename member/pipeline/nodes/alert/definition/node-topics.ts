/** Works out where an alert node's events go (rule D13). */
import type { HandlerSpec } from '../../../../alerts/model/event.ts';
import type { EventOrigin } from '../../../../alerts/model/register.ts';
import { scriptTopicOf } from '../../../../alerts/model/script-topic.ts';
import { inlineTopicName } from '../../../../base/rules/script-topic.ts';
import { inlineSpecs } from '../../../../handlers/routes/inline-specs.ts';
import type { PipelineEnvironment } from '../../../environment.ts';
import type { NodeTopics } from '../../../ports/attached-run.ts';
import type { AlertNode } from '../alert.ts';
import type { AlertScope } from './alert-scope.ts';

/** The name of the topic that holds the handlers in an alert node's script. */
export function inlineTopicOf({ taskMaster, taskId }: PipelineEnvironment, node: string): string {
  return inlineTopicName(taskId, node, taskMaster);
}

export function alertNodesOf(
  node: AlertNode,
  environment: PipelineEnvironment,
): { readonly topics: NodeTopics; readonly handlers: readonly HandlerSpec[] } {
  const { alerts, sharesHandler, taskId } = environment;
  const inlineTopic = inlineTopicOf(environment, node.name);
  const specs = inlineSpecs(node.handlers, alerts.globalHandlers(), inlineTopic);
  const shared = specs.filter(({ kind }) => sharesHandler?.(kind) === true);
  const scriptTopic = shared.length === 0 ? '' : scriptTopicOf(taskId, node.mark, shared);
  return {
    handlers: specs.map((spec) => (shared.includes(spec) ? { ...spec, scriptTopic } : spec)),
    topics: {
      inlineTopic: specs.length === 0 ? '' : inlineTopic,
      scriptTopic,
      topic: node.topic || scriptTopic,
      node: node.topic === '' && scriptTopic !== '' ? 0 : node.ordinal,
    },
  };
}

/** The script topic comes first: after a crash in between, it would take the inline topic's level for sent. */
export function allTopicsOf({ inlineTopic, scriptTopic, topic }: NodeTopics): readonly string[] {
  return [...new Set([scriptTopic, inlineTopic, topic])].filter((name) => name !== '');
}

/** A script topic has only one node, whatever its number is on each member. */
export function nodeIn(topic: string, { scriptTopic, node }: NodeTopics): number {
  return topic !== '' && topic === scriptTopic ? 0 : node;
}

/** Whether this node has published the event in that topic, on this member or another one. */
export function isOwnEvent(
  { context, topics }: AlertScope,
  topic: string,
  origin: EventOrigin | null | undefined,
): boolean {
  if (origin?.task !== context.environment.taskId || origin.via !== null) return false;
  return topic === topics.inlineTopic || origin.node === nodeIn(topic, topics);
}
