/** The TICKscript nodes, from what the editor offers for completion. Defaults are read from a new node of each kind. */
import { present } from '../../member/base/errors/assert.ts';
import { handlerKinds } from '../../member/handlers/registry.ts';
import { objectAtEnd } from '../../member/pipeline/define.ts';
import type {
  ArgType,
  ObjectDefinition,
  PropertyDefinition,
  ScriptObject,
} from '../../member/tick/evaluate/describe.ts';
import { offersOf, type Offer } from '../../member/tick/evaluate/offers.ts';
import { goTextOf } from '../../member/tick/evaluate/value.ts';
import { blocks, calledName, code, codeBlock, contents, prose, table, tableAfter } from './markdown.ts';
import { nodeNotes, propertyArguments } from './node-notes.ts';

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
  readonly object: ScriptObject;
}

function objectAt(chain: string): ScriptObject | undefined {
  return objectAtEnd(chain.startsWith('stream|') ? `var other = stream|from()\n${chain}` : chain);
}

function allNodes(): readonly Node[] {
  const offers = parents.flatMap((parent) => offersOf(present(objectAt(parent), parent).definition));
  const byName = new Map(offers.filter(({ sign }) => sign === '|').map((offer) => [offer.name, offer]));

  return [...byName.values()]
    .map((offer) => {
      const args = offer.args.map((type) => sampleArguments[type]);
      const call = `|${offer.name}(${args.join(', ')})`;
      const object = parents.map((parent) => objectAt(parent + call)).find((found) => found !== undefined);
      return { ...offer, object: present(object, `a parent for ${call}`) };
    })
    .toSorted((a, b) => (a.name.toLowerCase() < b.name.toLowerCase() ? -1 : 1));
}

export function nodesText(): string {
  const nodes = allNodes();
  const definitionOf = (name: string): ObjectDefinition =>
    present(
      nodes.find((node) => node.name === name),
      `the node ${name}`,
    ).object.definition;

  const aggregates = nodes.filter(({ object }) => object.definition === definitionOf('mean'));
  const others = nodes.filter((node) => !aggregates.includes(node));

  return blocks(
    contents(['Aggregates', ...others.map(({ name }) => name)]),
    aggregatesText(aggregates),
    ...others.map((node, at) => nodeText(node, others.slice(0, at), definitionOf('alert'))),
  );
}

function aggregatesText(aggregates: readonly Node[]): string {
  const rows = aggregates.map((node) => {
    const [text, example] = present(node.help, `${node.name} has no help`);
    return [code(nodeSignature(node)), prose(text), code(example.split('\n')[0] ?? '')];
  });

  return blocks(
    '## Aggregates',
    'Each of these computes on one field of each group, usually after a [`window`](#window) or a [`query`](#query).',
    table(['Node', 'Result', 'Example'], rows),
    table(
      ['Property', 'Meaning'],
      propertiesOf(present(aggregates[0], 'an aggregate')).map((property) => [
        code(propertySignature(property)),
        prose(property.help?.[0] ?? ''),
      ]),
    ),
    nodeNotes['mean']?.notes ?? '',
  );
}

function nodeText(node: Node, earlier: readonly Node[], alertDefinition: ObjectDefinition): string {
  const [text, shortExample] = present(node.help, `${node.name} has no help`);
  const { example = shortExample, notes = '' } = nodeNotes[node.name] ?? {};
  const heading = [`## ${node.name}`, code(nodeSignature(node)), prose(text), codeBlock('js', example)];

  const isLikeAlert = node.name !== 'alert' && node.object.definition === alertDefinition;
  if (isLikeAlert) return blocks(...heading, notes);

  const properties = propertiesOf(node);
  const handlers = handlerKinds.flatMap(({ kind, script }) => {
    const property = properties.find(({ name }) => name === script?.name);
    return property === undefined ? [] : `[\`.${property.name}()\`](handlers.md#${kind})`;
  });

  const entries = earlier.map((other) => ({
    link: `[${code(other.name)}](#${other.name.toLowerCase()})`,
    rows: propertyRows(other),
  }));

  return blocks(
    ...heading,
    tableAfter(entries, ['Property', 'Default', 'Meaning'], propertyRows(node)),
    handlers.length === 0 ? '' : `Inline handlers: ${handlers.join(', ')}.`,
    notes,
  );
}

/** The help of such a property names the one to use, and the editor shows that. */
const isSuperseded = ({ help }: Offer): boolean => /Use \w+\(\) instead\.$/.test(help?.[0] ?? '');

/** Leaves out the inline handlers, which have their own page. */
function propertyRows(node: Node): readonly (readonly string[])[] {
  const isHandler = ({ name }: Offer): boolean => handlerKinds.some(({ script }) => script?.name === name);

  return propertiesOf(node)
    .filter((property) => !isHandler(property) && !isSuperseded(property))
    .map((property) => {
      const value = defaultOf(node.object, property.name);
      const text = property.help?.[0] ?? '';
      return [
        code(propertySignature(property)),
        value,
        prose(value === '' ? text : text.replace(/ Defaults to .*/, '')),
      ];
    });
}

function propertiesOf({ object }: Node): readonly Offer[] {
  return offersOf(object.definition).filter(({ sign, name }) => sign === '.' && name !== 'quiet');
}

function findProperty(definition: ObjectDefinition, name: string): PropertyDefinition | undefined {
  const inherited = (definition.embeds ?? []).map((embedded) => findProperty(embedded, name));
  return definition.properties[name] ?? inherited.find((found) => found !== undefined);
}

/** The value of a property that no script has set. Empty if there is none, or if it comes from the node's arguments. */
function defaultOf(object: ScriptObject, name: string): string {
  const property = findProperty(object.definition, name);
  if (property?.kind !== 'field') return '';

  const value = property.get(object);
  if (!['string', 'int', 'float', 'duration'].includes(value.type)) return '';

  const text = goTextOf(value);
  if (['', '0', '0s', 'name'].includes(text)) return '';
  return code(value.type === 'string' ? `'${text}'` : text);
}

/** Such as `|deadman(threshold, interval, condition…)`. A node with one argument of a plain type shows that type. */
function nodeSignature(node: Node): string {
  const isOfField =
    node.args.length === 1 && node.args[0] === 'string' && findProperty(node.object.definition, 'field');
  const names = nodeNotes[node.name]?.args ?? (isOfField ? ['field'] : undefined);
  return `|${node.name}(${argumentList(node, names)})`;
}

function propertySignature(property: Offer): string {
  const { name, args, help } = property;
  const names = args.length + Number(property.rest !== undefined) > 1 ? propertyArguments[name] : undefined;
  return `.${calledName(name, help?.[1] ?? '')}(${argumentList(property, names)})`;
}

function argumentList({ name, args, rest }: Offer, names: readonly string[] | undefined): string {
  const types = rest === undefined ? args : [...args, rest];
  if (types.length > 1 && names === undefined) throw new Error(`the arguments of ${name} need names in node-notes.ts`);
  if (names !== undefined && names.length !== types.length) throw new Error(`${name} has ${types.length} arguments`);

  const list = (names ?? types).join(', ');
  return rest === undefined ? list : `${list}…`;
}
