import type { Help, HelpTable } from '../../base/rules/help.ts';
import { method, variadicMethod } from '../../tick/evaluate/describe.ts';
import type {
  ArgTuple,
  ArgType,
  ArgValues,
  MethodDefinition,
  ObjectDefinition,
  ScriptObject,
} from '../../tick/evaluate/describe.ts';
import type { EdgeType, Graph, PipelineNode } from './node.ts';

/** The TICKscript methods and help text that a node's source file contributes. */
export interface NodeModule {
  /** Editor help for each of the module's methods. */
  readonly help: HelpTable;
  /** Methods called as `|name(…)`, available on any node that can have children. */
  readonly chainMethods?: Readonly<Record<string, MethodDefinition<PipelineNode>>>;
  /** Methods called as `|name(…)`, available on every node. */
  readonly nodeMethods?: Readonly<Record<string, MethodDefinition<PipelineNode>>>;
}

const nodeMethods: Record<string, MethodDefinition<PipelineNode>> = {};
const chainMethods: Record<string, MethodDefinition<PipelineNode>> = {};
const nodeHelp: Record<string, Help> = { quiet: ["Keeps this node's errors out of the log.", '.quiet()'] };
const chainHelp: Record<string, Help> = {};

/** Methods available on every node, including nodes that can't have children. */
export const anyNode: ObjectDefinition = {
  goType: '*pipeline.node',
  help: nodeHelp,
  properties: {
    quiet: method([], (node: PipelineNode) => {
      node.isQuiet = true;
    }),
  },
  chainMethods: nodeMethods,
};

/** Methods available on nodes that can have children. */
export const chainNode: ObjectDefinition = {
  goType: '*pipeline.chainnode',
  embeds: [anyNode],
  help: chainHelp,
  properties: {},
  chainMethods,
};

/**
 * Defines a node. By default it inherits the chain methods (`|name(…)`), so it can have children. For a node without
 * children, pass `embeds: [anyNode]`.
 */
export function nodeDefinition<Node extends ScriptObject>(
  given: Pick<ObjectDefinition, 'goType'> & Partial<ObjectDefinition<NoInfer<Node>>>,
): ObjectDefinition<Node> {
  return { isNode: true, embeds: [chainNode], help: {}, properties: {}, chainMethods: {}, ...given };
}

/** Creates a module that adds a single method, `|name(…)`, to every node that can have children. */
export function chainMethod(name: string, definition: MethodDefinition<PipelineNode>, help: Help): NodeModule {
  return { help: { [name]: help }, chainMethods: { [name]: definition } };
}

/** `|name(…)`: creates a node with the call's arguments. The new node receives the previous node's output. */
export function adding<const A extends readonly ArgType[]>(
  Node: new (graph: Graph, edge: EdgeType, ...args: ArgTuple<A>) => PipelineNode,
  ...types: A
): MethodDefinition<PipelineNode> {
  return method(types, (parent: PipelineNode, args) => parent.link(new Node(parent.graph, parent.provides, ...args)));
}

/** Like `adding()`, but accepts any number of arguments of the same type. */
export function addingAll<T extends ArgType>(
  Node: new (graph: Graph, edge: EdgeType, args: readonly ArgValues[T][]) => PipelineNode,
  type: T,
): MethodDefinition<PipelineNode> {
  return variadicMethod([], type, (parent: PipelineNode, _none, args) =>
    parent.link(new Node(parent.graph, parent.provides, args)),
  );
}

/** The registry calls this once for each node file, before any script is evaluated. */
export function addNodeModule(module: NodeModule): void {
  Object.assign(nodeMethods, module.nodeMethods);
  Object.assign(chainMethods, module.chainMethods);
  Object.assign(module.nodeMethods === undefined ? chainHelp : nodeHelp, module.help);
}
