/**
 * The format in which a task's state travels from one member to another (rule D49): one JSON record on each line.
 * `give-copy.ts` writes the records, and `take-copy.ts` reads them.
 *
 * `start` comes first and `end` last. Between them, each group has its `points`, and then its `group`. Lists of nodes
 * and of watermarks are in the order of `copied-nodes.ts`. All names here are sent, so never rename one.
 */
import { watchedGroup, type WatchedGroup } from '../../../alerts/publishing/opinions.ts';
import { number } from '../../../alerts/wire/field-checks.ts';
import { integer, list, matching, oneOf, shape, text, type Check } from '../../../base/values/shape.ts';
import { isValueType, type ValueType } from '../../../tick/lambda/column.ts';
import { isJsonCell, type JsonCell } from '../../engine/json-cells.ts';

/** Raise it with any change to the records, or to what a node gives. Members of different formats copy nothing. */
export const copyFormat = 1;

/** Values in a form that survives JSON, also if they are infinite or 64-bit integers. */
export type Cells = readonly JsonCell[];

/** Opens a pass over the state. */
export interface StartRecord {
  readonly kind: 'start';
  /** An estimate of the memory that the whole copy takes. */
  readonly bytes: number;
  /** For each node, the state that all its groups share. Empty if it has none. */
  readonly shared: readonly Cells[];
}

/** Consecutive points with the same measurement and fields. */
export interface PackedPoints {
  readonly database: string;
  readonly retentionPolicy: string;
  /** The measurement. */
  readonly name: string;
  readonly fields: readonly { readonly name: string; readonly type: ValueType }[];
  /** Each set of tags that occurs, once. */
  readonly tags: { readonly keys: readonly string[]; readonly values: readonly string[] }[];
  /** Each point is its seconds, its nanos, its position in `tags`, and then its fields. */
  readonly cells: JsonCell[];
}

/** Some of the points that one node holds for the next `group` record. */
export interface PointsRecord extends PackedPoints {
  readonly kind: 'points';
  /** The node's position among the copied ones. */
  readonly node: number;
  /** The position of the parent from which the node has got the points. */
  readonly source: number;
}

/** One group's state in all copied nodes. */
export interface GroupRecord {
  readonly kind: 'group';
  readonly group: WatchedGroup;
  /** How many points the `points` records before it must have had. */
  readonly pointCount: number;
  /** For each node, its `GroupSnapshot.values`, and in `filling` its `WarmUpProgress.saveGroup`. */
  readonly nodes: readonly { readonly values: Cells; readonly filling: Cells }[];
  /** For each gate, the four properties of a `Watermark`, and then the node's `holdsAllAfter`. */
  readonly marks: readonly Cells[];
}

/** Closes a pass. */
export interface EndRecord {
  readonly kind: 'end';
  /** For how long the donor's state has had all data. */
  readonly ageMs: number;
  /** How many groups were too large to be given. */
  readonly leftOut: number;
  /** For each node, the spans that a join has missed, and in `filling` its `WarmUpProgress.saveWhole`. */
  readonly nodes: readonly { readonly missed: Cells; readonly filling: Cells }[];
}

export type CopyRecord = StartRecord | PointsRecord | GroupRecord | EndRecord;

const cell: Check = (value, at) => (isJsonCell(value) ? null : `${at}: expected a value`);
const cells = list(cell);
const count = integer(0, 2 ** 32 - 1);

const copyRecord = oneOf({
  start: shape({ bytes: number, shared: list(cells) }),
  points: shape({
    node: count,
    source: count,
    database: text,
    retentionPolicy: text,
    name: text,
    fields: list(shape({ name: text, type: matching(isValueType, 'a type') })),
    tags: list(shape({ keys: list(text), values: list(text) })),
    cells,
  }),
  group: shape({
    group: watchedGroup,
    pointCount: count,
    nodes: list(shape({ values: cells, filling: cells })),
    marks: list(cells),
  }),
  end: shape({ ageMs: number, leftOut: count, nodes: list(shape({ missed: cells, filling: cells })) }),
});

const isCopyRecord = (value: unknown): value is CopyRecord => copyRecord(value, 'record') === null;

/** Undefined if the line is no record. */
export function parseRecord(line: string): CopyRecord | undefined {
  try {
    const record: unknown = JSON.parse(line);
    return isCopyRecord(record) ? record : undefined;
  } catch {
    // The line is not JSON.
    return undefined;
  }
}
