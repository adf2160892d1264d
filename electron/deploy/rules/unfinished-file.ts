/** Keeps what is left of the running changes of one cluster's rules on disk. The file has no script and no secret. */
import { mkdir, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { formatVersions } from '../../../member/base/files/format-version.ts';
import { unfinishedChanges, type UnfinishedChange } from '../../contract/rule-change.ts';
import { savedJson } from '../../system/saved-file.ts';
import { writeWhole } from '../../system/write-whole.ts';
import type { UnfinishedRecord } from './rule-changes.ts';

const content = z.object({ changes: unfinishedChanges });

export const unfinishedFileOf = (home: string, connection: string): string =>
  join(home, '.rule-changes', `${encodeURIComponent(connection)}.json`);

/** A file that can't be read or written stops no change, because that may be needed during an incident. */
export function unfinishedFile(fileOf: () => string, onTrouble: (message: string) => void): UnfinishedRecord {
  let writing = Promise.resolve();

  /** Null if the file is from a newer release, and must be left alone. */
  const read = (): readonly UnfinishedChange[] | null => {
    const json = savedJson(fileOf(), 'ruleChanges');
    if (!json.ok) onTrouble(`The unfinished changes of rules are unknown: ${json.error.message}`);
    if (!json.ok) return json.error.kind === 'newer' ? null : [];
    if (json.value === undefined) return [];

    const parsed = content.safeParse(json.value);
    if (!parsed.success) onTrouble(`The unfinished changes of rules are unknown, because ${fileOf()} is damaged.`);
    return parsed.data?.changes ?? [];
  };

  const write = async (id: string, added: readonly UnfinishedChange[]): Promise<void> => {
    const others = read()?.filter((change) => change.id !== id);
    if (others === undefined) return;

    const changes = [...others, ...added];
    if (changes.length === 0) return rm(fileOf(), { force: true });

    await mkdir(dirname(fileOf()), { recursive: true, mode: 0o700 });
    await writeWhole(fileOf(), `${JSON.stringify({ version: formatVersions.ruleChanges, changes })}\n`);
  };

  const replace = (id: string, added: readonly UnfinishedChange[]): Promise<void> => {
    const written = writing.then(() => write(id, added));
    writing = written.catch((error: unknown) =>
      onTrouble(`The change of ${id} could not be recorded: ${errorText(error)}`),
    );
    return written;
  };

  // An earlier release has not noted which versions a change has seen, so its changes can't be finished safely.
  const list = (): readonly UnfinishedChange[] =>
    (read() ?? []).map((change) => (change.retry?.seen === undefined ? { ...change, retry: null } : change));

  return { list, note: (change) => replace(change.id, [change]), forget: (id) => replace(id, []) };
}
