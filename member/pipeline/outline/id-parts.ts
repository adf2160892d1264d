/** Works out how an alert node makes its IDs, so that a plan can tell which open alerts a script can no longer end. */
import { templateAction } from '../../base/text/text-search.ts';
import type { IdPart } from '../../health/routes/outline.ts';
import { hasKnownGroups } from '../check/shapes.ts';
import type { PipelineNode } from '../graph/node.ts';
import type { AlertNode } from '../nodes/alert/alert.ts';
import { FromNode } from '../nodes/from.ts';
import { QueryNode } from '../nodes/query/query.ts';

const plain = (text: string): IdPart => ({ kind: 'text', text });

/** `groupTags` are the tags by which the node's input is grouped. */
export function idParts(task: string, node: AlertNode, groupTags: readonly string[]): readonly IdPart[] {
  return node.messageId.split(templateAction).flatMap((text, at): readonly IdPart[] => {
    if (at % 2 === 0) return text === '' ? [] : [plain(text)];
    const action = text.trim().replace(/\s+/g, ' ');
    const [, quoted, tag = quoted] = /^(?:index \.Tags "([^"]*)"|\.Tags\.(\w+))$/.exec(action) ?? [];
    if (tag !== undefined) return [{ kind: 'tag', text: tag }];
    if (action === '.TaskName') return [plain(task)];
    if (action === '.Name') return [nameOf(node)];
    const groups = groupTags.toSorted();
    if (action === '.Group' && hasKnownGroups(node) && !groups.includes('*')) return groupOf(groups);
    return [{ kind: 'other', text: /\.Group|\.Tags(?! ")/.test(action) ? `${action} by ${groups.join()}` : action }];
  });
}

function groupOf(tags: readonly string[]): readonly IdPart[] {
  if (tags.length === 0) return [plain('nil')];
  return tags.flatMap((tag, at) => [plain(`${at === 0 ? '' : ','}${tag}=`), { kind: 'tag', text: tag } as const]);
}

/** The measurement, if the points come straight from one. */
function nameOf(node: PipelineNode): IdPart {
  if (node instanceof FromNode && node.measurement !== '') return plain(node.measurement);
  const [parent, ...others] = node.parents;
  if (parent !== undefined && others.length === 0 && !(node instanceof QueryNode)) return nameOf(parent);
  const [, source = ''] = (node instanceof QueryNode && /\bFROM\s+(\S+)/i.exec(node.query)) || [];
  const measurement = source.replace(/"$/, '').split(/[."]/).at(-1);
  return { kind: 'other', text: `.Name of ${measurement ?? ''}` };
}
