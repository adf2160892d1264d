/** Prepares a rollout straight from a project folder, without a lab. Only GET requests are sent to the cluster. */
import { ignoredLines } from '../../member/api/ignored-lines.ts';
import type { Project } from '../../member/api/project.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import type { Programs } from '../lab/processes/programs.ts';
import { readProjectOnce } from './folder/project-reader.ts';
import type { LongWork } from '../remote/read-connection.ts';
import type { ReachedMember } from '../remote/remote-comparison.ts';
import { extrasOf, type Extra } from './folder/extras.ts';
import type { Change } from './change.ts';
import { checkedRollout, readMembers, type CheckedRollout, type ReadMember } from './prepare.ts';
import { projectChanges, projectEntries, type ProjectEntry } from './folder/project-changes.ts';
import { loadedBy } from './checks/run-checks.ts';

export interface PlanOrder {
  readonly dir: string;
  /** The name of a file in `environments/`. */
  readonly environment: string | null;
  readonly prunes: boolean;
}

export interface PlanSource {
  readonly project: Project;
  readonly entries: readonly ProjectEntry[];
  readonly prunes: boolean;
  /** What the user should know about the folder, such as the files that are left out. */
  readonly remarks: readonly string[];
}

export interface Plan extends CheckedRollout {
  /** What only the cluster has, and keeps. */
  readonly extras: readonly Extra[];
}

export async function readPlanSource(
  { dir, environment, prunes }: PlanOrder,
  variables: Readonly<Record<string, string | undefined>>,
  programs: Pick<Programs, 'scriptFiles'>,
): Promise<Result<PlanSource, string>> {
  const read = await readProjectOnce(programs.scriptFiles, { dir, environment: environment ?? undefined, variables });
  if (!read.ok) return err(`${dir} can't be read as a project: ${read.error}`);
  const { files, ignored } = read.value;
  const entries = projectEntries(files);
  if (!entries.ok) return entries;
  const empty = `${dir} has no tasks, templates or handlers`;
  if (prunes && entries.value.length === 0) return err(`${empty}, so --prune would delete everything`);
  const skipsEnvironments = environment === null && files.some(({ path }) => path.startsWith('environments/'));
  const remarks = [
    ...(entries.value.length === 0 ? [`${empty}.`] : []),
    ...(skipsEnvironments ? ['Without --env, no file in environments/ is used.'] : []),
    ...ignoredLines(ignored),
  ];
  return ok({ project: read.value, entries: entries.value, prunes, remarks });
}

export async function preparePlan(
  source: PlanSource,
  reached: readonly ReachedMember[],
  programs: Pick<Programs, 'checkScripts'>,
  work: LongWork,
): Promise<Result<Plan, string>> {
  const members = await readMembers(reached, work);
  if (!members.ok) return members;
  const { changes, extras } = await compare(source, members.value);
  work.onProgress('Checking the changes');
  const checked = await checkedRollout(changes, members.value, programs);
  return checked.ok ? ok({ ...checked.value, extras }) : checked;
}

/** What a new plan would change. */
export async function remainingChanges(
  source: PlanSource,
  reached: readonly ReachedMember[],
): Promise<Result<readonly Change[], string>> {
  const members = await readMembers(reached, undefined);
  return members.ok ? ok((await compare(source, members.value)).changes) : members;
}

async function compare({ entries, project, prunes }: PlanSource, members: readonly ReadMember[]) {
  const loaded = (await Promise.all(members.map(loadedBy))).flatMap((own) => own ?? []);
  const all = extrasOf(entries, project, members, loaded);
  const isPruned = ({ spared }: Extra): boolean => prunes && spared === null;
  return {
    changes: projectChanges(entries, members, { version: project.version, removals: all.filter(isPruned) }),
    extras: all.filter((extra) => !isPruned(extra)),
  };
}
