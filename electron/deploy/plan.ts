/** Plans the way from a project folder to a cluster. Only GET requests are sent. */
import { z } from 'zod';
import { memberReport } from '../../member/api/member-report.ts';
import type { ProjectRequest } from '../../member/api/project.ts';
import { isWarningCode, warningKinds } from '../../member/health/warnings/warnings.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import type { Programs } from '../system/programs.ts';
import type { InfluxAccess } from './server/influx-access.ts';
import { reportOf } from '../watch/member-reports.ts';
import { withLeftOverTasks } from './checks/left-over-tasks.ts';
import { checkRollout, loadedBy, readMembers, type CheckedRollout, type FetchedMember } from './checks/run-checks.ts';
import { compareSideloads, type SideloadComparison } from './checks/sideload-checks.ts';
import { resolveDigests } from './folder/digests.ts';
import { withGuessedDatabases } from './folder/guessed-databases.ts';
import { projectEntries } from './folder/project-changes.ts';
import { projectPlan, type PlanSource, type ProjectPlan } from './folder/project-plan.ts';
import { readProjectOnce } from './folder/project-reader.ts';
import { Outlines } from './routes/outlines.ts';
import { cleanText } from './secrets.ts';
import type { LongWork, ReachedMember } from './server/reached-member.ts';
import { sharingDoubts } from './server/script-sharing.ts';

export interface PlanOrder {
  readonly dir: string;
  /** The name of a file in `environments/`. */
  readonly environment: string | null;
  readonly prunes: boolean;
}

export type Plan = ProjectPlan & CheckedRollout & { readonly sideload: SideloadComparison };

export async function readPlanSource(
  { dir, environment, prunes }: PlanOrder,
  request: ProjectRequest,
  programs: Pick<Programs, 'scriptFiles'>,
): Promise<Result<PlanSource, string>> {
  const read = await readProjectOnce(programs.scriptFiles, { ...request, dir, environment: environment ?? undefined });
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

export async function preparePlan(
  source: PlanSource,
  reached: readonly ReachedMember[],
  programs: Pick<Programs, 'checkScripts' | 'backtest'>,
  work: LongWork | undefined,
  influx: InfluxAccess,
): Promise<Result<Plan, string>> {
  const compared = await comparePlan(source, reached, work);
  if (!compared.ok) return compared;
  const { members, ...plan } = compared.value;
  work?.onProgress('Checking the changes');
  const outlines = new Outlines();
  const changes = await withLeftOverTasks(plan.changes, plan.extras, outlines);
  const { version, requiresTrial: isRequired = false } = source.project;
  // The files show what most digests stand for, so routes can be followed with such a login too.
  const revealed = source.isBlind === true ? resolveDigests(source.entries, members).members : members;
  const read = members.map((member, at) => ({ ...member, before: revealed[at]?.before ?? member.before }));
  const order = { ...influx, project: source.dir, isRequired, version, skipsFigures: source.skipsFigures === true };
  const checked = await checkRollout(changes, read, programs, order, outlines);
  if (!checked.ok) return checked;
  const sideload = await compareSideloads(source.project.sideloads ?? [], reached);
  const warnings = [
    ...(await sharingDoubts(source.project.sharesHandlers, reached)),
    ...(await fetchMemberWarnings(reached)),
  ];
  return ok({
    ...plan,
    ...checked.value,
    changes: withGuessedDatabases(checked.value.changes, source),
    sideload,
    remarks: [...plan.remarks, ...warnings],
    warnings: [...plan.warnings, ...warnings],
  });
}

/** A plan without its checks. */
export async function comparePlan(
  source: PlanSource,
  reached: readonly ReachedMember[],
  work?: LongWork,
): Promise<Result<ProjectPlan & { readonly members: readonly FetchedMember[] }, string>> {
  const members = await readMembers(reached, work, source.isBlind);
  if (!members.ok) return members;
  const loaded = (await Promise.all(members.value.map(loadedBy))).flatMap((own) => own ?? []);
  return ok({ ...projectPlan(source, members.value, loaded), members: members.value });
}

const warningList = z.object({ warnings: z.array(z.string()), report: memberReport.optional() });

/**
 * The members compare their tasks only every few seconds, so just after `apply` they still see a difference. A plan has
 * read each member's tasks itself.
 */
const aboutUnlikeTasks: readonly string[] = ['task-on-too-few', 'tasks-differ'];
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

/** A handler's error may quote its URL, or a receiver that echoes it, so only its summary is printed. */
function warningLines(answer: z.infer<typeof warningList> | null | undefined): readonly string[] {
  const { warnings } = reportOf(answer ?? {}, null, 0);
  return warnings
    .filter(({ code }) => !aboutUnlikeTasks.includes(code) && !isPassing(code))
    .map(({ code, summary, detail }) => cleanText(detail === '' || aboutHandlers.includes(code) ? summary : detail));
}

/** What the members warn of by themselves. Originals have no warnings. */
export async function fetchMemberWarnings(
  reached: readonly Pick<ReachedMember, 'name' | 'api'>[],
): Promise<readonly string[]> {
  const namesOf = new Map<string, string[]>();
  for (const { name, api } of reached)
    for (const text of warningLines(await api.read('/cluster', warningList)))
      namesOf.set(text, [...(namesOf.get(text) ?? []), name]);
  return [...namesOf].map(([text, names]) => `Warning from ${names.join(', ')}: ${text}`);
}
