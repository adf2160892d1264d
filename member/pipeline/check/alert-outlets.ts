/** Works out which alerts a script can raise, so that a plan can tell which open ones it can no longer end. */
import type { PipelineDefinition } from '../definition.ts';
import { noNames } from '../editing/data-names.ts';
import type { PipelineNode } from '../graph/node.ts';
import { AlertNode } from '../nodes/alert/alert.ts';
import { FromNode } from '../nodes/from.ts';
import { QueryNode } from '../nodes/query/query.ts';
import { hasKnownGroups, inputShapes } from './shapes.ts';

interface Part {
  readonly kind: 'text' | 'tag' | 'other';
  readonly text: string;
}

const plain = (text: string): Part => ({ kind: 'text', text });

/** Has the form of `AlertOutlet`. */
export function alertOutlets(
  task: string,
  { nodes }: PipelineDefinition,
): readonly { topic: string; id: readonly Part[] }[] {
  const inputOf = inputShapes(nodes, noNames);
  return nodes
    .filter((node) => node instanceof AlertNode)
    .flatMap((node) => {
      const id = node.messageId.split(/\{\{(.*?)\}\}/s).flatMap((text, at): readonly Part[] => {
        if (at % 2 === 0) return text === '' ? [] : [plain(text)];
        const action = text.trim().replace(/\s+/g, ' ');
        const [, quoted, tag = quoted] = /^(?:index \.Tags "([^"]*)"|\.Tags\.(\w+))$/.exec(action) ?? [];
        if (tag !== undefined) return [{ kind: 'tag', text: tag }];
        if (action === '.TaskName') return [plain(task)];
        if (action === '.Name') return [nameOf(node)];
        const groups = inputOf(node).groups.toSorted();
        if (action === '.Group' && hasKnownGroups(node) && !groups.includes('*')) return groupOf(groups);
        return [
          { kind: 'other', text: /\.Group|\.Tags(?! ")/.test(action) ? `${action} by ${groups.join()}` : action },
        ];
      });
      const topics = [
        ...(node.topic === '' ? [] : [node.topic]),
        ...(node.handlers.length === 0 ? [] : [`main:${task}`]),
      ];
      return topics.map((topic) => ({ topic, id }));
    });
}

function groupOf(tags: readonly string[]): readonly Part[] {
  if (tags.length === 0) return [plain('nil')];
  return tags.flatMap((tag, at) => [plain(`${at === 0 ? '' : ','}${tag}=`), { kind: 'tag', text: tag } as const]);
}

/** The measurement, if the points come straight from one. */
function nameOf(node: PipelineNode): Part {
  if (node instanceof FromNode && node.measurement !== '') return plain(node.measurement);
  const [parent, ...others] = node.parents;
  if (parent !== undefined && others.length === 0 && !(node instanceof QueryNode)) return nameOf(parent);
  const source = node instanceof QueryNode ? /\bFROM\s+\S*?([^\s."]+)"?(?:\s|$)/i.exec(node.query)?.[1] : '';
  return { kind: 'other', text: `.Name of ${source ?? ''}` };
}
