/** Compares a project's maintenance windows with a cluster's silences (deploy.md#maintenance-windows). Has no side effects. */
import type { Project, ProjectSilence } from '../../../member/api/project.ts';
import type { SilenceView } from '../../../member/api/silences.ts';
import { grouped } from '../../../member/base/grouped.ts';
import { matchesAny } from '../../../member/base/placement.ts';
import { isSilencePath, settingsFile, unloadedFolderOf } from '../../../member/base/project-files.ts';
import { isEndedByProject, projectAuthor, windowMarkOf } from '../../../member/base/project-silence.ts';
import { readInPart } from '../folder/extras.ts';
import { silenceText, withoutPastStart } from './silence-file.ts';

/** The members of a cluster share their silences. A server on its own is a group of one. */
export interface SilenceGroup {
  readonly members: readonly string[];
  /** Oldest first. Null if the servers have no silences, like an original. */
  readonly silences: readonly SilenceView[] | null;
}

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

export function silencePlan(
  project: Files,
  prunes: boolean,
  groups: readonly SilenceGroup[],
  nowMs: number,
): SilencePlan {
  const parts = groups.flatMap((group) => groupPlan(project, prunes, group, nowMs));
  const texts = (key: 'idle' | 'warnings' | 'left'): readonly string[] => [
    ...new Set(parts.flatMap((part) => part[key] ?? [])),
  ];
  const stray = project.ignored
    .filter(({ isStrayWindow }) => isStrayWindow)
    .map(({ path }) => `${path} looks like a maintenance window, but is not read. Name it silences/NAME.yaml.`);
  return {
    steps: parts.flatMap(({ steps = [] }) => steps),
    extras: parts.flatMap(({ extras = [] }) => extras),
    idle: texts('idle'),
    warnings: [...texts('warnings'), ...stray],
    left: texts('left'),
  };
}

/** Windows are made before any is ended, so that no alert gets out if a file is renamed. */
function groupPlan(
  project: Files,
  prunes: boolean,
  { members, silences }: SilenceGroup,
  nowMs: number,
): readonly Partial<SilencePlan>[] {
  const byAuthor = new Map(grouped(silences ?? [], ({ author }) => author));
  const textOf = (view: SilenceView, file: ProjectSilence | null): string =>
    silenceText((file?.start ?? null) === null ? withoutPastStart(view, nowMs) : view);
  const step = (name: string, had: readonly SilenceView[], wanted: ProjectSilence | null): SilenceStep => {
    const [before, after] = [had[0] ? textOf(had[0], wanted) : '', wanted ? silenceText(wanted) : ''];
    const author = projectAuthor({ name, project: project.id });
    return { name, author, members, had, wanted, before, after, ...(silences === null && { refusal: lacksSilences }) };
  };
  const withFiles = project.files.map(({ silence: file, isExpired }): Partial<SilencePlan> => {
    if (file === undefined) return {};
    const { name } = file;
    const isAsInFile = (view: SilenceView): boolean => textOf(view, file) === silenceText(file);
    const [own, unmarked] = [projectAuthor({ name, project: project.id }), projectAuthor({ name })];
    // A project that has just got its ID takes over the windows that are exactly as in its files.
    const author = !byAuthor.has(own) && byAuthor.get(unmarked)?.slice(-1).some(isAsInFile) === true ? unmarked : own;
    const all = byAuthor.get(author) ?? [];
    byAuthor.delete(author);
    const kept = all.find((one) => isOpen(one) && isAsInFile(one) && author === own);
    const reason =
      isExpired === true
        ? 'has expired. You can delete its file.'
        : endedByPerson(all.findLast(isAsInFile), all.at(-1));
    const why = kept === undefined ? reason : undefined;
    const others = all.filter((one) => isOpen(one) && one !== kept);
    if (kept === undefined && why === undefined) return { steps: [step(name, others, file)] };
    const isUnseen = isExpired === true && !all.some(isAsInFile);
    return {
      steps: others.length > 0 ? [step(name, others, null)] : [],
      idle: why === undefined ? [] : [`The silence ${name} ${why}`],
      warnings: isUnseen ? [`the silence ${name} ends in the past, at ${file.end}. If it is new, check its date.`] : [],
    };
  });
  const withoutFiles = Array.from(byAuthor, ([author, all]): Partial<SilencePlan> => {
    const [mark, open] = [windowMarkOf(author), all.filter(isOpen)];
    if (mark === undefined || open.length === 0) return {};
    const { name } = mark;
    const stays = (spared: string | null) => ({ extras: [{ name, members, spared }] });
    const isMarked = mark.project !== undefined;
    if (isMarked && mark.project !== project.id) return stays(`it belongs to the project ${mark.project}`);
    if (project.top !== undefined) return stays('this is only a part of the project');
    const spared = sparedBecause(name, project, isMarked);
    if (spared === null && (isMarked || prunes)) return { steps: [step(name, open, null)] };
    if (isMarked) return { left: [`The silence ${name} goes on holding alerts back, because ${spared}.`] };
    const advice =
      project.id === undefined ? ` With an id in ${settingsFile}, later windows end when their files go.` : '';
    const warning = `no file here defines the silence ${name}, but it goes on holding alerts back. If it is yours, end or prune it.`;
    return { ...stays(spared), warnings: [warning + advice] };
  });
  return [...withFiles, ...withoutFiles];
}

const isOpen = ({ status }: SilenceView): boolean => status !== 'ended';

const lacksSilences = 'This server has no silences. Upgrade it, or put the file on the ignore list.';

/** `same` is the latest silence that is like the file, and `latest` the latest of its name. */
function endedByPerson(same: SilenceView | undefined, latest: SilenceView | undefined): string | undefined {
  if (same === undefined || same !== latest || same.ended === null || isEndedByProject(same.author, same['ended-by']))
    return undefined;
  const who = same['ended-by'] ?? 'somebody';
  return `was ended by ${who} at ${same.ended}, and stays ended. To bring it back, change its file, for example its reason.`;
}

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
