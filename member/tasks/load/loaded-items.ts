/** Records what was loaded from the `[load]` folder, so that an object can be removed when its file is gone. */
import type { JsonValue } from '../../base/store.ts';
import { isWireObject } from '../../base/wire-value.ts';
import type { LoadFolder } from './loaded-file.ts';

/** A task, a template, or a topic handler. */
export interface LoadedItem {
  readonly folder: LoadFolder;
  /** The handler's topic. Empty for tasks and templates. */
  readonly topic: string;
  readonly id: string;
}

export const loadTable = 'load';

/** Returns a unique key. IDs and topics contain no spaces, so a space can separate them. */
export function itemKey({ folder, topic, id }: LoadedItem): string {
  return topic === '' ? `${folder} ${id}` : `${folder} ${topic} ${id}`;
}

export function rowOfItem({ folder, topic, id }: LoadedItem): JsonValue {
  return { folder, topic, id };
}

/** Parses a stored row. Returns undefined if the row is invalid. */
export function itemOfRow(row: JsonValue): LoadedItem | undefined {
  if (!isWireObject(row)) return undefined;
  const { folder, topic, id } = row;
  if (folder !== 'templates' && folder !== 'tasks' && folder !== 'handlers') return undefined;
  return typeof topic === 'string' && typeof id === 'string' ? { folder, topic, id } : undefined;
}
