/** The database, measurement, field and tag names in some data. They are used to complete and to check scripts. */
import type { FieldType } from '../../influx/block.ts';
import { scanLine, type ScannedLine } from '../../influx/line-protocol/scan-line.ts';

export interface DataNames {
  readonly databases: readonly string[];
  readonly retentionPolicies: readonly string[];
  readonly measurements: readonly MeasurementNames[];
}

export interface MeasurementNames {
  readonly name: string;
  readonly fields: readonly string[];
  readonly types: ReadonlyMap<string, FieldType>;
  readonly tags: readonly TagNames[];
}

export interface TagNames {
  readonly name: string;
  /** The first values seen for this tag. */
  readonly values: readonly string[];
}

export const noNames: DataNames = { databases: [], retentionPolicies: [], measurements: [] };

const maxValues = 50;

interface Seen {
  readonly fields: Map<string, FieldType>;
  readonly tags: Map<string, Set<string>>;
}

export function namesIn(writes: readonly Readonly<Record<'db' | 'rp' | 'lines', string>>[]): DataNames {
  const found = new Map<string, Seen>();
  const encoder = new TextEncoder();
  for (const { lines } of writes) {
    for (const line of lines.split('\n')) {
      const scanned = scanLine(encoder.encode(line), 'n');
      if (scanned.ok) see(found, scanned.value);
    }
  }
  return {
    databases: distinct(writes.map(({ db }) => db)),
    retentionPolicies: distinct(writes.map(({ rp }) => rp)),
    measurements: [...found].map(([name, { fields, tags }]) => ({
      name,
      fields: [...fields.keys()],
      types: fields,
      tags: [...tags].map(([tag, values]) => ({ name: tag, values: [...values] })),
    })),
  };
}

function see(found: Map<string, Seen>, { measurement, fields, tagKeys, tagValues }: ScannedLine): void {
  const seen = found.get(measurement) ?? { fields: new Map(), tags: new Map() };
  found.set(measurement, seen);
  for (const { name, type } of fields) seen.fields.set(name, type);
  for (const [index, tag] of tagKeys.entries()) {
    const values = seen.tags.get(tag) ?? new Set();
    seen.tags.set(tag, values);
    if (values.size < maxValues) values.add(tagValues[index] ?? '');
  }
}

function distinct(names: readonly string[]): readonly string[] {
  return [...new Set(names)];
}
