/**
 * Recordings of the original Kapacitor 1.5.4, packed into one YAML file per group. Scripts, line protocol and responses
 * are stored as plain text, so that diffs are readable.
 */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Document, parse, visit } from 'yaml';

/** Recordings by name. */
export type Group<Recording = unknown> = Readonly<Record<string, Recording>>;

/** Lists and objects with at most this many characters are written on one line. */
const lineLength = 100;

/** Returns the group names, such as `api` and `cases/alert`. */
export function groupNames(): readonly string[] {
  return readdirSync(import.meta.dirname, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => file.replace(/\.yaml$/, '').replaceAll('\\', '/'))
    .toSorted();
}

export function readGroup<Recording>(name: string): Group<Recording> {
  return parse(readFileSync(fileOf(name), 'utf8'), { prettyErrors: false, uniqueKeys: false });
}

export function writeGroup(name: string, recordings: Group): void {
  const document = new Document(recordings, { aliasDuplicateObjects: false });
  visit(document, {
    Collection(_key, node) {
      const text = JSON.stringify(node);
      node.flow = text.length <= lineLength && !text.includes('\\n');
    },
  });
  mkdirSync(dirname(fileOf(name)), { recursive: true });
  writeFileSync(fileOf(name), document.toString({ lineWidth: 0, flowCollectionPadding: false }));
}

function fileOf(name: string): string {
  return join(import.meta.dirname, `${name}.yaml`);
}
