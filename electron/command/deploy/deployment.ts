/** `kapacitor-lab plan` and `apply`: a rollout from a project folder to a cluster, without a lab. */
import { setTimeout as pause } from 'node:timers/promises';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { givenInflux } from '../../deploy/server/influx-access.ts';
import { fetchSilencedTasks, tellSilenced } from '../../deploy/server/intended.ts';
import type { LongWork } from '../../deploy/server/reached-member.ts';
import { canRollOut, isSameName, namesOf, type RolloutCheck } from '../../contract/connections.ts';
import type { AllMembers } from '../../connections/all-members.ts';
import { compareSideloads } from '../../deploy/checks/sideload-checks.ts';
import type { Change } from '../../deploy/change.ts';
import type { PlanSource } from '../../deploy/folder/project-plan.ts';
import { comparePlan, preparePlan, readPlanSource, type Plan, type PlanOrder } from '../../deploy/plan.ts';
import { onlyPlans, onlyReads } from '../../deploy/server/definitions.ts';
import { fetchCheckTarget } from '../../deploy/server/script-sharing.ts';
import { fetchSilenceGroups, takeSilenceStep } from '../../deploy/silences/silence-calls.ts';
import { silencePlan, type SilencePlan } from '../../deploy/silences/silence-plan.ts';
import { checkWindows, type WindowChecks } from '../../deploy/silences/window-checks.ts';
import { resolveWindowNames } from '../../deploy/silences/window-names.ts';
import { handlerNeeds } from '../../deploy/write/hold-back.ts';
import { namedCluster, type NamedCluster } from '../arguments/cluster-argument.ts';
import { longWork, type Context } from '../command.ts';
import { envOption, influxOption } from '../arguments/common-options.ts';
import { flag, repeated, type OptionValues, type Variables } from '../arguments/options.ts';
import { refuse, type Output } from '../output/output.ts';
import { resolveTarget } from '../targets/cluster-target.ts';
import { failureSummary } from '../output/markdown.ts';
import { planText } from '../output/plan-text.ts';
import { ruleNamer, shownPlan, withNames } from '../output/shown-plan.ts';
import { troubleOnce } from '../output/trouble-once.ts';
import {
  askToConfirm,
  openCluster,
  reportUnfinished,
  runRollout,
  type OpenedCluster,
} from '../targets/whole-cluster.ts';

/** The options that `plan` and `apply` share. */
export const planOptions = {
  to: repeated('to', 'CLUSTER', 'the cluster that gets the definitions (KAPACITOR_URL)', ok),
  environment: envOption,
  influx: influxOption,
  prunes: flag(
    'prune',
    'delete what only the cluster has, if a pattern under prune in kapacitor-lab.yaml matches its ID',
  ),
  isStrict: flag('strict', 'make every warning about the changes an error'),
  clearsAlerts: flag(
    'clear-alerts',
    'send OK for the open alerts that no task can end after the changes, or after a rollback',
  ),
  skipsUnreachable: flag(
    'skip-unreachable',
    'go on without the members that do not answer, and say what is left to do',
  ),
};

interface PlanSubject extends Omit<PlanOrder, 'prunes'> {
  readonly kind: 'plan' | 'apply';
  readonly cluster: NamedCluster;
  /** InfluxDB's address, if a flag or a variable gives it. */
  readonly influx: string | undefined;
}

type DeployOrder = PlanSubject &
  Omit<OptionValues<typeof planOptions>, keyof PlanSubject> &
  Readonly<Record<'skipVerify' | 'isConfirmed' | 'isMarkdown' | 'isJson', boolean>> & {
    readonly watchMs: number;
    readonly triesAll?: boolean;
  };

/** Parses the folder, the cluster and InfluxDB's address from the arguments and the environment. */
export function readPlanOrder(
  kind: PlanSubject['kind'],
  [dir = '.', surplus]: readonly string[],
  options: OptionValues<typeof planOptions>,
  variables: Variables,
): Result<PlanSubject, string> {
  // A surplus word is not repeated, because it may be an address with a password.
  if (surplus !== undefined) return err(`${kind} takes one folder; separate several addresses in --to with commas`);

  const to = options.to.length > 0 ? options.to : [variables['KAPACITOR_URL'] ?? ''];
  if (to.includes('')) return err(`${kind} needs a cluster, as in kapacitor-lab ${kind} . --to http://localhost:9092`);
  const cluster = namedCluster('--to', to);
  if (!cluster.ok) return cluster;

  const influxAddress = givenInflux(options.influx, variables);
  // Another tool may have set the variable. Then only the trial is skipped, and says why.
  if (!influxAddress.ok && options.influx !== undefined) return influxAddress;
  const influx = influxAddress.ok ? influxAddress.value : variables['INFLUX_URL'];
  return ok({ kind, dir, cluster: cluster.value, influx, environment: options.environment ?? null });
}

/**
 * Makes and prints the plan and, for `apply`, carries it out. Returns the exit code. For `plan`, 2 means that there are
 * changes. For `apply`, 3 means that something is left to do.
 */
export async function runPlan(order: DeployOrder, context: Context): Promise<number> {
  const { home, output, variables } = context;
  const fail = (message: string): number => {
    if (order.isMarkdown) output.block(failureSummary('The plan failed', message));
    return refuse(message, output);
  };

  const target = await resolveTarget(order, variables, home);
  if (!target.ok) return fail(target.error);

  const cluster = await openCluster(target.value, { ...order, changes: order.kind === 'apply' }, context);
  if (!cluster.ok) return fail(cluster.error);

  try {
    const work = longWork(context);
    const planned = await makePlan(order, cluster.value, context, work);
    if (work.signal.aborted) return fail('interrupted; nothing was changed');
    if (!planned.ok) return fail(planned.error);

    return await reviewAndApply(order, planned.value, cluster.value, context);
  } finally {
    cluster.value.close();
  }
}

/** Prints the plan. For `apply`, it goes on if nothing is blocked and the user agrees. */
async function reviewAndApply(
  order: DeployOrder,
  planned: Planned,
  { productionName }: OpenedCluster,
  context: Context,
): Promise<number> {
  const { output, interrupted } = context;
  const { doubts } = planned.plan;
  const shown = shownPlan(planned.plan, planned.silences, planned.windows);
  const { changes, left } = shown;
  output.event({ event: 'plan', ...shown });
  const named = ruleNamer(planned.plan);
  output.block(planText(withNames(shown, named), order.isMarkdown));

  const blocked = changes.filter((change) => !canRollOut(change));
  if (blocked.length > 0) return refuse(`nothing was changed. Blocked: ${named(namesOf(blocked))}`, output);
  if (order.isStrict && doubts.length > 0)
    return refuse(`nothing was changed, because of --strict: ${doubts.join('; ')}`, output);

  if (order.kind === 'plan') return changes.length + left.length === 0 ? 0 : 2;
  if (changes.length === 0) return left.length === 0 ? 0 : reportUnfinished(left, output);

  if (!order.isConfirmed) {
    const hasAgreed = await Promise.race([askToConfirm(productionName), interrupted]);
    if (!hasAgreed) return refuse('nothing was changed. To apply a plan without a question, add --yes', output);
  }
  return apply(order, planned, context);
}

/** Reads the project, compares it with the members, and checks every change. It changes nothing. */
async function makePlan(
  order: DeployOrder,
  cluster: AllMembers,
  { variables, programs, output }: Context,
  work: LongWork,
): Promise<Result<Planned, string>> {
  const { reached, away, isCluster, limits, hasOlderDigests } = cluster;
  const isBlind = limits.length > 0;
  if (limits.includes('hidden')) return err(onlyReads);
  if (isBlind && order.kind === 'apply') return err(onlyPlans);

  const check = await fetchCheckTarget(isCluster && reached.length + away.length > 1, reached);
  if (!check.ok) return check;

  work.onProgress('Reading and checking the files');
  // A login that can't see the cluster's secrets has nothing to compare the project's with.
  const secrets = isBlind ? { variables: {}, leavesUnset: true } : { variables };
  const files = await readPlanSource(order, { check: check.value, ...secrets }, programs);
  if (!files.ok) return files;

  const { triesAll = false } = order;
  const source = {
    ...files.value,
    isBlind,
    hasOlderDigests,
    triesAll,
    skipsFigures: true,
    away: away.map(({ url }) => url),
  };
  const influx = {
    address: order.influx ?? source.project.influx,
    variables,
    skipVerify: order.skipVerify,
    onTokenWithheld: troubleOnce(output),
  };
  const plan = await preparePlan(source, reached, programs, work, influx);
  if (!plan.ok) return plan;

  const changes = plan.value.changes.map((change) => ({
    ...change,
    checks: change.checks.map((one) => withFlags(one, order)),
  }));
  const remarks = [...plan.value.remarks];
  if (isCluster && away.length > 0 && changes.some(({ kind }) => kind === 'handler'))
    remarks.push(
      "A handler can't be changed while an owner of its topic is away. It is then held back, with the tasks that need it.",
    );
  const left = [...plan.value.left, ...away.map(({ problem }) => `Apply again once every member is back. ${problem}`)];

  const project = resolveWindowNames(source.project, plan.value);
  if (!project.ok) return project;

  const resolved = { ...source, project: project.value };
  const silences = await planSilences(resolved, cluster);
  if (!silences.ok) return silences;

  const planned = {
    plan: { ...plan.value, changes, remarks, left: [...left, ...silences.value.left] },
    silences: silences.value,
    source: resolved,
    cluster,
  };
  const windows = await checkWindows(planned, influx, programs, order.isStrict);
  return windows.ok ? ok({ ...planned, windows: windows.value }) : windows;
}

async function planSilences(
  { project, prunes }: PlanSource,
  cluster: AllMembers,
): Promise<Result<SilencePlan, string>> {
  const groups = await fetchSilenceGroups(cluster.reached, cluster.isCluster);
  if (groups.ok) return ok(silencePlan(project, prunes, groups.value, Date.now()));

  const needsThem = prunes || project.id !== undefined || project.files.some(({ kind }) => kind === 'silence');
  if (needsThem) return groups;

  return ok({ steps: [], extras: [], warnings: [], left: [], idle: [`Silences were not compared: ${groups.error}`] });
}

/** Applies `--clear-alerts`, which settles a warning about open alerts, and `--strict`, which makes a warning an error. */
function withFlags(check: RolloutCheck, { isStrict, clearsAlerts }: DeployOrder): RolloutCheck {
  if (check.isWarning !== true) return check;

  const canClear = check.of === 'alerts' && check.isUnclearable !== true;
  if (canClear && clearsAlerts) return { ...check, isWarning: false, text: `${check.text} They will be cleared.` };
  // What a change does to routes is no warning any more once it has been applied.
  if (isStrict && check.of === 'merge')
    return { ...check, result: 'error', text: `${check.text} (--strict) To accept this once, apply without --strict.` };

  const text = canClear ? `${check.text} They stay open, unless you add --clear-alerts.` : check.text;
  return isStrict ? { ...check, result: 'error', text: `${text} (--strict)` } : { ...check, text };
}

/** A checked plan, with the files and the cluster that it was made from. */
interface Planned {
  readonly plan: Plan;
  readonly silences: SilencePlan;
  readonly windows: WindowChecks;
  readonly source: PlanSource;
  readonly cluster: AllMembers;
}

/** Carries out the plan, and returns the exit code. Silences come last, so that a rollback has none to take back. */
async function apply(order: DeployOrder, planned: Planned, context: Context): Promise<number> {
  const { output } = context;
  const { plan, silences, source, cluster } = planned;
  const left = [...plan.left];

  if (plan.changes.length > 0) {
    const rolled = await rollOut(order, planned, context);
    if (!rolled.ok) return refuse(rolled.error, output);
    left.push(...rolled.value);
  }

  const silenced = await applySilences(planned, output);
  if (!silenced.ok) return refuse(silenced.error, output);

  // A task that has just started has read its files anew.
  const sideload = await compareSideloads(source.project.sideloads ?? [], cluster.reached);
  left.push(...sideload.left);
  if (left.length > 0) return reportUnfinished(left, output);

  const caveats = [...silences.idle, ...sideload.unchecked];
  output.text(`Applied. ${caveats.length === 0 ? 'Every member has what the files define.' : caveats.join(' ')}`);
  return 0;
}

/** Makes and ends the silences, and tells the members that the tasks which those mute are meant to be silent. */
async function applySilences({ silences, cluster }: Planned, output: Output): Promise<Result<void, string>> {
  // Members report a task that one silence mutes for over a day. A weekly window never does that.
  const mayMute = silences.steps.some(({ wanted }) => wanted?.weekly === null);
  const membersToTell = mayMute ? cluster.reached : [];
  const mutedBefore = await Promise.all(membersToTell.map(fetchSilencedTasks));

  for (const step of silences.steps) {
    const taken = await takeSilenceStep(step, cluster.reached);
    if (!taken.ok) return err(`it stopped at the silence ${step.name}, and keeps what came before: ${taken.error}`);

    const text = `${step.wanted === null ? 'Ended' : 'Made'} the silence ${step.name} on ${step.members.join(', ')}.`;
    output.event({ event: 'rollout', at: Date.now(), text });
    output.text(text);
  }

  for (const [index, member] of membersToTell.entries()) {
    const trouble = await tellSilenced(member, mutedBefore[index] ?? ok([]));
    if (trouble !== null) output.trouble(trouble);
  }
  return ok(undefined);
}

/** Changes the tasks, templates and handlers. Returns what is left to do. */
async function rollOut(
  { dir, watchMs, clearsAlerts }: DeployOrder,
  planned: Planned,
  context: Context,
): Promise<Result<readonly string[], string>> {
  const { plan, cluster } = planned;
  const isPartial = cluster.isCluster && cluster.away.length > 0;
  const needs = isPartial ? await handlerNeeds(plan.changes, plan.members) : undefined;
  const order = { ...plan, lab: dir, sharesHandlers: cluster.isCluster, watchMs, clearsAlerts, needs };

  const rolled = await runRollout(order, context, ruleNamer(plan));
  if (!rolled.ok) return rolled;

  const rollout = rolled.value;
  context.output.progress('Comparing the members with the files again');
  const kept = plan.changes.filter((change) => rollout.isKept(change));
  const doubt = await verifyApplied(planned, [...rollout.held, ...kept]);
  if (doubt !== null) return err(`the plan was applied, but ${doubt}`);

  if (rollout.held.length === 0) return ok(rollout.left);
  return ok([`Held back, because an owner of a topic is away: ${namesOf(rollout.held, Infinity)}.`, ...rollout.left]);
}

/** How long a handler may take to reach the other members. */
const spreadLimitMs = 15_000;

/** Compares the members with the files until they match, and then returns null. Otherwise it says what is wrong. */
async function verifyApplied({ source, cluster }: Planned, held: readonly Change[]): Promise<string | null> {
  const deadline = Date.now() + spreadLimitMs;

  for (;;) {
    const remaining = await comparePlan(source, cluster.reached);
    if (!remaining.ok) return `the result is unknown: ${remaining.error}`;

    const open = remaining.value.changes.filter((change) => !held.some((one) => isSameName(one, change)));
    if (open.length === 0) return null;
    if (Date.now() > deadline) return `these still differ from their files: ${namesOf(open)}`;
    await pause(500);
  }
}
