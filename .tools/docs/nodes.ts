/** The page about TICKscript nodes, from what the editor offers for completion. */
import { present } from '../../member/base/assert.ts';
import { handlerKinds } from '../../member/handlers/registry.ts';
import { objectAtEnd } from '../../member/pipeline/define.ts';
import type { ArgType, ObjectDefinition } from '../../member/tick/evaluate/describe.ts';
import { offersOf, type Offer } from '../../member/tick/evaluate/offers.ts';
import { blocks, code, codeBlock, contents, page, propertyTable, prose, signature } from './markdown.ts';

/** A node's properties are known only once it exists, so each node is created with these arguments. */
const sampleArguments: Readonly<Record<ArgType, string>> = {
  string: "'name'",
  int: '1',
  float: '1.0',
  bool: 'TRUE',
  duration: '1s',
  lambda: 'lambda: TRUE',
  regex: '/a/',
  star: '*',
  list: '[]',
  any: '1',
  node: 'other',
};

/** Together, these chains offer every node. */
const parents = ['stream|from()', 'stream|from()|window()', 'stream', 'batch'];

interface Node extends Offer {
  readonly definition: ObjectDefinition;
}

function definitionAt(chain: string): ObjectDefinition | undefined {
  return objectAtEnd(chain.startsWith('stream|') ? `var other = stream|from()\n${chain}` : chain)?.definition;
}

function allNodes(): readonly Node[] {
  const offers = parents.flatMap((parent) => offersOf(present(definitionAt(parent), parent)));
  const byName = new Map(offers.filter(({ sign }) => sign === '|').map((offer) => [offer.name, offer]));
  return [...byName.values()]
    .map((offer) => {
      const call = `|${offer.name}(${offer.args.map((type) => sampleArguments[type]).join(', ')})`;
      const definition = parents.map((parent) => definitionAt(parent + call)).find((found) => found !== undefined);
      return { ...offer, definition: present(definition, `a parent for ${call}`) };
    })
    .toSorted((a, b) => (a.name.toLowerCase() < b.name.toLowerCase() ? -1 : 1));
}

export function nodesPage(): string {
  const nodes = allNodes();
  return page(
    'TICKscript nodes',
    'A script starts with `stream|from()` or `batch|query()`. `|name()` adds a node, and `.name()` sets a property of ' +
      'the last node. Strings are in single quotes. In a lambda, a name in double quotes is a field or a tag, and ' +
      "[these functions](functions.md) are available. Every node has `.quiet()`, which keeps the node's errors out of " +
      'the log.',
    contents(nodes.map(({ name }) => name)),
    ...nodes.map((node) => nodeText(node, nodes)),
  );
}

function nodeText(node: Node, nodes: readonly Node[]): string {
  const [text, example] = present(node.help, `${node.name} has no help`);
  const properties = offersOf(node.definition).filter(({ sign, name }) => sign === '.' && name !== 'quiet');
  const handlers = properties.flatMap(({ name }) =>
    handlerKinds
      .filter(({ script }) => script?.name === name)
      .map(({ kind }) => ({ name, link: `[${code(`.${name}()`)}](handlers.md#${kind})` })),
  );
  const alert = nodes.find(({ name }) => name === 'alert');
  const heading = [`## ${node.name}`, `${code(`|${signature(node)}`)} ${prose(text)}`, codeBlock('js', example)];
  if (node !== alert && node.definition === alert?.definition)
    return blocks(...heading, 'It has the properties of [alert](#alert).');
  return blocks(
    ...heading,
    propertyTable(properties.filter(({ name }) => !handlers.some((handler) => handler.name === name))),
    handlers.length === 0 ? '' : `Inline handlers: ${handlers.map(({ link }) => link).join(', ')}.`,
  );
}
