/** Finds the definitions that only the cluster has, and decides which of them may be deleted. Has no side effects. */
import type { LoadedDefinition } from '../../../member/api/loaded.ts';
import type { IgnoredFile, Project } from '../../../member/api/project.ts';
import { matchesAny } from '../../../member/base/cluster/placement.ts';
import { settingsFile } from '../../../member/base/files/project-files.ts';
import { isFormer } from '../../../member/base/rules/former-handler.ts';
import type { DefinitionName } from '../../contract/connections.ts';
import {
  definitionKey,
  flattenDefinitions,
  isHandler,
  isTask,
  keyOfName,
  nameOfDefinition,
  type Definition,
} from '../definition.ts';
import { mayBe } from '../server/unreadable.ts';
import { belongsOn, type ComparedMember, type ProjectEntry } from './project-changes.ts';

/** A definition that some members have, although no file gives it to them. */
export interface Extra extends DefinitionName {
  /** Those members, with their versions. */
  readonly held: readonly { readonly member: string; readonly had: Definition }[];
  /** Why `--prune` leaves it alone. Null if it doesn't. */
  readonly spared: string | null;
  /** True if it is spared only because a file or a member that was not read whole may define or use it. */
  readonly isInDoubt?: true;
}

export const readInPart = 'was not read whole';

/** Lists the extras of all members. `loaded` has what the `[load]` folder of any member owns. */
export function findExtras(
  entries: readonly ProjectEntry[],
  { ignored, prune, findings }: Pick<Project, 'ignored' | 'prune' | 'findings'>,
  members: readonly ComparedMember[],
  loaded: readonly LoadedDefinition[],
): readonly Extra[] {
  const entriesByKey = new Map(entries.map((entry) => [definitionKey(entry.authored), entry]));
  const loadedKeys = new Set(loaded.map(keyOfName));
  const unread = ignored.find(({ isUnread }) => isUnread) ?? findings?.find(({ isPartial }) => isPartial);

  const decideSparing = (name: DefinitionName): Pick<Extra, 'spared' | 'isInDoubt'> => {
    if (entriesByKey.has(keyOfName(name))) return { spared: 'its file names other members' };
    if (loadedKeys.has(keyOfName(name))) return { spared: 'it comes from [load]' };

    const file = ignored.find((candidate) => mayDefine(candidate, name));
    if (file !== undefined) {
      const verb = file.defines?.id === null ? 'may have' : 'has';
      return { spared: `it ${verb} the file ${file.path}` };
    }

    const ids = name.topic === null ? [name.id] : [name.id, `${name.topic}/${name.id}`];
    if (!matchesAny(prune, ids)) return { spared: `no pattern under prune in ${settingsFile} fits it` };
    if (unread !== undefined) return { spared: `${unread.path} ${readInPart}`, isInDoubt: true };

    const incomplete = members.find(({ before }) => before.unreadable.some((entry) => mayNeed(entry, name)));
    if (incomplete !== undefined) return { spared: `${incomplete.name} ${readInPart}`, isInDoubt: true };

    return { spared: null };
  };

  const extras = new Map<string, Extra>();
  for (const member of members) {
    for (const had of flattenDefinitions(member.before)) {
      const name = nameOfDefinition(had);
      const key = keyOfName(name);
      const entry = entriesByKey.get(key);
      if (entry !== undefined && belongsOn(entry, member)) continue;

      // An original keeps a former handler for good.
      const goesByItself = isHandler(had) && isFormer(had) && member.before.ignoresMembers !== true;
      const sparing = goesByItself
        ? { spared: 'it waits for the OKs of open alerts, after which members of 1.0.0 or later delete it' }
        : decideSparing(name);

      const extra = extras.get(key) ?? { ...name, held: [], ...sparing };
      extras.set(key, { ...extra, held: [...extra.held, { member: member.name, had }] });
    }
  }

  return withUsedTemplatesSpared([...extras.values()]);
}

/** Whether an unreadable entry may be this definition, or a task that is made from it. */
function mayNeed(unread: DefinitionName, name: DefinitionName): boolean {
  return mayBe(unread, name) || (unread.kind === 'task' && name.kind === 'template');
}

function mayDefine({ defines }: IgnoredFile, { kind, id }: DefinitionName): boolean {
  return defines !== null && defines.isHandler === (kind === 'handler') && (defines.id ?? id) === id;
}

function withUsedTemplatesSpared(extras: readonly Extra[]): readonly Extra[] {
  const staying = extras.filter(({ spared }) => spared !== null).flatMap(({ held }) => held.map(({ had }) => had));
  const userByTemplate = new Map(staying.filter(isTask).map((task) => [task['template-id'], task.id]));

  return extras.map((extra) => {
    const user = userByTemplate.get(extra.id);
    const isNeeded = extra.kind === 'template' && extra.spared === null && user !== undefined;
    return isNeeded ? { ...extra, spared: `the task ${user} uses it` } : extra;
  });
}
