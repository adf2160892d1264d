/** Checks a project's maintenance windows against its rules and the last day's series (project-files.md#maintenance-windows). */
import type { ReachJob, WindowFinding } from '../../contract/jobs/trial.ts';
import { ignoredRules } from '../../contract/check-ignore.ts';
import { ok, type Result } from '../../../member/base/errors/result.ts';
import { passesOn } from '../../../member/handlers/routes/routes.ts';
import type { RolloutCheck } from '../../contract/connections.ts';
import type { JobPrograms } from '../../system/jobs/start-program.ts';
import { runCheckJob } from '../checks/check-job.ts';
import { redactedScriptVersion } from '../checks/trials.ts';
import { enabledTasks, isHandler } from '../definition.ts';
import type { PlanSource } from '../folder/project-plan.ts';
import type { Plan } from '../plan.ts';
import { chooseInflux, fetchClusterInflux, type InfluxAccess } from '../server/influx-access.ts';
import type { SilencePlan } from './silence-plan.ts';
import { scheduleFindings } from './silence-reach.ts';

/** The results for each maintenance window, by its name. */
export type WindowChecks = ReadonlyMap<string, readonly RolloutCheck[]>;

interface Planned {
  readonly source: PlanSource;
  readonly plan: Plan;
  readonly silences: SilencePlan;
}

/**
 * Checks the new and edited windows. If rules change, it also checks the others, which that may spoil. Only a new or
 * edited window is ever blocked.
 */
export async function checkWindows(
  planned: Planned,
  influx: InfluxAccess,
  programs: JobPrograms,
  isStrict: boolean,
): Promise<Result<WindowChecks, string>> {
  const { source, plan, silences } = planned;
  const edits = silences.steps.filter(({ wanted, before, after }) => wanted !== null && before !== after);
  const edited = new Set(edits.map(({ name }) => name));

  const files = source.project.files.flatMap(({ silence, isExpired, text }) => {
    if (silence === undefined || isExpired === true) return [];
    return edited.has(silence.name) || plan.changes.length > 0 ? [{ silence, text }] : [];
  });
  if (files.length === 0) return ok(new Map());

  const named = await fetchClusterInflux(influx, plan.members);
  if (!named.ok) return named;

  const url = chooseInflux(influx, named.value);
  const job: ReachJob = {
    influx: url.ok ? url.value : undefined,
    skipVerify: influx.skipVerify ?? false,
    toMs: Date.now(),
    windows: files.map(({ silence }) => silence.match),
    ...alertSources(planned),
  };
  const reach = await runCheckJob(programs, 'reach', job);
  if (!reach.ok) return reach;

  const checksByName = new Map<string, readonly RolloutCheck[]>();
  for (const [index, { silence, text }] of files.entries()) {
    const isEdited = edited.has(silence.name);
    const findings = [...(reach.value[index] ?? [])];
    if (isEdited) findings.push(...scheduleFindings(silence, job.toMs));

    const ignored = ignoredRules({ text });
    const blocks = isStrict && isEdited;
    const checks = findings
      .filter(({ rule }) => rule === undefined || !ignored.includes(rule))
      .map((finding) => windowCheck(finding, blocks));
    checksByName.set(silence.name, checks);
  }

  return ok(checksByName);
}

/** The tasks that raise alerts after the plan, and the handlers that pass alerts on. */
function alertSources({ source, plan }: Planned): Pick<ReachJob, 'rules' | 'routes' | 'foreignTasks'> {
  const inProject = source.entries.map((entry) => entry.authored);
  const foreign = plan.extras.flatMap(({ held }) => held[0]?.had ?? []);

  return {
    rules: enabledTasks(inProject).map(redactedScriptVersion),
    routes: [...inProject, ...foreign].filter(isHandler).filter(passesOn),
    foreignTasks: enabledTasks(foreign).map(({ id }) => id),
  };
}

function windowCheck({ text, rule, isUnproven = false }: WindowFinding, blocks: boolean): RolloutCheck {
  if (rule === undefined) return { of: 'data', result: 'note', text };

  const advised = `${text} If you mean that, add # check-ignore: ${rule}`;
  return blocks && !isUnproven
    ? { of: 'data', result: 'error', text: `${advised} (--strict)`, isWarning: true }
    : { of: 'data', result: 'note', text: advised, isWarning: true };
}
