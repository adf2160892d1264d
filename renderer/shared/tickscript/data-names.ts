/** The database, measurement, field and tag names that a script can use, taken from the lab's latest data. */
import { useEffect, useState } from 'react';
import type { RecentWrite } from '../../../electron/contract/requests.ts';
import { scanLine, type ScannedLine } from '../../../member/influx/line-protocol/scan-line.ts';
import { useLab } from '../app/lab-context.tsx';

export interface DataNames {
  readonly databases: readonly string[];
  readonly retentionPolicies: readonly string[];
  readonly measurements: readonly MeasurementNames[];
}

export interface MeasurementNames {
  readonly name: string;
  readonly fields: readonly string[];
  readonly tags: readonly TagNames[];
}

export interface TagNames {
  readonly name: string;
  /** The first values seen for this tag. */
  readonly values: readonly string[];
}

export const noNames: DataNames = { databases: [], retentionPolicies: [], measurements: [] };

const secondsBack = 60;
const maxValues = 50;

/**
 * The names (measurements, fields, tags) found in the data written in the last minute, for the editor's completion.
 * They are fetched only once, because they rarely change while a script is being edited.
 */
export function useDataNames(): DataNames {
  const { bridge } = useLab();
  const [names, setNames] = useState(noNames);
  useEffect(() => {
    let isOver = false;
    const read = async (): Promise<void> => {
      const answer = await bridge.request('data.recent', { seconds: secondsBack });
      // If the request fails, the editor's autocomplete offers only TICKscript's built-in names.
      if (answer.ok && !isOver) setNames(namesIn(answer.value.writes));
    };
    void read();
    return () => {
      isOver = true;
    };
  }, [bridge]);
  return names;
}

interface Seen {
  readonly fields: Set<string>;
  readonly tags: Map<string, Set<string>>;
}

export function namesIn(writes: readonly RecentWrite[]): DataNames {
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
      fields: [...fields],
      tags: [...tags].map(([tag, values]) => ({ name: tag, values: [...values] })),
    })),
  };
}

function see(found: Map<string, Seen>, { measurement, fields, tagKeys, tagValues }: ScannedLine): void {
  const seen = found.get(measurement) ?? { fields: new Set(), tags: new Map() };
  found.set(measurement, seen);
  for (const { name } of fields) seen.fields.add(name);
  for (const [index, tag] of tagKeys.entries()) {
    const values = seen.tags.get(tag) ?? new Set();
    seen.tags.set(tag, values);
    if (values.size < maxValues) values.add(tagValues[index] ?? '');
  }
}

function distinct(names: readonly string[]): readonly string[] {
  return [...new Set(names)];
}
