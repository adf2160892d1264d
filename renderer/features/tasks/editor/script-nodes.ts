/** Finds the lines, arguments and properties of each node in a script. Nodes have the same names as in the pipeline. */
import { definePipeline } from '../../../../member/pipeline/define.ts';
import type { CallNode, ChainNode, LambdaNode, Node as Expression } from '../../../../member/tick/syntax/node.ts';
import { parseScript } from '../../../../member/tick/syntax/parser.ts';
import type { Var } from '../../../../member/tick/evaluate/vars.ts';

export interface ScriptNode {
  readonly call: CallNode;
  readonly properties: readonly CallNode[];
}

export class ScriptNodes {
  /** In pipeline order. Empty if the script has an error. */
  readonly names: readonly string[];
  private readonly nodes = new Map<string, ScriptNode>();
  private readonly lines: ReadonlyMap<string, readonly number[]>;
  /** The script's vars by name, with the task's own values in place of the declared ones. */
  private readonly values: ReadonlyMap<string, Var>;

  constructor(script: string, vars: ReadonlyMap<string, Var>) {
    const program = parseScript(script);
    const defined = definePipeline(script, { vars });
    this.values = defined.ok ? new Map([...defined.value.declaredVars, ...vars]) : vars;
    this.names = defined.ok ? defined.value.nodeNames : [];
    this.lines = defined.ok ? linesByNode(script, defined.value.places) : new Map();
    if (!program.ok || !defined.ok) return;

    // The pipeline knows the nodes' names, and the syntax tree their arguments. A node's position joins the two.
    const byPlace = new Map([...defined.value.places].map(([name, { line, char }]) => [`${line}:${char}`, name]));

    for (const statement of program.value.statements) {
      const chain = statement.kind === 'declaration' ? statement.value : statement;
      if (chain.kind !== 'chain') continue;

      for (const node of nodesIn(chain)) {
        const name = byPlace.get(`${node.call.position.line}:${node.call.position.char}`);
        if (name !== undefined) this.nodes.set(name, node);
      }
    }
  }

  get(nodeName: string): ScriptNode | undefined {
    return this.nodes.get(nodeName);
  }

  /** A node's lines, starting with the one that creates it. Nodes that don't appear in the script have none. */
  linesOf(nodeName: string): readonly number[] {
    return this.lines.get(nodeName) ?? [];
  }

  /** The strings passed to a property, or to the node itself if `property` is null. */
  texts(nodeName: string, property: string | null): readonly string[] {
    return this.args(nodeName, property).flatMap((arg) => this.textOf(arg) ?? []);
  }

  lambdas(nodeName: string, property: string | null): readonly LambdaNode[] {
    return this.args(nodeName, property).flatMap((arg) => {
      const value = arg.kind === 'identifier' ? this.values.get(arg.name)?.value : undefined;
      if (value?.type === 'lambda') return [value.value];
      return arg.kind === 'lambda' ? [arg] : [];
    });
  }

  private args(nodeName: string, property: string | null): readonly Expression[] {
    const node = this.nodes.get(nodeName);
    if (node === undefined) return [];
    if (property === null) return node.call.args;
    return node.properties.filter(({ name }) => name === property).flatMap(({ args }) => args);
  }

  private textOf(arg: Expression): string | undefined {
    if (arg.kind === 'string') return arg.value;
    const value = arg.kind === 'identifier' ? this.values.get(arg.name)?.value : undefined;
    return value?.type === 'string' ? value.value : undefined;
  }
}

/** The line numbers of each node, counted from 1. `places` says where each node begins. */
function linesByNode(
  script: string,
  places: ReadonlyMap<string, { readonly line: number }>,
): ReadonlyMap<string, readonly number[]> {
  const texts = script.split('\n');
  const firstLines = new Set([...places.values()].map(({ line }) => line));
  const isIndented = (line: number): boolean => /^\s+\S/.test(texts[line - 1] ?? '');

  // Properties follow on indented lines, up to the next node.
  const linesFrom = (first: number): readonly number[] => {
    const lines = [first];
    for (let line = first + 1; isIndented(line) && !firstLines.has(line); line++) lines.push(line);
    return lines;
  };

  return new Map([...places].map(([name, { line }]) => [name, linesFrom(line)]));
}

/** The nodes of a chain in the order in which they are written. A call after a dot is a property of the last one. */
function nodesIn(chain: ChainNode): readonly ScriptNode[] {
  const links: ChainNode[] = [];
  for (let link: Expression = chain; link.kind === 'chain'; link = link.left) links.unshift(link);
  const nodes: { readonly call: CallNode; readonly properties: CallNode[] }[] = [];

  for (const { operator, right } of links) {
    if (right.kind !== 'call') continue;
    if (operator === '.') nodes.at(-1)?.properties.push(right);
    else nodes.push({ call: right, properties: [] });
  }

  return nodes;
}
