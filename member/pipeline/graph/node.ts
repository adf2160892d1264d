/**
 * The nodes that a script defines, as a graph of plain data. Each run of a task creates a `Machine` for each node,
 * which does the actual processing.
 */
import type { Result } from '../../base/result.ts';
import type { ObjectDefinition, ScriptObject } from '../../tick/evaluate/describe.ts';
import type { DeadmanSettings } from '../definition.ts';
import type { Machine, MachineContext } from '../engine/machine.ts';

export type EdgeType = 'none' | 'stream' | 'batch';

/** State shared by all nodes in one script. */
export interface Graph {
  /** The graph's roots: the script's source node, then one for each `stats` node. */
  readonly sources: PipelineNode[];
  nextId: number;
  readonly deadman: DeadmanSettings;
}

export abstract class PipelineNode implements ScriptObject {
  abstract readonly definition: ObjectDefinition;
  /** The node type, such as `http_out`. The node's name is its kind followed by a number. */
  abstract readonly kind: string;
  readonly graph: Graph;
  readonly wants: EdgeType;
  readonly provides: EdgeType;
  readonly parents: PipelineNode[] = [];
  readonly children: PipelineNode[] = [];
  id = -1;
  isQuiet = false;

  constructor(graph: Graph, wants: EdgeType, provides = wants) {
    this.graph = graph;
    this.wants = wants;
    this.provides = provides;
  }

  get name(): string {
    return `${this.kind}${this.id}`;
  }

  /**
   * Adds a child and gives it the next ID. As in Kapacitor 1.5.4, a child with several parents gets a new ID each time
   * it is linked to one of them.
   */
  link<N extends PipelineNode>(child: N): N {
    child.id = this.graph.nextId++;
    this.children.push(child);
    child.parents.push(this);
    return child;
  }

  addAsSource(): void {
    this.id = this.graph.nextId++;
    this.graph.sources.push(this);
  }

  /** Returns an error message, worded as in Kapacitor 1.5.4, if the properties are invalid. */
  validate(): string | undefined {
    return undefined;
  }

  /** Whether the node's edges appear in the Graphviz text. */
  get isDrawn(): boolean {
    return true;
  }

  /**
   * Creates the `Machine`, the object that processes this node's data at run time. An error prevents the task from
   * starting.
   */
  abstract createMachine(context: MachineContext): Result<Machine, string>;
}

/**
 * Returns the node that a script object refers to. Wherever a node is expected, a script may pass an alert handler
 * instead, which resolves to its alert node.
 */
export function nodeOf(object: ScriptObject): PipelineNode {
  if (object instanceof PipelineNode) return object;
  if ('alert' in object && object.alert instanceof PipelineNode) return object.alert;
  throw new Error(`${object.definition.goType} is not a node`);
}
