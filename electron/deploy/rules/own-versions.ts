/** Keeps the versions that the app has saved on originals, which keep none. The file has a mask in the place of each secret. */
import { mkdir, rm } from 'node:fs/promises';
import { userInfo } from 'node:os';
import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { taskVersion, type TaskVersion } from '../../../member/api/routes/task-past.ts';
import { formatVersions } from '../../../member/base/files/format-version.ts';
import { keptVersions, labAgent } from '../../../member/base/rules/kept-versions.ts';
import { withMaskedSecrets } from '../../../member/base/secrets/present-secrets.ts';
import { savedJson } from '../../system/saved-file.ts';
import { writeWhole } from '../../system/write-whole.ts';
import type { Change } from '../change.ts';
import { isTask } from '../definition.ts';
import type { TaskDefinition } from '../server/definitions.ts';

const content = z.object({ rules: z.array(z.tuple([z.string(), z.array(taskVersion)])) });

type Rules = Map<string, readonly TaskVersion[]>;

export const ownVersionsFileOf = (home: string, connection: string): string =>
  join(home, '.rule-versions', `${encodeURIComponent(connection)}.json`);

/** Each method fails if the file can't be read or written. */
export class OwnVersions {
  readonly #fileOf: () => string;
  /** What an undo gets back. */
  readonly #deleted: Rules = new Map();
  #writing: Promise<unknown> = Promise.resolve();

  constructor(fileOf: () => string) {
    this.#fileOf = fileOf;
  }

  /** Newest first. */
  list(id: string): readonly TaskVersion[] {
    return this.#read().get(id) ?? [];
  }

  /** Notes a save. The version that it has replaced is kept too, or the first edit would have no way back. */
  record(before: TaskDefinition | null, saved: TaskDefinition): Promise<void> {
    return this.#change((rules) => {
      const earlier = before === null ? [] : withVersion(rules.get(saved.id) ?? [], before, unknownSave);
      const save = { time: new Date().toISOString(), user: userInfo().username, client: labAgent };
      rules.set(saved.id, withVersion(earlier, saved, save));
    });
  }

  /** Notes what a rollout has done to tasks. */
  async recordChanges(changes: readonly Change[]): Promise<void> {
    for (const { had, wanted } of changes.flatMap(({ steps }) => steps.slice(0, 1))) {
      if (isTask(wanted)) await this.record(isTask(had) ? had : null, wanted);
      else if (isTask(had)) await this.forget(had.id);
    }
  }

  inherit(id: string, from: string): Promise<void> {
    return this.#change((rules) => {
      const versions = rules.get(from) ?? this.#deleted.get(from);
      rules.delete(from);
      if (versions !== undefined) rules.set(id, versions);
    });
  }

  forget(id: string): Promise<void> {
    return this.#change((rules) => {
      const versions = rules.get(id);
      if (versions !== undefined) this.#deleted.set(id, versions);
      rules.delete(id);
    });
  }

  #read(): Rules {
    const json = savedJson(this.#fileOf(), 'ruleVersions', Infinity);
    if (!json.ok) throw new Error(json.error.message);

    const parsed = content.safeParse(json.value ?? { rules: [] });
    if (!parsed.success) throw new Error(`${this.#fileOf()} is damaged`);
    return new Map(parsed.data.rules);
  }

  #change(edit: (rules: Rules) => void): Promise<void> {
    const written = this.#writing.then(async () => {
      const rules = this.#read();
      edit(rules);
      if (rules.size === 0) return rm(this.#fileOf(), { force: true });

      await mkdir(dirname(this.#fileOf()), { recursive: true, mode: 0o700 });
      return writeWhole(
        this.#fileOf(),
        `${JSON.stringify({ version: formatVersions.ruleVersions, rules: [...rules] })}\n`,
      );
    });
    // The error goes to the caller. Ignore it here, so that the next change still runs.
    this.#writing = written.catch(() => undefined);
    return written;
  }
}

type Save = Pick<TaskVersion, 'time' | 'user' | 'client'>;

/** For a version that somebody else has saved. */
const unknownSave: Save = { time: '', user: '', client: '' };

function withVersion(versions: readonly TaskVersion[], task: TaskDefinition, save: Save): readonly TaskVersion[] {
  const [last] = versions;
  const { dbrps, 'template-id': template } = task;
  const definition = { dbrps, 'template-id': template, ...withMaskedSecrets(task) };
  const next = taskVersion.parse({ ...definition, ...save, number: (last?.number ?? 0) + 1 });

  const isKnown = last !== undefined && isDeepStrictEqual({ ...last, ...save, number: next.number }, next);
  return isKnown ? versions : [next, ...versions].slice(0, keptVersions);
}
