/**
 * A fast path for the usual ID templates, which only list names and tags. Every healthy series needs its ID once, so
 * after a start, a fleet's first report renders hundreds of thousands.
 */
import { spend } from '../../../../base/cores/work.ts';
import type { Template } from '../../../../template/template.ts';
import type { Node, Operand } from '../../../../template/tree.ts';
import type { Group } from '../../../engine/groups.ts';

/** A point's measurement, group and tags. */
export interface PlainSubject {
  readonly name: string;
  readonly group: Pick<Group, 'id'>;
  readonly tagKeys: readonly string[];
  readonly tagValues: readonly string[];
}

export type PlainId = (subject: PlainSubject) => string;

/** Undefined unless the template has only text, `.TaskName`, `.Name`, `.Group` and `index .Tags "KEY"`. */
export function compilePlainId({ program }: Template, taskId: string): PlainId | undefined {
  const nodes = program.trees.get(program.name)?.root;
  const parts = nodes?.map((node) => compilePart(node, taskId));
  if (parts === undefined || parts.length === 0 || !parts.every((part) => part !== undefined)) return undefined;

  return (subject) => {
    const texts = parts.map((part) => part(subject));
    spend(texts.reduce((sum, { length }) => sum + length, texts.length));
    return texts.join('');
  };
}

function compilePart(node: Node, taskId: string): PlainId | undefined {
  if (node.kind === 'text') return () => node.value;
  if (node.kind !== 'action') return undefined;

  const { variables, commands } = node.pipe;
  const [command] = commands;
  if (command === undefined || commands.length > 1 || variables.length > 0) return undefined;

  const [first, ...rest] = command.args;
  if (rest.length === 0) return compileField(fieldName(first), taskId);

  const [map, key] = rest;
  const isIndex = first?.kind === 'function' && first.name === 'index' && rest.length === 2;
  if (!isIndex || fieldName(map) !== 'Tags' || key?.kind !== 'string') return undefined;

  return ({ tagKeys, tagValues }) => {
    const index = tagKeys.indexOf(key.value);
    return index < 0 ? '' : (tagValues[index] ?? '');
  };
}

function compileField(field: string | undefined, taskId: string): PlainId | undefined {
  if (field === 'TaskName') return () => taskId;
  if (field === 'Name') return ({ name }) => name;
  if (field === 'Group') return ({ group }) => group.id || 'nil';
  return undefined;
}

function fieldName(operand: Operand | undefined): string | undefined {
  return operand?.kind === 'field' && operand.names.length === 1 ? operand.names[0] : undefined;
}
