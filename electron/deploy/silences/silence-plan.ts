/** Compares a project's maintenance windows with a cluster's silences (project-files.md#maintenance-windows). Has no side effects. */
import type { Project, ProjectSilence } from '../../../member/api/project.ts';
import type { SilenceView } from '../../../member/api/silences.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { matchesAny } from '../../../member/base/cluster/placement.ts';
import { isSilencePath, settingsFile, unloadedFolderOf } from '../../../member/base/files/project-files.ts';
import { isEndedByProject, projectAuthor, windowMarkOf } from '../../../member/base/alerts/project-silence.ts';
import { readInPart } from '../folder/extras.ts';
import { silenceText, withoutPastStart } from './silence-file.ts';

/** Members that share their silences: a cluster, or one server on its own. */
export interface SilenceGroup {
  readonly members: readonly string[];
  /** Oldest first. Null if the servers have no silences, like an original. */
  readonly silences: readonly SilenceView[] | null;
}

/** Makes, replaces or ends one maintenance window in one group. `before` and `after` are its texts, for the diff. */
export interface SilenceStep {
  readonly name: string;
  readonly author: string;
  readonly members: readonly string[];
  /** The silences that end. The first is replaced by `wanted`, in the same moment. */
  readonly had: readonly SilenceView[];
  readonly wanted: ProjectSilence | null;
  readonly before: string;
  readonly after: string;
  /** Why the step can't be taken. */
  readonly refusal?: string;
}

export interface SilencePlan {
  readonly steps: readonly SilenceStep[];
  /** The windows that have no file, and stay. `spared` is null if `--prune` would end one. */
  readonly extras: readonly {
    readonly name: string;
    readonly members: readonly string[];
    readonly spared: string | null;
  }[];
  /** The files that are not in force, and why. */
  readonly idle: readonly string[];
  readonly warnings: readonly string[];
  /** The project's own windows that have lost their files, and can't be ended yet. */
  readonly left: readonly string[];
}

type Files = Pick<Project, 'files' | 'ignored' | 'prune' | 'findings' | 'id' | 'top'>;

/** What the plan for one group depends on. */
interface Planning {
  readonly project: Files;
  readonly prunes: boolean;
  readonly group: SilenceGroup;
  readonly nowMs: number;
}

type PlanPart = Partial<SilencePlan>;

/** Plans the steps that give each group the project's windows. */
export function silencePlan(
  project: Files,
  prunes: boolean,
  groups: readonly SilenceGroup[],
  nowMs: number,
): SilencePlan {
  const parts = groups.flatMap((group) => planGroup({ project, prunes, group, nowMs }));
  const distinctTexts = (key: 'idle' | 'warnings' | 'left') => [...new Set(parts.flatMap((part) => part[key] ?? []))];

  const misplaced = project.ignored
    .filter(({ isStrayWindow }) => isStrayWindow)
    .map(({ path }) => `${path} looks like a maintenance window, but is not read. Name it silences/NAME.yaml.`);

  return {
    steps: parts.flatMap(({ steps = [] }) => steps),
    extras: parts.flatMap(({ extras = [] }) => extras),
    idle: distinctTexts('idle'),
    warnings: [...distinctTexts('warnings'), ...misplaced],
    left: distinctTexts('left'),
  };
}

function planGroup(planning: Planning): readonly PlanPart[] {
  const unclaimed = new Map<string, readonly SilenceView[]>(
    grouped(planning.group.silences ?? [], ({ author }) => author),
  );
  const parts: PlanPart[] = [];

  for (const { silence: file, isExpired = false } of planning.project.files) {
    if (file === undefined) continue;

    const author = findAuthor(file, unclaimed, planning);
    parts.push(planFile(file, isExpired, unclaimed.get(author) ?? [], planning));
    unclaimed.delete(author);
  }

  // Windows are made before any is ended, so that no alert gets out if a file is renamed.
  for (const [author, silences] of unclaimed) parts.push(planWithoutFile(author, silences.filter(isOpen), planning));

  return parts;
}

/** The author under which the cluster has a file's silences. */
function findAuthor(
  file: ProjectSilence,
  byAuthor: ReadonlyMap<string, readonly SilenceView[]>,
  { project, nowMs }: Planning,
): string {
  const marked = projectAuthor({ name: file.name, project: project.id });
  if (byAuthor.has(marked)) return marked;

  // A project that has just got its ID takes over the windows that are exactly as in its files.
  const unmarked = projectAuthor({ name: file.name });
  const latest = byAuthor.get(unmarked)?.at(-1);
  return latest !== undefined && isAsInFile(latest, file, nowMs) ? unmarked : marked;
}

/** Plans for one file. `silences` are all that the cluster has for it, oldest first. */
function planFile(
  file: ProjectSilence,
  isExpired: boolean,
  silences: readonly SilenceView[],
  planning: Planning,
): PlanPart {
  const { name } = file;
  const author = projectAuthor({ name, project: planning.project.id });
  const matching = silences.filter((silence) => isAsInFile(silence, file, planning.nowMs));

  const inForce = matching.find((silence) => isOpen(silence) && silence.author === author);
  const outdated = silences.filter((silence) => isOpen(silence) && silence !== inForce);
  const steps = outdated.length > 0 ? [makeStep(name, outdated, null, planning)] : [];
  if (inForce !== undefined) return { steps };

  const idleReason = isExpired
    ? 'has expired. You can delete its file.'
    : endedByPerson(matching.at(-1), silences.at(-1));
  if (idleReason === undefined) return { steps: [makeStep(name, outdated, file, planning)] };

  const wasNeverMade = isExpired && matching.length === 0;
  const warnings = wasNeverMade
    ? [`the silence ${name} ends in the past, at ${file.end}. If it is new, check its date.`]
    : [];
  return { steps, idle: [`The silence ${name} ${idleReason}`], warnings };
}

/** Plans for one author's open silences, for which the project has no file. */
function planWithoutFile(author: string, open: readonly SilenceView[], planning: Planning): PlanPart {
  const { project, prunes, group } = planning;
  const mark = windowMarkOf(author);
  if (mark === undefined || open.length === 0) return {};

  const { name } = mark;
  const stays = (spared: string | null): PlanPart => ({ extras: [{ name, members: group.members, spared }] });
  const isMarked = mark.project !== undefined;
  if (isMarked && mark.project !== project.id) return stays(`it belongs to the project ${mark.project}`);
  if (project.top !== undefined) return stays('this is only a part of the project');

  const spared = sparedBecause(name, project, isMarked);
  if (spared === null && (isMarked || prunes)) return { steps: [makeStep(name, open, null, planning)] };
  if (isMarked) return { left: [`The silence ${name} goes on holding alerts back, because ${spared}.`] };

  const warning = `no file here defines the silence ${name}, but it goes on holding alerts back. If it is yours, end or prune it.`;
  const advice =
    project.id === undefined ? ` With an id in ${settingsFile}, later windows end when their files go.` : '';
  return { ...stays(spared), warnings: [warning + advice] };
}

function makeStep(
  name: string,
  had: readonly SilenceView[],
  wanted: ProjectSilence | null,
  { project, group, nowMs }: Planning,
): SilenceStep {
  const author = projectAuthor({ name, project: project.id });
  const before = had[0] === undefined ? '' : comparableText(had[0], wanted, nowMs);
  const after = wanted === null ? '' : silenceText(wanted);

  const step = { name, author, members: group.members, had, wanted, before, after };
  return group.silences === null ? { ...step, refusal: lacksSilences } : step;
}

/** A silence's text, without the start that a member has filled in for a file that has none. */
function comparableText(silence: SilenceView, file: ProjectSilence | null, nowMs: number): string {
  const fileStart = file?.start ?? null;
  return silenceText(fileStart === null ? withoutPastStart(silence, nowMs) : silence);
}

function isAsInFile(silence: SilenceView, file: ProjectSilence, nowMs: number): boolean {
  return comparableText(silence, file, nowMs) === silenceText(file);
}

const isOpen = ({ status }: SilenceView): boolean => status !== 'ended';

const lacksSilences = 'This server has no silences. Upgrade it, or put the file on the ignore list.';

/**
 * Says who has ended a window by hand. Undefined if nobody has. `same` is the latest silence that is like the file, and
 * `latest` the latest of its name.
 */
function endedByPerson(same: SilenceView | undefined, latest: SilenceView | undefined): string | undefined {
  if (same === undefined || same !== latest || same.ended === null || isEndedByProject(same.author, same['ended-by']))
    return undefined;

  const who = same['ended-by'] ?? 'somebody';
  return `was ended by ${who} at ${same.ended}, and stays ended. To bring it back, change its file, for example its reason.`;
}

/** Why a window without a file must not be ended. Null if it may be. */
function sparedBecause(name: string, { ignored, prune, findings }: Files, isOwn: boolean): string | null {
  const file = ignored.find(({ path }) => isSilencePath(path) && path.replace(/^.*\/|\.[^.]*$/g, '') === name);
  const isSwitchedOff = isOwn && file !== undefined && unloadedFolderOf(file.path) === 'disabled';
  if (file !== undefined && !isSwitchedOff) return `it has the file ${file.path}`;
  if (!isOwn && !matchesAny(prune, [name, `silences/${name}`]))
    return `no pattern under prune in ${settingsFile} fits it`;

  const unread =
    ignored.find(({ isUnread, isStrayWindow }) => isUnread ?? isStrayWindow) ??
    findings?.find(({ isPartial }) => isPartial);
  return unread === undefined ? null : `${unread.path} ${readInPart}`;
}
