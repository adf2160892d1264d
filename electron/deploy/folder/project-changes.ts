/**
 * Compares a project folder with each member of a cluster. A folder has no record of where it came from, so whatever
 * differs on a member is overwritten. Members keep only what the files can't say. This module has no side effects.
 */
import { isDeepStrictEqual } from 'node:util';
import type { ProjectFile } from '../../../member/api/project.ts';
import { parseGoDuration } from '../../../member/base/duration.ts';
import { belongsAt, matchesAny } from '../../../member/base/placement.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import type { DefinitionName, RolloutCheck } from '../../contract/connections.ts';
import type { Definitions, HandlerDefinition, TaskDefinition } from '../server/definitions.ts';
import { scriptWithDatabases } from './export-project.ts';
import { definitionOf, keyOf } from './member-sync.ts';
import { withPlainEndings } from './project-folder.ts';
import {
  cleaned,
  declaresDatabases,
  isHandler,
  isSame,
  isTask,
  listOf,
  nameOf,
  type Definition,
} from '../definition.ts';
import { error, note, withChecks, type Change, type Step } from '../change.ts';
import { compare, type Conflict, type Wanted } from '../compare.ts';
import { hostsWithLogin, missingSecret } from '../lab/placeholders.ts';
import { merged } from '../lab/three-way.ts';

export interface ProjectEntry extends Pick<
  ProjectFile,
  'members' | 'guessesDatabase' | 'variableOptions' | 'warnings'
> {
  readonly own: Definition;
}

export interface ComparedMember {
  readonly name: string;
  readonly api: { readonly shown: string };
  readonly before: Definitions;
}

/**
 * In a `plan`, the files decide everything. A `rollout` neither enables tasks nor replaces secrets, and its files still
 * have `${NAME}` in them.
 */
type Mode = 'plan' | 'rollout';

/** Fails if a file has an error, because the comparison would silently leave it out. */
export function projectEntries(files: readonly ProjectFile[]): Result<readonly ProjectEntry[], string> {
  const broken = files.filter(({ kind, error }) => kind !== 'test' && error !== null);
  if (broken.length > 0) return err(broken.map(({ path, error }) => `correct ${path} first: ${error}`).join('\n'));
  const entries = new Map<string, ProjectEntry>();
  for (const { definition, warnings = [], ...file } of files) {
    if (definition === null) continue;
    // A script and the document beside it define the same task.
    const all = [...(entries.get(keyOf(definition))?.warnings ?? []), ...warnings.map((one) => `${file.path}: ${one}`)];
    entries.set(keyOf(definition), { ...file, own: definitionOf(definition), warnings: all });
  }
  return ok([...entries.values()]);
}

export function belongsOn({ members = [] }: ProjectEntry, { api }: ComparedMember): boolean {
  return belongsAt(members, new URL(api.shown).host) || matchesAny(members, [api.shown]);
}

type Entry = ProjectEntry & { readonly name: DefinitionName };
type Removal = { readonly name: DefinitionName; readonly own: null };

/** `removals` are checked together with the other changes, because a removal may be half of a rename. */
export function projectChanges(
  project: readonly ProjectEntry[],
  members: readonly ComparedMember[],
  mode: Mode,
  removals: readonly DefinitionName[] = [],
): readonly Change[] {
  const context = { mode, logins: hostsWithLogin(members.flatMap(({ before }) => listOf(before))) };
  const wanted: readonly (Entry | Removal)[] = [
    ...project.map((entry) => ({ ...entry, name: nameOf(entry.own) })),
    ...removals.map(({ kind, id, topic }) => ({ name: { kind, id, topic }, own: null })),
  ];
  return compare(wanted, members, {
    repairs: mode === 'plan',
    resolve(entry, { member, had }, all) {
      if (entry.own === null) return ok(null);
      if (!belongsOn(entry, member)) return ok(had);
      const own = likeDeployed(entry, had ?? all.find((place) => place.had !== null)?.had ?? null, mode);
      const kept = withKeptSecrets(own, had, entry, context);
      return kept.ok ? ok(placed(kept.value, entry, member.before)) : kept;
    },
    explain(change, entry) {
      const steps = change.steps.map((step) => masked(step, entry, mode));
      if (entry.own === null || change.checks.length + steps.length === 0)
        return entry.own === null || members.some((member) => belongsOn(entry, member))
          ? { ...change, steps }
          : withChecks(change, [error(`No member fits its members: ${entry.members?.join(', ')}.`)]);
      const warnings = (entry.warnings ?? []).map((text): RolloutCheck => ({ of: 'script', result: 'note', text }));
      return withChecks({ ...change, steps }, [...variableNotes(entry, steps, mode), ...warnings]);
    },
  });
}

interface Context {
  readonly mode: Mode;
  /** See `Versions`. */
  readonly logins: readonly string[];
}

const touchesSecret: Conflict = (where) => `On ${where}, the change touches a secret. Make this change in the cluster.`;
const lacksSecret: Conflict = (where) =>
  `On ${where}, it would lack a secret, because the file has only a placeholder or a URL without its login.`;

/** A member that knows where a task belongs doesn't warn that it is missing elsewhere. */
function placed(one: Definition, { members }: ProjectEntry, { ignoresMembers }: Definitions): Definition {
  if (!isTask(one)) return one;
  const { members: _deployed, ...task } = one;
  return members === undefined || ignoresMembers === true ? task : { ...task, members };
}

/** Takes from the deployed version what files can't say or say differently, so that none of it counts as a change. */
function likeDeployed(entry: ProjectEntry, deployed: Definition | null, mode: Mode): Definition {
  const { own } = entry;
  if (deployed === null) return own;
  if (isHandler(own) || isHandler(deployed)) {
    const isEmpty = (one: Definition): boolean => Object.keys(optionsOf(one)).length === 0;
    return isHandler(deployed) && isEmpty(own) && isEmpty(deployed) ? { ...own, options: deployed.options } : own;
  }
  const like = isTask(own) && isTask(deployed) ? likeDeployedTask(entry, own, deployed, mode) : own;
  // On Windows, git changes the line endings.
  const isEqual = withPlainEndings(like.script) === withPlainEndings(deployed.script);
  return isEqual ? { ...like, script: deployed.script } : like;
}

function likeDeployedTask(entry: ProjectEntry, own: TaskDefinition, deployed: TaskDefinition, mode: Mode) {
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
    status: mode === 'plan' ? own.status : deployed.status,
    vars: Object.fromEntries(vars),
  };
}

/** An exported file has placeholders instead of secrets. They stand for what the member has in their place. */
function withKeptSecrets(
  own: Definition,
  had: Definition | null,
  { variableOptions = [] }: ProjectEntry,
  { mode, logins }: Context,
): Result<Definition, Conflict> {
  const keepsSecrets = mode === 'rollout' || missingSecret(null, own, logins) !== null;
  const filled = mode === 'plan' ? variableOptions.map((name) => [name, optionsOf(own)[name]]) : [];
  const base =
    had !== null && filled.length > 0 ? { ...had, options: { ...optionsOf(had), ...Object.fromEntries(filled) } } : had;
  const wanted = base === null || !keepsSecrets || isSame(base, own) ? ok(own) : merged(cleaned(base), own, base);
  if (!wanted.ok) return err(touchesSecret);
  return missingSecret(had, wanted.value, logins) === null ? wanted : err(lacksSecret);
}

const optionsOf = (one: Definition | null): NonNullable<HandlerDefinition['options']> =>
  (one !== null && isHandler(one) ? one.options : null) ?? {};

/** The member's side holds the old secret. In a plan, an option that the file no longer has may hold one too. */
function masked(
  step: Step,
  { own, variableOptions = [] }: Pick<ProjectEntry, 'variableOptions'> & Wanted,
  mode: Mode,
): Step {
  const { had, wanted } = step;
  const dropped = mode === 'plan' ? Object.keys(optionsOf(had)).filter((name) => !(name in optionsOf(own))) : [];
  const secretOptions = [...variableOptions, ...dropped];
  if (secretOptions.length === 0) return step;
  return {
    ...step,
    had: had && { ...had, secretOptions },
    wanted: wanted && mode === 'plan' ? { ...wanted, secretOptions } : wanted,
  };
}

function variableNotes({ variableOptions = [] }: ProjectEntry, steps: readonly Step[], mode: Mode): RolloutCheck[] {
  const differs = (name: string): boolean =>
    steps.some(({ had, wanted }) => had !== null && !isDeepStrictEqual(optionsOf(had)[name], optionsOf(wanted)[name]));
  if (mode === 'plan') return variableOptions.filter(differs).map((name) => note(`The secret option ${name} changes.`));
  return variableOptions.map((name) => ({
    ...note(`The option ${name} has \${…}, which a rollout sends as it is. Only kapacitor-lab apply fills it in.`),
    isWarning: true,
  }));
}
