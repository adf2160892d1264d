/**
 * Compares a project folder with a cluster. A folder has no record of where it came from, so the cluster's own versions
 * serve as the common base: whatever differs is the folder's change, and nothing is deleted.
 */
import type { ProjectFile } from '../../../member/api/project.ts';
import { parseGoDuration } from '../../../member/base/duration.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import type { Definitions, TaskDefinition } from '../../definitions/definitions.ts';
import { declaresDatabases } from '../../definitions/items.ts';
import { scriptWithDatabases } from '../../lab/project/export-project.ts';
import { definitionOf, keyOf } from '../../lab/project/member-sync.ts';
import { cleaned, definitionsOf, isTask, listOf, named, nameOf, type Definition } from './definition.ts';
import { changesOf, type Change } from './merge.ts';

/** Fails if a file has an error, because the comparison would silently leave it out. */
export function projectDefinitions(files: readonly ProjectFile[]): Result<readonly Definition[], string> {
  const broken = files.find(({ kind, error }) => kind !== 'test' && error !== null);
  if (broken !== undefined) return err(`correct ${broken.path} first: ${broken.error ?? ''}`);
  const distinct = new Map(
    files.flatMap(({ definition }) => (definition === null ? [] : [[keyOf(definition), definition] as const])),
  );
  return ok([...distinct.values()].map(definitionOf));
}

export function projectChanges(
  project: readonly Definition[],
  members: readonly { readonly name: string; readonly before: Definitions }[],
): readonly Change[] {
  const all = members.flatMap(({ before }) => listOf(before));
  const pairs = project.map((own) => ({ own, there: named(all, nameOf(own)) }));
  const copied = definitionsOf(pairs.flatMap(({ there }) => (there === null ? [] : [cleaned(there)])));
  const lab = definitionsOf(
    pairs.map(({ own, there }) => (isTask(own) && isTask(there) ? likeDeployed(own, there) : own)),
  );
  return changesOf({ copied, lab, members, logins: [] });
}

/** Takes from the deployed task what files can't say or say differently, so that none of it counts as a change. */
function likeDeployed(own: TaskDefinition, deployed: TaskDefinition): TaskDefinition {
  const added = scriptWithDatabases({ script: '', dbrps: deployed.dbrps });
  const wasExported = !declaresDatabases(deployed.script) && own.script.startsWith(added);
  const namesNoDatabase = own['template-id'] === '' && own.type === 'stream' && !declaresDatabases(own.script);
  const vars = Object.entries(own.vars).map(([name, variable]) => {
    const { type, value } = variable;
    const nanoseconds = type === 'duration' && typeof value === 'string' ? parseGoDuration(value) : undefined;
    return [
      name,
      { ...deployed.vars[name], ...variable, value: nanoseconds === undefined ? value : Number(nanoseconds) },
    ] as const;
  });
  return {
    ...own,
    script: wasExported ? own.script.slice(added.length) : own.script,
    dbrps: namesNoDatabase ? deployed.dbrps : own.dbrps,
    status: deployed.status,
    vars: Object.fromEntries(vars),
  };
}
