/** Finds the definitions that only the cluster has, and decides which of them may be deleted. Has no side effects. */
import { matchesAny } from '../../../member/base/placement.ts';
import type { LoadedDefinition } from '../../../member/api/loaded.ts';
import type { IgnoredFile, Project } from '../../../member/api/project.ts';
import { settingsFile } from '../../../member/base/project-files.ts';
import type { DefinitionName } from '../../contract/connections.ts';
import { isTask, keyOfName, flattenDefinitions, nameOfDefinition, type Definition } from '../definition.ts';
import { belongsOn, type ComparedMember, type ProjectEntry } from './project-changes.ts';

export interface Extra extends DefinitionName {
  readonly held: readonly { readonly member: string; readonly had: Definition }[];
  /** Why `--prune` leaves it alone. Null if it doesn't. */
  readonly spared: string | null;
  /** True if it is spared only because a file that was not read whole may define it. */
  readonly isInDoubt?: true;
}

export const readInPart = 'was not read whole';

/** `loaded` has what the `[load]` folder of any member owns. */
export function findExtras(
  entries: readonly ProjectEntry[],
  { ignored, prune, findings }: Pick<Project, 'ignored' | 'prune' | 'findings'>,
  members: readonly ComparedMember[],
  loaded: readonly LoadedDefinition[],
): readonly Extra[] {
  const own = new Map(entries.map((entry) => [keyOfName(nameOfDefinition(entry.own)), entry]));
  const loadedKeys = new Set(loaded.map(keyOfName));
  const unread = ignored.find(({ isUnread }) => isUnread) ?? findings?.find(({ isPartial }) => isPartial);
  const reasonFor = (name: DefinitionName): string | null => {
    if (own.has(keyOfName(name))) return 'its file names other members';
    if (loadedKeys.has(keyOfName(name))) return 'it comes from [load]';
    const file = ignored.find((one) => mayDefine(one, name));
    if (file !== undefined) return `it ${file.defines?.id === null ? 'may have' : 'has'} the file ${file.path}`;
    const ids = name.topic === null ? [name.id] : [name.id, `${name.topic}/${name.id}`];
    return matchesAny(prune, ids) ? null : `no pattern under prune in ${settingsFile} fits it`;
  };
  const sparing = (name: DefinitionName): Pick<Extra, 'spared' | 'isInDoubt'> => {
    const spared = reasonFor(name);
    return spared !== null || unread === undefined
      ? { spared }
      : { spared: `${unread.path} ${readInPart}`, isInDoubt: true };
  };
  const extras = new Map<string, Extra>();
  for (const member of members)
    for (const had of flattenDefinitions(member.before)) {
      const name = nameOfDefinition(had);
      const key = keyOfName(name);
      const entry = own.get(key);
      if (entry !== undefined && belongsOn(entry, member)) continue;
      const known = extras.get(key) ?? { ...name, held: [], ...sparing(name) };
      extras.set(key, { ...known, held: [...known.held, { member: member.name, had }] });
    }
  return withUsedTemplatesSpared([...extras.values()]);
}

function mayDefine({ defines }: IgnoredFile, { kind, id }: DefinitionName): boolean {
  return defines !== null && defines.isHandler === (kind === 'handler') && (defines.id ?? id) === id;
}

function withUsedTemplatesSpared(extras: readonly Extra[]): readonly Extra[] {
  const staying = extras.flatMap(({ spared, held }) => (spared === null ? [] : held.map(({ had }) => had)));
  const users = new Map(staying.filter(isTask).map((task) => [task['template-id'], task.id]));
  return extras.map((extra) =>
    extra.kind === 'template' && extra.spared === null && users.has(extra.id)
      ? { ...extra, spared: `the task ${users.get(extra.id)} uses it` }
      : extra,
  );
}
