/**
 * Keeps a cluster's last rollout on disk, so that it can be undone later. The file has no secrets. Undoing merges the
 * old versions into what each member has now, so members keep their secrets and any later change is noticed.
 */
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { formatVersions } from '../../../member/base/files/format-version.ts';
import { optionPart, splitOptionPath } from '../../contract/option-path.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { definitionName, isSameName } from '../../contract/connections.ts';
import { savedJson, writeSaved } from '../../system/saved-file.ts';
import { withChecks, type Change, type Step } from '../change.ts';
import {
  redactDefinition,
  groupDefinitions,
  isHandler,
  findDefinition,
  textsIn,
  type Definition,
} from '../definition.ts';
import type { Definitions } from '../server/definitions.ts';
import { definitionSchema } from './copy-record.ts';
import { mergeLabChanges } from './merge.ts';
import { hostsWithLogin } from './placeholders.ts';

const version = definitionSchema.nullable();
const lastRollout = z.object({
  lab: z.string(),
  at: z.number(),
  /** See `CopyRecord`. */
  logins: z.array(z.string()),
  changes: z.array(
    definitionName.extend({
      /** What the lab's record of the copy held before. */
      copied: version,
      steps: z.array(z.object({ url: z.string(), had: version, wanted: version })),
    }),
  ),
});

export type LastRollout = z.infer<typeof lastRollout>;

/** A member of the cluster. The file uses its address, because its name can depend on the order of discovery. */
interface Member {
  readonly name: string;
  readonly api: { readonly shown: string };
  readonly before: Definitions;
}

export const lastRolloutFile = (home: string, connection: string): string =>
  join(home, '.rollouts', `${encodeURIComponent(connection)}.json`);

/** Turns a finished rollout into what the file keeps. */
export function describeRollout(
  source: { readonly lab: string; readonly at: number; readonly copied: readonly Definition[] },
  changes: readonly Change[],
  members: readonly Member[],
): LastRollout {
  const urls = new Map(members.map(({ name, api }) => [name, api.shown]));
  const oldVersions = changes.flatMap(({ steps }) => steps).flatMap(({ had }) => had ?? []);

  return {
    lab: source.lab,
    at: source.at,
    logins: [...hostsWithLogin(oldVersions)],
    changes: changes.map(({ kind, id, topic, steps }) => ({
      kind,
      id,
      topic,
      copied: findDefinition(source.copied, { kind, id, topic }),
      steps: steps.map((step) => ({ url: urls.get(step.member) ?? '', ...withoutFilledSecrets(step) })),
    })),
  };
}

/** Removes a step's secrets, and the options that variables have filled. A plan hides more than this, but an undo needs the old values. */
function withoutFilledSecrets({ had, wanted }: Step): Pick<Step, 'had' | 'wanted'> {
  if (had === null || wanted === null || !isHandler(had) || !isHandler(wanted))
    return { had: had && redactDefinition(had), wanted: wanted && redactDefinition(wanted) };

  const isFilled = (path: string): boolean => wanted.secretOptions?.includes(path) === true;
  const hasVariable = (path: string): boolean => textsIn(optionPart(wanted.options, path)).join().includes('${');
  const secretOptions = (had.secretOptions ?? []).filter((path) => isFilled(path) || hasVariable(path));

  // Two placeholders would look like no change. Without the new one, the undo is blocked.
  const isChanged = (path: string): boolean =>
    !isDeepStrictEqual(optionPart(had.options, path), optionPart(wanted.options, path));
  const changedSecrets = (wanted.secretOptions ?? []).filter(isChanged).map((path) => splitOptionPath(path).option);
  const keptOptions = Object.entries(wanted.options ?? {}).filter(([name]) => !changedSecrets.includes(name));
  const options = wanted.options && Object.fromEntries(keptOptions);

  return { had: redactDefinition({ ...had, secretOptions }), wanted: redactDefinition({ ...wanted, options }) };
}

export async function saveLastRollout(file: string, last: LastRollout): Promise<void> {
  await writeSaved(file, `${JSON.stringify({ version: formatVersions.lastRollout, ...last })}\n`);
}

/** Reads the file. Null if nothing has been rolled out yet. */
export function readLastRollout(file: string): Result<LastRollout | null, string> {
  const json = savedJson(file, 'lastRollout', Infinity);
  if (!json.ok) return err(json.error.message);
  if (json.value === undefined) return ok(null);

  const read = lastRollout.safeParse(json.value);
  return read.success ? ok(read.data) : err(`${file} can't be read`);
}

/** The changes that take the rollout back. `authored` is what the lab's record of the copy gets back. */
export function undoChanges({ changes, logins }: LastRollout, members: readonly Member[]): readonly Change[] {
  const recordedSteps = changes.flatMap(({ steps }) => steps);

  // For each member, the undo is like a lab that was copied after the rollout, and then edited back.
  const reversals = members.flatMap((member) => {
    const steps = recordedSteps.filter(({ url }) => url === member.api.shown);
    const copied = groupDefinitions(steps.flatMap(({ wanted }) => wanted ?? []));
    const lab = groupDefinitions(steps.flatMap(({ had }) => had ?? []));
    return mergeLabChanges({ copied, lab, members: [member], logins });
  });

  return changes.flatMap((change) => {
    const parts = reversals.filter((reversal) => isSameName(reversal, change));
    const [first] = parts;
    if (first === undefined) return [];

    const steps = parts.flatMap((part) => part.steps);
    const checks = parts.flatMap((part) => part.checks);
    const isAlsoChangedThere = parts.some((part) => part.isAlsoChangedThere);
    return withChecks({ ...first, authored: change.copied, steps, isAlsoChangedThere }, checks);
  });
}
