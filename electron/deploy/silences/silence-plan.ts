/** Compares a project's maintenance windows with a cluster's silences (deploy.md#maintenance-windows). Has no side effects. */
import type { Project, ProjectSilence } from '../../../member/api/project.ts';
import type { SilenceView } from '../../../member/api/silences.ts';
import { grouped } from '../../../member/base/grouped.ts';
import { matchesAny } from '../../../member/base/placement.ts';
import { isSilencePath, settingsFile } from '../../../member/base/project-files.ts';
import { isEndedByProject, projectNameOf } from '../../../member/base/project-silence.ts';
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
}

type Files = Pick<Project, 'files' | 'ignored' | 'prune' | 'findings'>;

export function silencePlan(
  project: Files,
  prunes: boolean,
  groups: readonly SilenceGroup[],
  nowMs: number,
): SilencePlan {
  const files = new Map(project.files.flatMap(({ silence }) => (silence ? [[silence.name, silence] as const] : [])));
  const expired = new Set(project.files.filter(({ isExpired }) => isExpired).map(({ silence }) => silence?.name));
  const [steps, extras, idle] = [[] as SilenceStep[], [] as SilencePlan['extras'][number][], new Set<string>()];
  for (const { members, silences } of groups) {
    const byName = grouped(silences ?? [], ({ author }) => projectNameOf(author));
    for (const name of new Set([...files.keys(), ...byName.keys()])) {
      if (name === undefined) continue;
      const [file = null, all = []] = [files.get(name), byName.get(name)];
      const textOf = (view: SilenceView): string =>
        silenceText((file?.start ?? null) === null ? withoutPastStart(view, nowMs) : view);
      const open = all.filter(({ status }) => status !== 'ended');
      const step = (had: readonly SilenceView[], wanted: ProjectSilence | null): SilenceStep => {
        const [before, after] = [had[0] ? textOf(had[0]) : '', wanted ? silenceText(wanted) : ''];
        return { name, members, had, wanted, before, after, ...(silences === null && { refusal: lacksSilences }) };
      };
      if (file === null) {
        const spared = sparedBecause(name, project);
        if (open.length > 0 && prunes && spared === null) steps.push(step(open, null));
        else if (open.length > 0) extras.push({ name, members, spared });
        continue;
      }
      const isAsInFile = (view: SilenceView): boolean => textOf(view) === silenceText(file);
      const kept = open.find(isAsInFile);
      const reason = expired.has(name)
        ? 'has expired. You can delete its file.'
        : endedByPerson(all.findLast(isAsInFile), all.at(-1));
      const why = kept === undefined ? reason : undefined;
      const others = open.filter((one) => one !== kept);
      if (why !== undefined) idle.add(`The silence ${name} ${why}`);
      if (kept === undefined && why === undefined) steps.push(step(others, file));
      else if (others.length > 0) steps.push(step(others, null));
    }
  }
  return { steps, extras, idle: [...idle] };
}

const lacksSilences = 'This server has no silences. Upgrade it, or put the file on the ignore list.';

/** `same` is the latest silence that is like the file, and `latest` the latest of its name. */
function endedByPerson(same: SilenceView | undefined, latest: SilenceView | undefined): string | undefined {
  if (same === undefined || same !== latest || same.ended === null || isEndedByProject(same.author, same['ended-by']))
    return undefined;
  const who = same['ended-by'] ?? 'somebody';
  return `was ended by ${who} at ${same.ended}, and stays ended. To bring it back, change its file, for example its reason.`;
}

function sparedBecause(name: string, { ignored, prune, findings }: Files): string | null {
  const file = ignored.find(({ path }) => isSilencePath(path) && path.replace(/^.*\/|\.[^.]*$/g, '') === name);
  if (file !== undefined) return `it has the file ${file.path}`;
  if (!matchesAny(prune, [name, `silences/${name}`])) return `no pattern under prune in ${settingsFile} fits it`;
  const unread = ignored.find(({ isUnread }) => isUnread) ?? findings?.find(({ isPartial }) => isPartial);
  return unread === undefined ? null : `${unread.path} ${readInPart}`;
}
