/** Checks a project's maintenance windows against its rules and the last day's series (deploy.md#maintenance-windows). */
import type { ProjectSilence } from '../../../member/api/project.ts';
import { reachResults, type ReachJob, type WindowFinding } from '../../../member/api/trial.ts';
import { ignoredRules } from '../../../member/base/check-ignore.ts';
import { ok, type Result } from '../../../member/base/result.ts';
import { passesOn } from '../../../member/handlers/routes/routes.ts';
import { isInfluxAddress, withInfluxLogin, type InfluxAccess } from '../server/influx-access.ts';
import type { RolloutCheck } from '../../contract/connections.ts';
import { runChecker } from '../checks/checker.ts';
import { influxOfAny, trialLimitMs, redactedScriptVersion } from '../checks/trials.ts';
import { isHandler, isTask } from '../definition.ts';
import type { PlanSource } from '../folder/project-plan.ts';
import type { Plan } from '../plan.ts';
import type { SilencePlan } from './silence-plan.ts';
import { scheduleFindings } from './silence-reach.ts';

/** By the window's name. */
export type WindowChecks = ReadonlyMap<string, readonly RolloutCheck[]>;

interface Planned {
  readonly source: PlanSource;
  readonly plan: Plan;
  readonly silences: SilencePlan;
}

/** A change of the rules can also spoil a window that stays as it is. Only a new or edited one is ever blocked. */
export async function checkWindows(
  planned: Planned,
  influx: InfluxAccess,
  program: string,
  isStrict: boolean,
): Promise<Result<WindowChecks, string>> {
  const {
    source: { project },
    plan,
    silences,
  } = planned;
  const edited = new Set(
    silences.steps.filter(({ wanted, before, after }) => wanted !== null && before !== after).map(({ name }) => name),
  );
  const files = project.files.flatMap(({ silence, isExpired, text }) =>
    silence && isExpired !== true && (edited.has(silence.name) || plan.changes.length > 0) ? [{ silence, text }] : [],
  );
  if (files.length === 0) return ok(new Map());
  const job = await jobOf(
    planned,
    files.map(({ silence }) => silence),
    influx,
  );
  const reach = await runChecker(reachResults, [program], job, trialLimitMs);
  if (!reach.ok) return reach;
  const checks = files.map(({ silence, text }, at) => {
    const isEdited = edited.has(silence.name);
    const found = [...(reach.value[at] ?? []), ...(isEdited ? scheduleFindings(silence, job.toMs) : [])];
    const kept = found.filter(({ rule }) => rule === undefined || !ignoredRules({ text }).includes(rule));
    return [silence.name, kept.map((one) => checkOf(one, isStrict && isEdited && project.version >= 3))] as const;
  });
  return ok(new Map(checks));
}

async function jobOf(
  { source, plan }: Planned,
  windows: readonly ProjectSilence[],
  { address, variables = {}, skipVerify = false }: InfluxAccess,
): Promise<ReachJob> {
  const own = source.entries.map((entry) => entry.own);
  const foreign = plan.extras.flatMap(({ held }) => held.slice(0, 1).map(({ had }) => had));
  const known = address ?? (await influxOfAny(plan.members));
  return {
    influx: known !== undefined && isInfluxAddress(known) ? withInfluxLogin(known, variables) : undefined,
    skipVerify,
    toMs: Date.now(),
    windows: windows.map(({ match }) => match),
    rules: own
      .filter(isTask)
      .filter(({ status }) => status === 'enabled')
      .map(redactedScriptVersion),
    routes: [...own, ...foreign].filter(isHandler).filter(passesOn),
    foreignTasks: foreign
      .filter(isTask)
      .filter(({ status }) => status === 'enabled')
      .map(({ id }) => id),
  };
}

function checkOf({ text, rule, isUnproven = false }: WindowFinding, blocks: boolean): RolloutCheck {
  if (rule === undefined) return { of: 'data', result: 'note', text };
  const advised = `${text} If you mean that, add # check-ignore: ${rule}`;
  return blocks && !isUnproven
    ? { of: 'data', result: 'error', text: `${advised} (--strict)`, isWarning: true }
    : { of: 'data', result: 'note', text: advised, isWarning: true };
}
