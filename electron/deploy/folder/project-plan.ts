/** Compares a project with the members, and says what follows from it. This module has no side effects. */
import { ignoredLines } from '../../../member/api/ignored-lines.ts';
import type { LoadedDefinition } from '../../../member/api/loaded.ts';
import type { Project, ProjectFinding } from '../../../member/api/project.ts';
import { settingsFile } from '../../../member/base/project-files.ts';
import { changeName, namesOf, type DefinitionName, type RolloutCheck } from '../../contract/connections.ts';
import { warningCheck, withChecks, type Change } from '../change.ts';
import { isSameDefinition, isTask, keyOfName, flattenDefinitions, nameOfDefinition } from '../definition.ts';
import { hostLackingLogin, hostsWithLogin } from '../lab/placeholders.ts';
import { resolveDigests } from './digests.ts';
import { findExtras, type Extra } from './extras.ts';
import { projectChanges, type ComparedMember, type ProjectEntry } from './project-changes.ts';

export interface PlanSource {
  readonly dir: string;
  readonly project: Project;
  readonly entries: readonly ProjectEntry[];
  readonly environment: string | null;
  readonly prunes: boolean;
  /** See `ProjectPolicy` for these three. */
  readonly isBlind?: boolean;
  readonly isOldRollout?: boolean;
  readonly away?: readonly string[];
  /** See `CheckOrder`. */
  readonly skipsFigures?: boolean;
}

export interface ProjectPlan {
  readonly changes: readonly Change[];
  /** What only the cluster has, and keeps. */
  readonly extras: readonly Extra[];
  /** What the user should know, and that belongs to no change. */
  readonly remarks: readonly string[];
  /** Those of the remarks that are warnings. */
  readonly warnings: readonly string[];
  /** The secrets that could not be compared. */
  readonly uncompared: readonly string[];
  /** The warnings that may concern the changes, or mean that some are missing. */
  readonly doubts: readonly string[];
  /** How the cluster will still differ from the files afterwards. */
  readonly left: readonly string[];
}

/** `loaded` has what the `[load]` folder of any member owns. */
export function projectPlan(
  source: PlanSource,
  read: readonly ComparedMember[],
  loaded: readonly LoadedDefinition[],
): ProjectPlan {
  const { project, prunes, isOldRollout = false, isBlind = false, away = [] } = source;
  const { entries, members, uncompared } = isBlind
    ? resolveDigests(source.entries, read)
    : { entries: source.entries, members: read, uncompared: [] };
  const { version, findings = [] } = project;
  const all = findExtras(entries, project, members, loaded);
  const removals = all.filter(({ spared }) => prunes && spared === null);
  const disabled = all.filter(({ kind, id }) =>
    project.ignored.some(
      ({ isDisabled, defines }) =>
        isDisabled === true && defines?.id === id && kind === (defines.isHandler ? 'handler' : 'task'),
    ),
  );
  const off = version === 1 ? [] : disabled.filter(({ kind }) => kind === 'task');
  const switchedOff = off.flatMap(({ held }) => held.slice(0, 1).map(({ had }) => had));
  const extras = all.filter((extra) => !removals.includes(extra) && !off.includes(extra));
  const pathsOf = new Map(entries.map(({ own, paths }) => [keyOfName(nameOfDefinition(own)), paths]));
  const told = new Set<ProjectFinding>();
  const changes = projectChanges(entries, members, { version, isOldRollout, isBlind, away, removals, switchedOff }).map(
    (change) => {
      const own = findings.filter(({ path }) => pathsOf.get(keyOfName(change))?.includes(path));
      for (const finding of own) told.add(finding);
      return withChecks(change, [...own.map(checkOf), ...movedFrom(change, extras)]);
    },
  );
  const others = findings.filter((finding) => !told.has(finding));
  const isOverlay = (path: string): boolean =>
    changes.length > 0 && path.includes(`environments/${source.environment}.`);
  const unread = project.ignored.filter(({ isUnread }) => isUnread === true);
  const withheld = extras.filter(({ isInDoubt }) => prunes && isInDoubt === true);
  const warnings = [
    ...others.flatMap(({ isWarning, text }) => (isWarning ? `Warning: ${text}` : [])),
    ...disabled.filter(({ kind }) => kind === 'handler').map((one) => goesOnSending(changeName(one))),
    ...keptLogins(entries, members, changes, version),
  ];
  const notes = others.flatMap(({ isWarning, text }) => (isWarning ? [] : `Note: ${text}`));
  return {
    changes,
    extras,
    uncompared: uncomparedIn(entries, uncompared),
    remarks: [...folderRemarks(source), ...notes, ...warnings],
    warnings,
    doubts: [
      ...others
        .filter(({ isPartial, isWarning, path }) => isPartial || (isWarning && isOverlay(path)))
        .map(({ text }) => text),
      ...ignoredLines(unread),
    ],
    left: [
      ...(version === 1 && !isOldRollout ? stillRunning(disabled) : []),
      ...(withheld.length === 0
        ? []
        : [`--prune does not delete ${namesOf(withheld)}, because ${withheld[0]?.spared}.`]),
    ],
  };
}

function uncomparedIn(entries: readonly ProjectEntry[], withSecrets: readonly DefinitionName[]): readonly string[] {
  const keys = new Set(withSecrets.map(keyOfName));
  return entries.flatMap(({ own, isUnfilled, variableNames = [] }) => {
    const name = nameOfDefinition(own);
    const variables = isUnfilled === true ? [...new Set(variableNames)].map((one) => `\${${one}}`) : [];
    const parts = [...variables, ...(keys.has(keyOfName(name)) ? ['secrets'] : [])];
    return parts.length === 0 ? [] : [`${changeName(name)}: ${parts.join(', ')} not compared`];
  });
}

function checkOf({ text, isWarning }: ProjectFinding): RolloutCheck {
  return { of: 'file', result: 'note', text, ...(isWarning ? { isWarning } : {}) };
}

/** A handler's name is its topic and ID, so a file in which one of them has changed adds a handler, and moves none. */
function movedFrom({ kind, state, id, steps }: Change, extras: readonly Extra[]): readonly RolloutCheck[] {
  const wanted = steps[0]?.wanted ?? null;
  const isOldSelf = (extra: Extra): boolean =>
    extra.id === id || extra.held.some(({ had }) => isSameDefinition({ ...had, id }, wanted));
  return extras
    .filter((extra) => kind === 'handler' && state === 'new' && extra.kind === kind && isOldSelf(extra))
    .map((extra) =>
      warningCheck(`The ${changeName(extra)} stays, and goes on sending. If you meant to move it, prune it.`),
    );
}

function folderRemarks({ project, entries, environment, isOldRollout }: PlanSource): readonly string[] {
  const { top, environments, ignored, version } = project;
  const off = ignored.filter(
    ({ isDisabled, defines }) => version > 1 && isDisabled === true && defines?.isHandler === false,
  );
  const skipsEnvironments = environment === null && environments.length > 0 && !isOldRollout;
  return [
    ...(entries.length === 0 ? ['The folder has no tasks, templates or handlers.'] : []),
    ...(top === undefined ? [] : [`This is only a part of the project in ${top}.`]),
    ...(skipsEnvironments ? ['Without --env, no file in environments/ is used.'] : []),
    ...(off.length === 0 ? [] : [`Switched off, and otherwise not read: ${off.map(({ path }) => path).join(', ')}`]),
    ...ignoredLines(ignored.filter((one) => !off.includes(one))),
  ];
}

function stillRunning(disabled: readonly Extra[]): readonly string[] {
  return disabled
    .filter(({ held }) => held.some(({ had }) => isTask(had) && had.status === 'enabled'))
    .map(
      ({ id }) =>
        `The task ${id} still runs, although its only file is in disabled/. To switch it off, set version: 2 in ${settingsFile}.`,
    );
}

/** In version 2, this happens only to a line that also has the mark of an older export. */
function keptLogins(
  entries: readonly ProjectEntry[],
  members: readonly ComparedMember[],
  changes: readonly Change[],
  version: Project['version'],
): readonly string[] {
  const owns = new Map(entries.map(({ own }) => [keyOfName(nameOfDefinition(own)), own]));
  const byName = new Map(changes.map((change) => [keyOfName(change), change]));
  const advice =
    version === 1
      ? `With version: 2 in ${settingsFile}, the login is removed.`
      : `To remove it, write the secret in place of "removed".`;
  const lines = members.flatMap(({ name, before }) =>
    flattenDefinitions(before).flatMap((had) => {
      const key = keyOfName(nameOfDefinition(had));
      const after = byName.get(key)?.steps.find(({ member }) => member === name)?.wanted ?? had;
      const host = hostLackingLogin(after, owns.get(key) ?? null, hostsWithLogin([after]));
      return host === undefined
        ? []
        : [
            `Warning: the ${changeName(nameOfDefinition(had))} keeps a login for ${host} that its file lacks. ${advice}`,
          ];
    }),
  );
  return [...new Set(lines)];
}

function goesOnSending(handler: string): string {
  return `Warning: the ${handler} goes on sending. To end that, delete its file in disabled/, and prune it.`;
}
