/**
 * Reads a folder of unpacked recordings, with one file or folder per recording:
 *
 *   cases/<group>/<name>/   case.json, expected.json, and the files that the case comes with (task.tick, input.lp, …)
 *   api|cli|config/<name>.json
 *   handlers/<kind>.json    all variants for one kind of alert handler
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { usualTask } from './play/handler-recording.ts';
import { groupNames, readGroup, writeGroup, type Group } from './packs.ts';

/**
 * This recording is skipped, because it contains Kapacitor 1.5.4's own configuration file, which we don't copy into
 * this repository. We use a file of our own with the same values instead.
 */
const notOurs = 'config/stock-file.json';

/** Reads the groups of recordings in a folder, keyed by group name. */
export function readLoose(folder: string): ReadonlyMap<string, Group> {
  const groups = new Map<string, Group>();
  for (const group of entries(join(folder, 'cases'))) {
    const names = entries(join(folder, 'cases', group));
    groups.set(
      `cases/${group}`,
      Object.fromEntries(names.map((name) => [name, readCase(join(folder, 'cases', group, name))])),
    );
  }
  for (const group of ['api', 'cli', 'config', 'handlers']) {
    const files = entries(join(folder, group)).filter(
      (file) => file.endsWith('.json') && `${group}/${file}` !== notOurs,
    );
    const read = files.map((file) => [basename(file, '.json'), readJson(join(folder, group, file))] as const);
    const recordings =
      group === 'handlers' ? read.flatMap(([, handler]) => variantsOf(handler as unknown as Handler)) : read;
    if (recordings.length > 0) groups.set(group, Object.fromEntries(recordings));
  }
  return groups;
}

interface Handler {
  readonly kind: string;
  readonly service?: string;
  readonly task: string;
  readonly variants: readonly { readonly name: string; readonly task?: string }[];
}

/** Each file contains all variants for one kind of handler. */
function variantsOf({ kind, service, task, variants }: Handler): readonly (readonly [string, unknown])[] {
  return variants.map(({ name, task: own = task, ...variant }) => [
    `${kind}/${name}`,
    { kind, ...(service === undefined ? {} : { service }), ...(own === usualTask ? {} : { task: own }), ...variant },
  ]);
}

/**
 * Merges a folder of unpacked recordings into the repository's packed recordings. Returns how many are new or have
 * changed.
 */
export function importRecordings(folder: string): number {
  const packed = new Set(groupNames());
  let changed = 0;
  for (const [name, loose] of readLoose(folder)) {
    const before = packed.has(name) ? readGroup(name) : {};
    const fresh = Object.keys(loose).filter((key) => JSON.stringify(before[key]) !== JSON.stringify(loose[key]));
    changed += fresh.length;
    if (fresh.length > 0) writeGroup(name, { ...before, ...loose });
  }
  return changed;
}

function readCase(folder: string): unknown {
  const { note, ...spec } = readJson(join(folder, 'case.json'));
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !['case.json', 'expected.json'].includes(entry.name))
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)).replaceAll('\\', '/'))
    // Sort the script before its input files.
    .toSorted((a, b) => Number(b === 'task.tick') - Number(a === 'task.tick') || (a < b ? -1 : 1));
  const given = Object.fromEntries(files.map((file) => [file, readFileSync(join(folder, file), 'utf8')]));
  const { unordered = spec['unordered'], ...expected } = readJson(join(folder, 'expected.json'));
  return { note, ...spec, ...(unordered === undefined ? {} : { unordered }), given, expected };
}

function readJson(file: string): Readonly<Record<string, unknown>> {
  return JSON.parse(readFileSync(file, 'utf8'));
}

function entries(folder: string): readonly string[] {
  return existsSync(folder) ? readdirSync(folder).toSorted() : [];
}
