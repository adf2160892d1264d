/**
 * The format of a copy: lines of JSON. `start` comes first and `end` last. Between them, each group has its `points`,
 * and then its `group`. Lists of nodes and of marks are in the order of `copied-nodes.ts`.
 */
import { watchedGroup, type WatchedGroup } from '../../../alerts/publishing/opinions.ts';
import { number } from '../../../alerts/wire/field-checks.ts';
import { integer, list, matching, oneOf, shape, text, type Check } from '../../../base/shape.ts';
import { isValueType, type ValueType } from '../../../tick/lambda/column.ts';
import { isJsonCell, type JsonCell } from '../../engine/json-cells.ts';

/** Raise it with any change to the records, or to what a node gives. Members of different formats copy nothing. */
export const copyFormat = 1;

export type Cells = readonly JsonCell[];

export interface StartRecord {
  readonly kind: 'start';
  /** An estimate of the memory that the whole copy takes. */
  readonly bytes: number;
  readonly shared: readonly Cells[];
}

/** Consecutive points with the same measurement and fields. */
export interface PackedPoints {
  readonly database: string;
  readonly retentionPolicy: string;
  readonly name: string;
  readonly fields: readonly { readonly name: string; readonly type: ValueType }[];
  readonly tags: { readonly keys: readonly string[]; readonly values: readonly string[] }[];
  /** Each point is its seconds, its nanos, its position in `tags`, and then its fields. */
  readonly cells: JsonCell[];
}

export interface PointsRecord extends PackedPoints {
  readonly kind: 'points';
  readonly node: number;
  readonly source: number;
}

export interface GroupRecord {
  readonly kind: 'group';
  readonly group: WatchedGroup;
  readonly pointCount: number;
  readonly nodes: readonly { readonly values: Cells; readonly filling: Cells }[];
  /** Each is the four properties of a `Mark`, and then the node's `holdsAllAfter`. */
  readonly marks: readonly Cells[];
}

export interface EndRecord {
  readonly kind: 'end';
  readonly ageMs: number;
  /** How many groups were too large to be given. */
  readonly leftOut: number;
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
