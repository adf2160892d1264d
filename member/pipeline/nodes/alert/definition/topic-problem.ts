import type { PipelineNode } from '../../../graph/node.ts';
import { AlertNode } from '../alert.ts';

/** A template in a topic's name is never filled in, and no handler can be added to such a topic. */
export function topicProblem(node: PipelineNode): string | undefined {
  if (!(node instanceof AlertNode) || !node.topic.includes('{{')) return undefined;
  return `the topic '${node.topic}' can't be a template: publish to one topic, and give each of its handlers a match, such as "team" == 'db'`;
}

export function feedsSharedTopic(node: PipelineNode): boolean {
  return node instanceof AlertNode && node.topic !== '';
}
