/** Describes what each node of a replay has done, and the events that it would have sent. */
import type { ViewStep } from '../../../member/base/rules/rule-view.ts';
import { AlertNode } from '../../../member/pipeline/nodes/alert/alert.ts';
import { FromNode } from '../../../member/pipeline/nodes/from.ts';
import type { PreviewEffect } from '../preview/outcome.ts';
import { describeNode } from './rule-reading.ts';
import type { Replayed } from './see-rule.ts';
import type { Traffic } from './traffic.ts';
import { shownValue } from './traffic.ts';

const mostEffects = 20;

export function stepsOf(
  { definition, nodes }: Replayed,
  traffic: Traffic,
  opened: string | undefined,
): readonly ViewStep[] {
  const byName = new Map(nodes.map((node) => [node.name, node]));

  const steps = definition.nodes.flatMap((node): ViewStep[] => {
    const counted = byName.get(node.name);
    if (counted === undefined || ['stream', 'batch', 'noop'].includes(node.kind)) return [];

    const { emitted, errors, lastError, sent, cutSent } = counted;
    const step = {
      node: node.name,
      ...describeNode(node, definition),
      measurement: node instanceof FromNode ? node.measurement : '',
      groups: traffic.of(node instanceof AlertNode ? (node.parents[0]?.name ?? '') : node.name).groups.size,
      received: counted.stats['collected'] ?? 0,
      passed: emitted,
      errors,
      lastError,
      effects: sent.slice(0, mostEffects).map(effectText),
      cutEffects: cutSent + Math.max(0, sent.length - mostEffects),
    };
    return [node.name === opened ? { ...step, points: traffic.points.toReversed() } : step];
  });

  return steps.sort((a, b) => a.line - b.line);
}

/** The kinds of a node's own handlers, and its topic. */
export function receiversOf({ topic, handlers }: AlertNode): string {
  const names = [...handlers.map(({ kind }) => kind), ...(topic === '' ? [] : [`topic ${topic}`])];
  return [...new Set(names)].join(', ');
}

function effectText(effect: PreviewEffect): string {
  switch (effect.kind) {
    case 'http-post':
      return `POST ${effect.target}  ${effect.body}`;
    case 'influx-write':
      return `write to ${effect.database}.${effect.retentionPolicy}: ${effect.lines.trimEnd()}`;
    case 'loopback':
      return `write back to ${effect.database}.${effect.retentionPolicy}: ${effect.lines.trimEnd()}`;
    case 'influx-query':
      return effect.statement;
    case 'scale':
      return `scale ${effect.name} to ${effect.replicas}`;
    case 'log': {
      const pairs = Object.entries({ ...effect.tags, ...effect.values });
      return ['log', effect.message, ...pairs.map(([name, value]) => `${name}=${shownValue(value)}`)].join(' ');
    }
  }
}
