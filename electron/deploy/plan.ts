/** Plans the way from a project folder to a cluster. Only GET requests are sent. */
import type { ProjectRequest } from '../../member/api/project.ts';
import { getCluster, type ClusterBody } from '../../member/api/routes/cluster.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import { isWarningCode, warningKinds } from '../../member/health/warnings/warnings.ts';
import type { JobPrograms } from '../system/jobs/start-program.ts';
import { withLeftOverTasks } from './checks/left-over-tasks.ts';
import {
  checkRollout,
  fetchLoaded,
  readMembers,
  type CheckedRollout,
  type FetchedMember,
} from './checks/run-checks.ts';
import { compareSideloads, type SideloadComparison } from './checks/sideload-checks.ts';
import { tryUnchanged, type UnchangedTask } from './checks/trials.ts';
import { isTask } from './definition.ts';
import { resolveDigests } from './folder/digests.ts';
import { withGuessedDatabases } from './folder/guessed-databases.ts';
import { withOverriddenDefaults } from './folder/overridden-defaults.ts';
import { projectEntries } from './folder/project-changes.ts';
import { projectPlan, type PlanSource, type ProjectPlan } from './folder/project-plan.ts';
import { readProjectOnce } from './folder/project-reader.ts';
import { Outlines } from './routes/outlines.ts';
import { cleanText } from './secrets.ts';
import type { InfluxAccess } from './server/influx-access.ts';
import type { LongWork, ReachedMember } from './server/reached-member.ts';
import { couldNotCheck } from './server/read-failure.ts';
import { checkDeclaredSharing } from './server/script-sharing.ts';

export interface PlanOrder {
  readonly dir: string;
  /** The name of a file in `environments/`. */
  readonly environment: string | null;
  readonly prunes: boolean;
}

/** The checked changes that make a cluster like a project, and what else the user should know. */
export type Plan = ProjectPlan &
  CheckedRollout & { readonly sideload: SideloadComparison; readonly unchanged: readonly UnchangedTask[] };

/** Reads the project's files. It fails if one has an error, or if `--prune` would delete too much. */
export async function readPlanSource(
  { dir, environment, prunes }: PlanOrder,
  request: ProjectRequest,
  programs: JobPrograms,
): Promise<Result<PlanSource, string>> {
  const read = await readProjectOnce(programs, { ...request, dir, environment: environment ?? undefined });
  if (!read.ok) return err(`${dir} can't be read as a project: ${read.error}`);

  const project = read.value;
  if (prunes && project.top !== undefined)
    return err(`--prune needs the whole project, and ${dir} is only a part of it; give it ${project.top}`);

  const entries = projectEntries(project.files);
  if (!entries.ok) return entries;
  if (prunes && entries.value.length === 0)
    return err(`${dir} has no tasks, templates or handlers, so --prune would delete everything`);

  return ok({ dir, project, entries: entries.value, environment, prunes });
}

/** Compares the project with the members, and checks the changes. */
export async function preparePlan(
  source: PlanSource,
  reached: readonly ReachedMember[],
  programs: JobPrograms,
  work: LongWork | undefined,
  influx: InfluxAccess,
): Promise<Result<Plan, string>> {
  const compared = await comparePlan(source, reached, work);
  if (!compared.ok) return compared;
  const { members, ...plan } = compared.value;

  work?.onProgress('Checking the changes');
  const outlines = new Outlines();
  const noted = await withOverriddenDefaults(plan.changes, source);
  const changes = await withLeftOverTasks(noted, plan.extras, outlines);

  // The files show what most digests stand for, so routes can be followed with such a login too.
  const revealed = source.isBlind === true ? resolveDigests(source, members).members : members;
  const readable = members.map((member, index) => ({ ...member, before: revealed[index]?.before ?? member.before }));

  const { requiresTrial: isRequired = false, sideloads = [], sharesHandlers } = source.project;
  const order = { ...influx, project: source.dir, isRequired, skipsFigures: source.skipsFigures === true };
  const checked = await checkRollout(changes, readable, programs, order, outlines);
  if (!checked.ok) return checked;

  const audited = source.triesAll === true ? source.entries.map(({ authored }) => authored).filter(isTask) : [];
  const unchanged = await tryUnchanged(new Set(audited.map(({ id }) => id)), checked.value, programs, order);
  if (!unchanged.ok) return unchanged;

  const sideload = await compareSideloads(sideloads, reached);
  const sharingWarnings = await checkDeclaredSharing(sharesHandlers, reached);
  const memberWarnings = await fetchMemberWarnings(reached);
  const warnings = [...sharingWarnings, ...memberWarnings];

  return ok({
    ...plan,
    ...checked.value,
    changes: withGuessedDatabases(checked.value.changes, source),
    sideload,
    unchanged: unchanged.value,
    remarks: [...plan.remarks, ...warnings],
    warnings: [...plan.warnings, ...warnings],
  });
}

/** Compares the project with the members. The result is a plan without its checks. */
export async function comparePlan(
  source: PlanSource,
  reached: readonly ReachedMember[],
  work?: LongWork,
): Promise<Result<ProjectPlan & { readonly members: readonly FetchedMember[] }, string>> {
  const members = await readMembers(reached, work, source.isBlind);
  if (!members.ok) return members;

  // `--prune` must spare what a member's `[load]` folder owns.
  const { byMember, failure } = await fetchLoaded(members.value);
  if (failure !== null && source.prunes) return err(failure);

  const loaded = [...byMember.values()].flatMap((definitions) => definitions ?? []);
  return ok({ ...projectPlan(source, members.value, loaded), members: members.value });
}

/**
 * The members compare their tasks only every few seconds, so just after `apply` they still see a difference. A plan has
 * read each member's tasks itself.
 */
const aboutUnlikeTasks: readonly string[] = ['task-on-too-few', 'tasks-differ'];

/** A handler's error may quote its URL, or a receiver that echoes it, so only the summary of these is printed. */
const aboutHandlers: readonly string[] = [
  'handler-behind',
  'handler-gave-up',
  'handler-unusable',
  'file-broken',
  'load-failed',
];

/** What the data and the deliveries do at this moment says nothing about a plan. */
const isPassing = (code: string): boolean =>
  code === 'data-overdue' || (isWarningCode(code) && warningKinds[code].isQuiet === true);

function warningLines({ report }: Pick<ClusterBody, 'report'>): readonly string[] {
  return (report?.warnings ?? [])
    .filter(({ code }) => !aboutUnlikeTasks.includes(code) && !isPassing(code))
    .map(({ code, summary, detail = '' }) =>
      cleanText(detail === '' || aboutHandlers.includes(code) ? summary : detail),
    );
}

/** Fetches what the members warn of by themselves. Originals have no warnings. */
export async function fetchMemberWarnings(reached: readonly ReachedMember[]): Promise<readonly string[]> {
  const membersByText = new Map<string, string[]>();
  const unchecked: string[] = [];

  for (const { name, api } of reached) {
    const cluster = await api.send(getCluster(['report']));

    if (cluster.ok) {
      for (const text of warningLines(cluster.value))
        membersByText.set(text, [...(membersByText.get(text) ?? []), name]);
    } else if (cluster.error.code !== 'not-found') {
      unchecked.push(`The plan ${couldNotCheck('for warnings', api, cluster.error)}`);
    }
  }

  const warnings = Array.from(membersByText, ([text, names]) => `Warning from ${names.join(', ')}: ${text}`);
  return [...warnings, ...unchecked];
}
