/**
 * The policy for a project folder: the files win. Members keep only what the files can't say. This module has no side
 * effects.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Project, ProjectFile } from '../../../member/api/project.ts';
import { scriptWithDatabases, declaresDatabases } from '../../../member/base/rules/dbrp-statement.ts';
import { parseGoDuration } from '../../../member/base/time/duration.ts';
import { formatVersions } from '../../../member/base/files/format-version.ts';
import { belongsAt, matchesAny } from '../../../member/base/cluster/placement.ts';
import { settingsFile } from '../../../member/base/files/project-files.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { isObject } from '../../../member/base/values/shape.ts';
import type { DefinitionName, RolloutCheck } from '../../contract/connections.ts';
import { errorCheck, withChecks, type Change, type Member, type Step } from '../change.ts';
import { compare, type Conflict, type MemberVersion } from '../compare.ts';
import { isHandler, isTask, keyOfName, flattenDefinitions, nameOfDefinition, type Definition } from '../definition.ts';
import { hostLackingLogin, hostsWithLogin } from '../lab/placeholders.ts';
import type { Definitions, TaskDefinition } from '../server/definitions.ts';
import { marksIn, secretMark, withKeptSecrets, withUnsetKept } from './kept-secrets.ts';
import { handlerOptions, markSecretOptions, secretNotes } from './secret-notes.ts';
import { toDefinition } from './member-sync.ts';
import { withPlainEndings } from './project-folder.ts';

/** One definition of a project, with what its files say about it. */
export interface ProjectEntry extends Pick<
  ProjectFile,
  | 'members'
  | 'guessesDatabase'
  | 'environmentVars'
  | 'variableOptions'
  | 'variableNames'
  | 'isUnfilled'
  | 'mergedOptions'
> {
  readonly authored: Definition;
  /** The files that define it. */
  readonly paths: readonly string[];
}

export interface ComparedMember extends Member {
  readonly api: { readonly shown: string };
}

export interface ProjectPolicy extends Pick<Project, 'isVersion1'> {
  /** True if neither side has its secrets, because the login may only plan. */
  readonly isBlind?: boolean;
  /** The addresses of the members that can't be reached. */
  readonly away?: readonly string[];
  /** What `--prune` deletes. It is checked together with the other changes, because it may be half of a rename. */
  readonly removals?: readonly DefinitionName[];
  /** The tasks that are switched off wherever they run, and otherwise stay as they are. */
  readonly switchedOff?: readonly Definition[];
}

/** Collects the files' definitions. Fails if a file has an error, because the comparison would silently leave it out. */
export function projectEntries(files: readonly ProjectFile[]): Result<readonly ProjectEntry[], string> {
  const broken = files.filter(({ kind, error: problem }) => kind !== 'test' && problem !== null);
  if (broken.length > 0) return err(broken.map((file) => `correct ${file.path} first: ${file.error}`).join('\n'));

  const entries = new Map<string, ProjectEntry>();
  for (const { definition, ...file } of files) {
    if (definition === null) continue;

    // A script and the document beside it define the same task.
    const paths = [...(entries.get(keyOfName(definition.name))?.paths ?? []), file.path];
    entries.set(keyOfName(definition.name), { ...file, authored: toDefinition(definition), paths });
  }
  return ok([...entries.values()]);
}

/** Whether a definition is meant for this member. */
export function belongsOn({ members = [] }: ProjectEntry, { api }: Pick<ComparedMember, 'api'>): boolean {
  return belongsAt(members, new URL(api.shown).host) || matchesAny(members, [api.shown]);
}

/** What the project wants of one definition. Without an entry, it is deleted or switched off. */
interface Wish {
  readonly name: DefinitionName;
  readonly authored: Definition | null;
  readonly entry?: ProjectEntry;
}

/** The changes that give the members what the files define. */
export function projectChanges(
  project: readonly ProjectEntry[],
  members: readonly ComparedMember[],
  policy: ProjectPolicy,
): readonly Change[] {
  const { removals = [], isVersion1 } = policy;
  const logins = hostsWithLogin(members.flatMap(({ before }) => flattenDefinitions(before)));
  const everybody = [...members, ...(policy.away ?? []).map((shown) => ({ api: { shown } }))];
  const wishes: readonly Wish[] = [
    ...project.map((entry) => ({ name: nameOfDefinition(entry.authored), authored: entry.authored, entry })),
    ...removals.map(({ kind, id, topic }) => ({ name: { kind, id, topic }, authored: null })),
    ...(policy.switchedOff ?? []).map((authored) => ({ name: nameOfDefinition(authored), authored })),
  ];

  return compare(wishes, members, {
    repairs: true,

    resolve({ entry, authored }, version, versions) {
      if (entry !== undefined) return resolveEntry(entry, version, versions, { ...policy, logins });
      return ok(authored === null ? null : switchedOff(version.had));
    },

    explain(change, { entry, authored }) {
      const steps = change.steps.map((step) => markSecretOptions(step, entry?.variableOptions ?? []));
      if (entry === undefined)
        return withChecks(
          { ...change, steps },
          isVersion1 && authored !== null && steps.length > 0 ? [switchesOff] : [],
        );

      const hasMember = everybody.some((member) => belongsOn(entry, member));
      if (!hasMember)
        return withChecks(change, [errorCheck(`No member fits its members: ${entry.members?.join(', ')}.`)]);

      const notes = steps.flatMap((step) => secretNotes(step, entry.variableOptions ?? [], policy));
      return withChecks({ ...change, steps }, [...notes, ...(isVersion1 ? mergeErrors(steps, entry) : [])]);
    },
  });
}

/** Ends each error that only a project of version 1 gets. Its files may have been written for another meaning. */
const confirmVersion = `Check this, then set version: ${formatVersions.projectSettings} in ${settingsFile}.`;

const lacksSecret: Conflict = (where) =>
  `On ${where}, it would lack a secret. The file has ${secretMark} or "removed" in its place, ` +
  `and the member has no secret in exactly that line or option. Write the secret or \${NAME} there, or make the change in the cluster.`;
const lacksLogin: Conflict = (where) =>
  `On ${where}, it would lack a secret, because the file has a URL without the login that the cluster uses for this host. ` +
  confirmVersion;
const switchesOff = errorCheck(`It would be switched off, because its only file is in disabled/. ${confirmVersion}`);

/** Version 1 has replaced a handler's map with the environment's, so the handler's own may hold production's key. */
function mergeErrors(steps: readonly Step[], { mergedOptions = [] }: ProjectEntry): RolloutCheck[] {
  const changesIn = (name: string): boolean =>
    steps.some(({ had, wanted }) => !isDeepStrictEqual(handlerOptions(had)[name], handlerOptions(wanted)[name]));

  return mergedOptions
    .filter(changesIn)
    .map((name) =>
      errorCheck(
        `Its option ${name} would get keys from the handler's file too, beside the environment's. ${confirmVersion}`,
      ),
    );
}

const lacksValue: Conflict = (where) =>
  `On ${where}, it needs the value of a \${NAME} that is not known here. Use kapacitor-lab apply, with that variable set.`;

/** The version that one member should have: that of the file, with the member's secrets where the file has none. */
function resolveEntry(
  entry: ProjectEntry,
  { member, had }: MemberVersion<ComparedMember>,
  versions: readonly MemberVersion[],
  { isVersion1, isBlind = false, logins }: ProjectPolicy & { readonly logins: readonly string[] },
): Result<Definition | null, Conflict> {
  const isDisabled = isTask(entry.authored) && entry.authored.status === 'disabled';
  if (!belongsOn(entry, member)) return ok(isDisabled ? switchedOff(had) : had);

  const deployed = had ?? versions.find((other) => other.had !== null)?.had ?? null;
  const normalized = likeDeployed(entry, deployed);

  const options =
    entry.isUnfilled === true ? withUnsetKept(handlerOptions(normalized), handlerOptions(had), isBlind) : null;
  if (options === undefined) return err(lacksValue);

  const filled = isObject(options) ? { ...normalized, options } : normalized;
  if (isBlind) return ok(withPlacement(filled, entry, member.before));

  const marked = isHandler(filled) ? { ...filled, secretOptions: entry.variableOptions ?? [] } : filled;
  const wanted = had === null ? filled : withKeptSecrets(marked, had);

  const oldMarks = marksIn(had);
  const newMarks = marksIn(wanted);
  if (newMarks.certain > oldMarks.certain) return err(lacksSecret);
  if (isVersion1 && newMarks.doubtful > oldMarks.doubtful) return err(lacksSecret);
  if (isVersion1 && hostLackingLogin(had, wanted, logins) !== undefined) return err(lacksLogin);

  return ok(withPlacement(wanted, entry, member.before));
}

function switchedOff(had: Definition | null): Definition | null {
  return isTask(had) && had.status === 'enabled' ? { ...had, status: 'disabled' } : had;
}

/** Gives a task its list of members. A member that knows where a task belongs doesn't warn that it is missing elsewhere. */
function withPlacement(definition: Definition, { members }: ProjectEntry, { ignoresMembers }: Definitions): Definition {
  if (!isTask(definition)) return definition;

  const { members: _deployed, ...task } = definition;
  return members === undefined || ignoresMembers === true ? task : { ...task, members };
}

/** Takes from the deployed version what files can't say or say differently, so that none of it counts as a change. */
function likeDeployed(entry: ProjectEntry, deployed: Definition | null): Definition {
  const { authored } = entry;
  if (deployed === null) return authored;

  if (isHandler(authored) || isHandler(deployed)) {
    const haveNoOptions = [authored, deployed].every((handler) => Object.keys(handlerOptions(handler)).length === 0);
    return isHandler(deployed) && haveNoOptions ? { ...authored, options: deployed.options } : authored;
  }

  const normalized = isTask(authored) && isTask(deployed) ? likeDeployedTask(entry, authored, deployed) : authored;

  // On Windows, git changes the line endings.
  const isSameScript = withPlainEndings(normalized.script) === withPlainEndings(deployed.script);
  return isSameScript ? { ...normalized, script: deployed.script } : normalized;
}

function likeDeployedTask(entry: ProjectEntry, task: TaskDefinition, deployed: TaskDefinition) {
  // An export puts the databases in front of a script that names none.
  const exportPrefix = scriptWithDatabases({ script: '', dbrps: deployed.dbrps });
  const wasExported =
    task['template-id'] === '' && !declaresDatabases(deployed.script) && task.script.startsWith(exportPrefix);

  const vars = Object.entries(task.vars).map(([name, variable]) => {
    const normalized = { ...deployed.vars[name], ...variable, value: storedValue(variable) };
    return [name, normalized] as const;
  });

  return {
    ...task,
    script: wasExported ? task.script.slice(exportPrefix.length) : task.script,
    dbrps: entry.guessesDatabase === true ? deployed.dbrps : task.dbrps,
    vars: Object.fromEntries(vars),
  };
}

/** A var's value as a member shows it, which is in nanoseconds for a duration. */
function storedValue({ type, value }: TaskDefinition['vars'][string]): unknown {
  if (type !== 'duration' || typeof value !== 'string') return value;

  const nanoseconds = parseGoDuration(value);
  return nanoseconds === undefined ? value : Number(nanoseconds);
}
