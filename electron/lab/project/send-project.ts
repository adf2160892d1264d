/** Defines a project's files on a lab's members, and removes the definitions whose files are gone. */
import { basename } from 'node:path';
import type { ApiClient } from '../../../member/api/client.ts';
import type { IgnoredFile, ProjectDefinition, ProjectFile } from '../../../member/api/project.ts';
import { settingsFile } from '../../../member/base/files/project-files.ts';
import { projectDefinitionKey, type MemberSync } from '../../deploy/folder/member-sync.ts';
import type { ProjectRecord } from './project-record.ts';

interface Folder {
  readonly files: readonly ProjectFile[];
  readonly ignored: readonly IgnoredFile[];
}

interface RunningMember {
  readonly sync: MemberSync;
  readonly api: ApiClient;
}

interface WantedFile {
  readonly path: string;
  readonly definition: ProjectDefinition;
}

/** Tasks need their templates, and their first alert needs its handlers. Removals go the other way. */
const kindOrder = ['template', 'handler', 'task'];
const rank = ({ name }: ProjectDefinition): number => kindOrder.indexOf(name.kind);

/** Returns each file's last good version, and the definitions that were to be removed. */
export async function sendProject(
  folder: Folder,
  record: ProjectRecord,
  members: readonly RunningMember[],
): Promise<Pick<ProjectRecord, 'good' | 'gone'>> {
  const wanted = wantedFiles(folder, record);
  for (const { path, definition } of wanted.toSorted((a, b) => rank(a.definition) - rank(b.definition)))
    await onEachMember(members, definition, ({ sync, api }) => sync.define(api, definition, record.good[path]));

  const wantedKeys = new Set(wanted.map(({ definition }) => projectDefinitionKey(definition)));
  const earlier = [...record.gone, ...Object.values(record.good)];
  const gone = earlier.filter((definition) => !wantedKeys.has(projectDefinitionKey(definition)));
  for (const definition of gone.toSorted((a, b) => rank(b) - rank(a)))
    await onEachMember(members, definition, ({ sync, api }) => sync.remove(api, definition));

  const good = wanted.map(
    ({ path, definition }) => [path, lastGoodVersion(definition, record.good[path], members)] as const,
  );
  return { good: Object.fromEntries(good), gone };
}

/** What the members should have. A file with an error keeps its last good version, unless another file defines that. */
function wantedFiles({ files, ignored }: Folder, { good }: ProjectRecord): readonly WantedFile[] {
  const definedKeys = new Set(files.flatMap(({ definition }) => definition ?? []).map(projectDefinitionKey));

  // If the settings are broken, subfolders are not read. What they had keeps running too.
  const hasBrokenSettings = files.some(({ path, error }) => basename(path) === settingsFile && error !== null);
  const unread = hasBrokenSettings ? ignored.map(({ path }) => ({ path, definition: null })) : [];

  return [...files, ...unread].flatMap(({ path, definition }) => {
    if (definition !== null) return [{ path, definition }];

    const earlier = good[path];
    if (earlier === undefined || definedKeys.has(projectDefinitionKey(earlier))) return [];
    return [{ path, definition: earlier }];
  });
}

async function onEachMember(
  members: readonly RunningMember[],
  definition: ProjectDefinition,
  work: (member: RunningMember) => Promise<void>,
): Promise<void> {
  // The members of a cluster share their handlers, so they must not all create the same one at once.
  if (definition.name.kind === 'handler') for (const member of members) await work(member);
  else await Promise.all(members.map(work));
}

function lastGoodVersion(
  sent: ProjectDefinition,
  earlier: ProjectDefinition | undefined,
  members: readonly RunningMember[],
): ProjectDefinition {
  // A task that doesn't start is stored all the same, and must be removed with its file.
  if (earlier === undefined || projectDefinitionKey(earlier) !== projectDefinitionKey(sent)) return sent;

  const isAccepted = members.some(({ sync }) => sync.errorOf(sent) === null);
  return isAccepted ? sent : earlier;
}
