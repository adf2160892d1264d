/**
 * Recognizes the nodes of a task's earlier run, so that `RunMemory` can give each one its saved state. Their names
 * can't be used, because adding one node renumbers all that follow it. A node is known by what it computes instead: its
 * own parameters, and those of the nodes above it.
 */
import { textHash } from '../../base/values/murmur3.ts';
import { integer, list, shape, text } from '../../base/values/shape.ts';
import type { Dbrp } from '../task-types.ts';
import type { PipelineNode } from '../graph/node.ts';
import { readParameters, type Parameters } from '../graph/parameters.ts';
import { ancestorsOf } from '../graph/walk.ts';

/** The key of the row that lists the `NodeRecord`s. */
export const nodesKey = 'nodes';

/** What is stored about a node that remembers something. The names of these fields are stored too. */
export type NodeRecord = {
  /** The number by which the node's rows refer to it. */
  readonly slot: number;
  /** Such as `alert3`. It serves only to notice that the node was renumbered. */
  readonly name: string;
  /** Hashes of `PipelineNode.identities`, the most specific first. */
  readonly identities: readonly string[];
  /** A hash of how the node's points are grouped. */
  readonly grouping: string;
  /**
   * The upstream hashes: of the databases, and of everything that decides which points reach the node and what it makes
   * of them.
   */
  readonly lineage: readonly string[];
};

const record = shape({
  slot: integer(0, Number.MAX_SAFE_INTEGER),
  name: text,
  identities: list(text),
  grouping: text,
  lineage: list(text),
});

export const isNodeRecord = (value: unknown): value is NodeRecord => record(value, 'row') === null;

export function upstreamHashOf({ grouping, lineage }: Pick<NodeRecord, 'grouping' | 'lineage'>): string {
  return textHash([grouping, ...lineage].join());
}

/** A node of the present run, in the terms in which records are compared. */
export interface Described extends Omit<NodeRecord, 'slot'> {
  readonly node: PipelineNode;
  /** Those of the nodes above it, and for an alert also its own. */
  readonly parameters: readonly Parameters[];
}

export function describe(
  node: PipelineNode,
  dbrps: readonly Dbrp[],
  parametersOf: (node: PipelineNode) => Parameters,
): Described {
  const above = [...ancestorsOf([node], (one) => one.feeders)];
  const parameters = [...above, ...(node.remembers === 'level' ? [node] : [])].map(parametersOf);
  const sources = dbrps.map(({ db, rp }) => readParameters([db, rp]).hash);

  return {
    node,
    parameters,
    name: node.name,
    identities: node.identities().map((identity) => readParameters([node.kind, identity]).hash),
    grouping: readParameters(above.flatMap((one) => one.grouping())).hash,
    lineage: [...sources, ...parameters.map(({ hash }) => hash)],
  };
}

/** The record of the earlier run that belongs to a node. */
export interface Match {
  readonly record: NodeRecord;
  /** True if a lambda or a parameter has changed. Adding nodes is no such edit. */
  readonly isEdited: boolean;
}

/** Pairs each node with at most one record, the closest pairs first. Only a level outlasts an edit. */
export function matchNodes(nodes: readonly Described[], records: readonly NodeRecord[]): ReadonlyMap<Described, Match> {
  const matches = new Map<Described, Match>();
  const unmatched = new Set(records);
  const pair = (isEdited: boolean, fits: (node: Described, record: NodeRecord) => boolean): void => {
    for (const node of nodes) {
      if (matches.has(node) || (isEdited && node.node.remembers !== 'level')) continue;

      const found = [...unmatched].find((one) => fits(node, one));
      if (found === undefined) continue;

      unmatched.delete(found);
      matches.set(node, { record: found, isEdited });
    }
  };

  // First come the nodes that are exactly as they were, and then those that only have new nodes above them.
  const isUnedited = (node: Described, old: NodeRecord): boolean =>
    node.identities[0] === old.identities[0] && old.lineage.every((hash) => node.lineage.includes(hash));
  pair(false, (node, old) => node.lineage.length === old.lineage.length && isUnedited(node, old));
  pair(false, isUnedited);

  // Edited alerts are matched by their identities, the most specific first.
  const ranks = Math.max(0, ...nodes.map(({ identities }) => identities.length));
  for (let rank = 0; rank < ranks; rank++) pair(true, (node, old) => node.identities[rank] === old.identities[rank]);
  return matches;
}
