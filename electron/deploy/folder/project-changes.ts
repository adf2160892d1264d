/**
 * The policy for a project folder: the files win. Members keep only what the files can't say. This module has no side
 * effects.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Project, ProjectFile } from '../../../member/api/project.ts';
import { scriptWithDatabases, declaresDatabases } from '../../../member/base/dbrp-statement.ts';
import { parseGoDuration } from '../../../member/base/duration.ts';
import { belongsAt, matchesAny } from '../../../member/base/placement.ts';
import { settingsFile } from '../../../member/base/project-files.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { isObject } from '../../../member/base/shape.ts';
import type { DefinitionName, RolloutCheck } from '../../contract/connections.ts';
import { errorCheck, noteCheck, warningCheck, withChecks, type Change, type Member, type Step } from '../change.ts';
import { compare, type Conflict, type MemberVersion } from '../compare.ts';
import { isHandler, isTask, keyOfName, flattenDefinitions, nameOfDefinition, type Definition } from '../definition.ts';
import { hostLackingLogin, hostsWithLogin } from '../lab/placeholders.ts';
import type { Definitions, HandlerDefinition, TaskDefinition } from '../server/definitions.ts';
import { marksIn, secretMark, withKeptSecrets, withUnsetKept } from './kept-secrets.ts';
import { toDefinition } from './member-sync.ts';
import { withPlainEndings } from './project-folder.ts';

export interface ProjectEntry extends Pick<
  ProjectFile,
  'members' | 'guessesDatabase' | 'variableOptions' | 'variableNames' | 'isUnfilled'
> {
  readonly own: Definition;
  /** The files that define it. */
  readonly paths: readonly string[];
}

export interface ComparedMember extends Member {
  readonly api: { readonly shown: string };
}

export interface ProjectPolicy extends Pick<Project, 'version'> {
  /** How `kapacitor-lab rollout` treats a project of version 1: it enables no task, and sends `${NAME}` as it is. */
  readonly isOldRollout?: boolean;
  /** True if neither side has its secrets, because the login may only plan. */
  readonly isBlind?: boolean;
  /** The addresses of the members that can't be reached. */
  readonly away?: readonly string[];
  /** What `--prune` deletes. It is checked together with the other changes, because it may be half of a rename. */
  readonly removals?: readonly DefinitionName[];
  /** The tasks that are switched off wherever they run, and otherwise stay as they are. */
  readonly switchedOff?: readonly Definition[];
}

/** Fails if a file has an error, because the comparison would silently leave it out. */
export function projectEntries(files: readonly ProjectFile[]): Result<readonly ProjectEntry[], string> {
  const broken = files.filter(({ kind, error: problem }) => kind !== 'test' && problem !== null);
  if (broken.length > 0) return err(broken.map((file) => `correct ${file.path} first: ${file.error}`).join('\n'));
  const entries = new Map<string, ProjectEntry>();
  for (const { definition, ...file } of files) {
    if (definition === null) continue;
    // A script and the document beside it define the same task.
    const paths = [...(entries.get(keyOfName(definition.name))?.paths ?? []), file.path];
    entries.set(keyOfName(definition.name), { ...file, own: toDefinition(definition), paths });
  }
  return ok([...entries.values()]);
}

export function belongsOn({ members = [] }: ProjectEntry, { api }: Pick<ComparedMember, 'api'>): boolean {
  return belongsAt(members, new URL(api.shown).host) || matchesAny(members, [api.shown]);
}

/** Without an entry, the definition is deleted or switched off. */
interface Wish {
  readonly name: DefinitionName;
  readonly own: Definition | null;
  readonly entry?: ProjectEntry;
}

export function projectChanges(
  project: readonly ProjectEntry[],
  members: readonly ComparedMember[],
  policy: ProjectPolicy,
): readonly Change[] {
  const { removals = [], isOldRollout = false } = policy;
  const logins = hostsWithLogin(members.flatMap(({ before }) => flattenDefinitions(before)));
  const everybody = [...members, ...(policy.away ?? []).map((shown) => ({ api: { shown } }))];
  const wishes: readonly Wish[] = [
    ...project.map((entry) => ({ name: nameOfDefinition(entry.own), own: entry.own, entry })),
    ...removals.map(({ kind, id, topic }) => ({ name: { kind, id, topic }, own: null })),
    ...(policy.switchedOff ?? []).map((own) => ({ name: nameOfDefinition(own), own })),
  ];
  return compare(wishes, members, {
    repairs: !isOldRollout,
    resolve: ({ entry, own }, place, all) =>
      entry === undefined ? ok(own && switchedOff(place.had)) : wantedOf(entry, place, all, { ...policy, logins }),
    explain(change, { entry }) {
      const steps = change.steps.map((step) => masked(step, entry, isOldRollout));
      if (entry === undefined) return { ...change, steps };
      if (!everybody.some((member) => belongsOn(entry, member)))
        return withChecks(change, [errorCheck(`No member fits its members: ${entry.members?.join(', ')}.`)]);
      return withChecks(
        { ...change, steps },
        steps.flatMap((step) => secretNotes(step, entry, policy)),
      );
    },
  });
}

const lacksSecret: Conflict = (where) =>
  `On ${where}, it would lack a secret. The file has ${secretMark} or "removed" in its place, ` +
  `and the member has no secret in exactly that line or option. Write the secret or \${NAME} there, or make the change in the cluster.`;
const lacksLogin: Conflict = (where) =>
  `On ${where}, it would lack a secret, because the file has a URL without the login that the cluster uses for this host. ` +
  `If that is meant, set version: 2 in ${settingsFile}.`;

const lacksValue: Conflict = (where) =>
  `On ${where}, it needs the value of a \${NAME} that is not known here. Use kapacitor-lab apply, with that variable set.`;

function wantedOf(
  entry: ProjectEntry,
  { member, had }: MemberVersion<ComparedMember>,
  all: readonly MemberVersion[],
  { version, isOldRollout = false, isBlind = false, logins }: ProjectPolicy & { readonly logins: readonly string[] },
): Result<Definition | null, Conflict> {
  const isOff = isTask(entry.own) && entry.own.status === 'disabled';
  if (!belongsOn(entry, member)) return ok(isOff ? switchedOff(had) : had);
  const model = had ?? all.find((place) => place.had !== null)?.had ?? null;
  const like = likeDeployed(entry, model, isOldRollout && !isOff);
  const options = entry.isUnfilled === true ? withUnsetKept(optionsOf(like), optionsOf(had), isBlind) : null;
  if (options === undefined) return err(lacksValue);
  const own = isObject(options) ? { ...like, options } : like;
  if (isBlind) return ok(placed(own, entry, member.before));
  const secretOptions = isHandler(own) ? { secretOptions: entry.variableOptions ?? [] } : {};
  const wanted = had === null ? own : withKeptSecrets({ ...own, ...secretOptions }, had, version === 1);
  const [before, after] = [marksIn(had), marksIn(wanted)];
  if (after.certain > before.certain || (version === 1 && after.doubtful > before.doubtful)) return err(lacksSecret);
  if (version === 1 && hostLackingLogin(had, wanted, logins) !== undefined) return err(lacksLogin);
  return ok(placed(wanted, entry, member.before));
}

function switchedOff(had: Definition | null): Definition | null {
  return isTask(had) && had.status === 'enabled' ? { ...had, status: 'disabled' } : had;
}

/** A member that knows where a task belongs doesn't warn that it is missing elsewhere. */
function placed(one: Definition, { members }: ProjectEntry, { ignoresMembers }: Definitions): Definition {
  if (!isTask(one)) return one;
  const { members: _deployed, ...task } = one;
  return members === undefined || ignoresMembers === true ? task : { ...task, members };
}

/** Takes from the deployed version what files can't say or say differently, so that none of it counts as a change. */
function likeDeployed(entry: ProjectEntry, deployed: Definition | null, keepsStatus: boolean): Definition {
  const { own } = entry;
  if (deployed === null) return own;
  if (isHandler(own) || isHandler(deployed)) {
    const isEmpty = (one: Definition): boolean => Object.keys(optionsOf(one)).length === 0;
    return isHandler(deployed) && isEmpty(own) && isEmpty(deployed) ? { ...own, options: deployed.options } : own;
  }
  const like = isTask(own) && isTask(deployed) ? likeDeployedTask(entry, own, deployed, keepsStatus) : own;
  // On Windows, git changes the line endings.
  const isEqual = withPlainEndings(like.script) === withPlainEndings(deployed.script);
  return isEqual ? { ...like, script: deployed.script } : like;
}

function likeDeployedTask(entry: ProjectEntry, own: TaskDefinition, deployed: TaskDefinition, keepsStatus: boolean) {
  const added = scriptWithDatabases({ script: '', dbrps: deployed.dbrps });
  const wasExported = own['template-id'] === '' && !declaresDatabases(deployed.script) && own.script.startsWith(added);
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
    dbrps: entry.guessesDatabase === true ? deployed.dbrps : own.dbrps,
    status: keepsStatus ? deployed.status : own.status,
    vars: Object.fromEntries(vars),
  };
}

const optionsOf = (one: Definition | null): NonNullable<HandlerDefinition['options']> =>
  (one !== null && isHandler(one) ? one.options : null) ?? {};

/** Any other text may have come from `${NAME}` in an earlier version of the file. */
const neverSecret = /^(topics?|by|interval|timeout|channel)$/;

/** The member's value of an option is shown only if the file has the same, or if it can't be a secret. */
function masked(step: Step, entry: ProjectEntry | undefined, isOldRollout: boolean): Step {
  const { had, wanted } = step;
  const { variableOptions = [] } = entry ?? {};
  const own = optionsOf(wanted);
  const hidden = Object.entries(optionsOf(had)).filter(([name, value]) => {
    const isHarmless = name in own && (neverSecret.test(name) || /^(number|boolean)$/.test(typeof value));
    return !isHarmless && !isDeepStrictEqual(value, own[name]);
  });
  const hiding = (one: Definition | null, secretOptions: readonly string[]): Definition | null => {
    if (one === null || !isHandler(one)) return one;
    const { secretOptions: _earlier, ...handler } = one;
    return secretOptions.length === 0 ? handler : { ...handler, secretOptions };
  };
  return {
    ...step,
    had: hiding(had, [...new Set([...variableOptions, ...hidden.map(([name]) => name)])]),
    wanted: hiding(wanted, isOldRollout ? [] : variableOptions),
  };
}

/** A diff shows no secrets, so these say what happens to them. */
function secretNotes(
  { had, wanted }: Step,
  { variableOptions = [] }: ProjectEntry,
  policy: ProjectPolicy,
): RolloutCheck[] {
  if (policy.isOldRollout === true && variableOptions.length > 0)
    return variableOptions.map((name) =>
      warningCheck(
        `The option ${name} has \${…}, which a rollout sends as it is. With version: 2 in ${settingsFile}, it is filled in.`,
      ),
    );
  const [before, after] = [optionsOf(had), optionsOf(wanted)];
  const hidden = had !== null && isHandler(had) ? (had.secretOptions ?? []) : [];
  const changed = hidden.filter((name) => name in after && !isDeepStrictEqual(before[name], after[name]));
  const host = had === null ? undefined : hostLackingLogin(had, wanted, hostsWithLogin([had]));
  const isDoubtful = policy.version > 1 && policy.isBlind !== true && marksIn(wanted).doubtful > marksIn(had).doubtful;
  return [
    ...changed.map((name) =>
      noteCheck(
        variableOptions.includes(name)
          ? `The secret option ${name} changes.`
          : `The option ${name} changes. Its old value is not shown, because it may be a secret.`,
      ),
    ),
    ...(host === undefined || policy.version === 1 ? [] : [noteCheck(`Its URL for ${host} loses its login.`)]),
    ...(isDoubtful
      ? [
          warningCheck(
            'A URL has the word "removed", which older exports wrote in place of a key. It is sent as it is.',
          ),
        ]
      : []),
  ];
}
