/**
 * What a task remembers across restarts, reloads and edits (rule D32): its alerts' levels, `stateDuration` and
 * `stateCount`, the last values of `changeDetect`, and the groups that a deadman knows.
 *
 * `live-run.ts` creates one for each run. It hands the stored rows to the nodes that they belong to, and deletes the
 * rest. One row lists the nodes, and `group-store.ts` writes the others.
 *
 * An edit has these effects on the saved state (rule D32):
 *
 * - Adding nodes, or changing texts and handlers, has none. A deadman's open alert ends under the ID that it began
 *   with.
 * - If a lambda or a parameter above a node is changed or removed, that node's state starts anew. An alert keeps its
 *   level, and warms up.
 * - If the grouping or the ID changes, a group starts on the level that its ID has in the topic.
 * - If a filter on a grouping tag is added above a deadman, the deadman forgets its groups. So does every restart, if a
 *   `barrier` deletes them.
 *
 * A new task's deadman starts with the groups of one that watches the same data, whether that is running, has just been
 * renamed, or is restored by an undo.
 *
 * A level is saved in the same transaction as its event, and the rest within ten seconds and when the task stops.
 * Deleting or renaming the task forgets all of it. A restored duration or count is dropped after 15 days without a
 * point.
 */
import { never, type Millis } from '../../base/time/deadline.ts';
import type { JsonValue } from '../../base/cores/store.ts';
import type { Dbrp } from '../task-types.ts';
import type { GroupTable } from '../engine/groups.ts';
import type { Clock } from '../environment.ts';
import type { PipelineNode } from '../graph/node.ts';
import type { Parameters } from '../graph/parameters.ts';
import { ancestorsOf } from '../graph/walk.ts';
import type { MemoryPort } from '../ports/live-task.ts';
import { NodeMemory } from './node-memory.ts';
import {
  describe,
  isNodeRecord,
  matchNodes,
  nodesKey,
  upstreamHashOf,
  type Described,
  type Match,
  type NodeRecord,
} from './node-record.ts';
import { isGroupRow, parsePage, parsePageKey, type StoredGroup } from '../engine/stored-groups.ts';
import { inheritedGroups } from './watch-lists.ts';

/** Changes are collected for `waitPerRowMs` per group that was saved last, but within these limits. */
const shortestWaitMs = 1_000;
const longestWaitMs = 10_000;
/** Each save rewrites the store's pages that it touches, so a burst costs less in a few large saves. */
const waitPerRowMs = 10;

export interface RunMemoryOptions {
  /** The task's rows in the store. */
  readonly port: MemoryPort;
  readonly clock: Clock;
  readonly groups: GroupTable;
  readonly dbrps: readonly Dbrp[];
  readonly parametersOf: (node: PipelineNode) => Parameters;
  /** The keys of the rows that query nodes read and write themselves. */
  readonly scheduleKeys: ReadonlySet<string>;
}

/** The node that goes on with what one node of the earlier run has stored. */
interface Successor {
  readonly memory: NodeMemory;
  /** False if an edit has made the group's state meaningless. */
  readonly takes: (group: StoredGroup) => boolean;
}

export class RunMemory {
  /** Has an entry for each node that remembers something. */
  readonly ofNode = new Map<PipelineNode, NodeMemory>();
  /** The new name of each node that an edit has renumbered, by its former name. */
  readonly renamed = new Map<string, string>();
  /** True if no earlier run has left a record of its nodes. */
  readonly isFirstRun: boolean;
  /** When the run must call `save`, by the monotonic clock. `never` while nothing has changed. */
  deadline: Millis = never;
  private readonly options: RunMemoryOptions;
  /**
   * The list of nodes, until the task first gets data. Null once it is saved. A task that has never had data leaves no
   * trace, so that its next run is a first run again.
   */
  private records: NodeRecord[] | null = [];
  /** How long the next changes are collected before they are saved. */
  private waitMs = shortestWaitMs;

  constructor(nodes: readonly PipelineNode[], options: RunMemoryOptions) {
    this.options = options;

    const { port, dbrps, parametersOf } = options;
    const stored = port.rows().get(nodesKey);
    this.isFirstRun = stored === undefined;

    const old = Array.isArray(stored) ? stored.filter(isNodeRecord) : [];
    const described = nodes.map((node) => describe(node, dbrps, parametersOf));
    const matches = matchNodes(described, old);
    const successors = new Map<number, Successor>();
    let nextSlot = Math.max(0, ...old.map(({ slot }) => slot + 1));

    for (const one of described) {
      const match = matches.get(one);
      const memory = this.add(one, match?.record.slot ?? nextSlot++, match);
      if (match !== undefined) successors.set(match.record.slot, successorOf(one, match, memory));
    }

    for (const [node, memory] of this.ofNode)
      memory.feeders = [...ancestorsOf([node])].flatMap((above) => this.ofNode.get(above) ?? []);

    // A count of 0 makes a deadman save the group as its own.
    const inherited = inheritedGroups(port.rows());
    for (const [node, { stored: groups, upstreamHash }] of this.ofNode) {
      if (node.remembers !== 'groups') continue;
      for (const group of inherited.get(upstreamHash) ?? []) groups.push({ ...group, state: 0, page: null });
    }

    for (const [key, row] of port.rows()) {
      const isUsed = key === nodesKey || options.scheduleKeys.has(key) || handOver(key, row, successors);
      if (!isUsed) port.set(key, null);
    }

    if (stored === undefined) return;

    // The task has run before, so its list of nodes is replaced at once, together with the deletions.
    this.noteData();
    port.commit();
  }

  /** Call this whenever the task gets data. */
  noteData(): void {
    if (this.records === null) return;
    const { records } = this;
    this.records = null;
    this.set(nodesKey, records.length === 0 ? null : records);
  }

  /** Writes what has changed. Call it at `deadline`. */
  save(): void {
    let rows = 0;
    for (const memory of this.ofNode.values()) rows += memory.saveChanged();
    this.options.port.commit();

    this.deadline = never;
    this.waitMs = Math.min(Math.max(shortestWaitMs, rows * waitPerRowMs), longestWaitMs);
  }

  close(): void {
    for (const memory of this.ofNode.values()) memory.saveDeferred();
    this.save();
  }

  /** Creates the node's memory, and its record for the next run. */
  private add({ node, name, identities, grouping, lineage }: Described, slot: number, match?: Match): NodeMemory {
    let lastRun: NodeMemory['lastRun'] = 'none';
    if (match !== undefined) lastRun = match.isEdited ? 'edited' : 'same';

    const { groups } = this.options;
    const memory = new NodeMemory({
      isPaged: node.remembers === 'state',
      slot,
      lastRun,
      upstreamHash: upstreamHashOf({ grouping, lineage }),
      groups,
      set: this.set,
      saveSoon: this.saveSoon,
    });

    this.ofNode.set(node, memory);
    this.records?.push({ slot, name, identities, grouping, lineage });
    if (match !== undefined && match.record.name !== name) this.renamed.set(match.record.name, name);
    return memory;
  }

  private readonly set = (key: string, row: JsonValue | null): void => {
    if (row !== null) this.noteData();
    this.options.port.set(key, row);
    this.saveSoon();
  };

  private readonly saveSoon = (): void => {
    if (this.deadline === never) this.deadline = this.options.clock.monotonicMs() + this.waitMs;
  };
}

function successorOf({ node, grouping, parameters }: Described, { record }: Match, memory: NodeMemory): Successor {
  const added = parameters.filter(({ hash }) => !record.lineage.includes(hash));

  const takes = ({ tagNames }: StoredGroup): boolean => {
    // A new filter on a grouping tag may exclude the group on purpose, and a deadman must not miss it then.
    const isFiltered =
      node.remembers === 'groups' && added.some(({ references }) => tagNames.some((tag) => references.has(tag)));
    return grouping === record.grouping && !isFiltered;
  };
  return { memory, takes };
}

/** Passes a stored row's groups to the node that has its slot now. Returns false if the row is of no more use. */
function handOver(key: string, row: JsonValue, successors: ReadonlyMap<number, Successor>): boolean {
  const pageAddress = parsePageKey(key);
  if (pageAddress === undefined)
    return isGroupRow(row) && giveGroups([{ ...row, page: null }], successors.get(row.slot));

  const successor = successors.get(pageAddress.slot);
  const groups = parsePage(row, pageAddress.page);
  if (groups === undefined && successor !== undefined) successor.memory.damagedPages++;
  return giveGroups(groups ?? [], successor);
}

/** Returns whether the node has taken any of them. */
function giveGroups(groups: readonly StoredGroup[], successor: Successor | undefined): boolean {
  const taken = groups.filter((group) => successor?.takes(group));
  successor?.memory.stored.push(...taken);
  return taken.length > 0;
}
