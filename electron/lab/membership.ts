/** Adds a member to a running lab and to its cluster, or removes one from both. */
import { removeMember as removeFromCluster } from '../../member/api/routes/cluster.ts';
import { ok, type Result } from '../../member/base/errors/result.ts';
import type { LeftSubscription } from '../contract/requests.ts';
import { enableCommonTasks, saveCommonSetup, writeCommonOptions, type CommonSetup } from './common-setup.ts';
import { defineSamples } from './data/define-samples.ts';
import { addToCluster } from './formation.ts';
import { anotherMember, apiOf, clientOf, emptyMember, shownUrl, showPlan, type LabContext } from './lab-context.ts';
import { failure, noSuchMember, type LabError } from './lab-error.ts';
import { savePlan } from './storage/lab-files.ts';
import { memberState } from '../watch/member-state.ts';
import { influxUrl } from './provisioning/member-config.ts';
import { setAsideOldFolder, writeMemberFiles } from './processes/member-processes.ts';
import { findMember, removeMember, type PlannedMember } from './provisioning/plan.ts';
import { sharesTasks } from './provisioning/member-setting.ts';
import type { RunningLab } from './running-lab.ts';

/** Starts one more member, and adds it to the cluster. Without a `setup`, it gets the sample tasks. Returns its name. */
export async function addLabMember(
  running: RunningLab,
  member: PlannedMember,
  setup: CommonSetup | null,
): Promise<Result<string, LabError>> {
  const { context } = running;
  const plan = { ...context.plan, members: [...context.plan.members, member] };
  const planned = await adoptPlan(running, plan, member, setup);
  if (!planned.ok) return planned;

  const started = await running.startMember(member.name);
  if (!started.ok) return started;
  const refused = setup === null ? [] : await saveCommonSetup(plan, member, setup);

  const adder = anotherMember(context, member.name);
  if (!adder.ok) return adder;

  const added = await addToCluster(context, adder.value, member);
  if (!added.ok) {
    const tasks = setup === null ? '' : ', so its tasks are disabled';
    return failure('refused', `${member.name} runs but did not join${tasks}: ${added.error}`);
  }
  if (setup !== null) refused.push(...(await enableCommonTasks(plan, member, setup)));

  // A shared sample would bring back one that was deleted, or replace an edited one, on all members.
  const needsSamples = setup === null && !sharesTasks(plan.settings);
  const defined = needsSamples ? await defineSamples(context, [member], { withHandlers: false }) : ok('');

  // Topics may have new owners now that a member has joined.
  await running.watch.readNow();

  if (refused.length > 0) return failure('refused', `${member.name} joined, but refused ${refused.join('; ')}`);
  return defined.ok ? ok(member.name) : failure('refused', `${member.name} joined, but ${defined.error}`);
}

/** Starts one more member, which joins no cluster and has no tasks. Returns its name. */
export async function addLoneMember(running: RunningLab, member: PlannedMember): Promise<Result<string, LabError>> {
  const { plan } = running.context;
  const planned = await adoptPlan(running, { ...plan, members: [...plan.members, member] }, member, null);
  if (!planned.ok) return planned;

  const started = await running.startMember(member.name);
  return started.ok ? ok(member.name) : started;
}

/** Writes the new member's files, and then saves and shows the plan that has it. */
async function adoptPlan(
  running: RunningLab,
  plan: LabContext['plan'],
  member: PlannedMember,
  setup: CommonSetup | null,
): Promise<Result<void, LabError>> {
  const { context } = running;

  await setAsideOldFolder(plan, member.name);
  const written = await writeMemberFiles(plan, member);
  if (!written.ok) return failure('invalid-input', written.error);
  if (setup !== null) await writeCommonOptions(plan, member, setup);

  context.plan = plan;
  await savePlan(plan);
  running.reservePorts();
  context.store.change({ part: 'member', value: emptyMember(member, shownUrl(plan, member.api)) });
  showPlan(context);
  return ok(undefined);
}

/** Removes the member from the cluster, and stops its process. `left` is the subscription that InfluxDB still has. */
export async function removeLabMember(
  running: RunningLab,
  name: string,
): Promise<Result<{ left: LeftSubscription | null }, LabError>> {
  const { context } = running;
  const { plan, supervisor, store, faults } = context;

  const removed = await leaveCluster(context, name);
  if (!removed.ok) return removed;

  await supervisor.stop(name);
  supervisor.forget(name);
  faults.memberGone(name);

  context.plan = removeMember(plan, name);
  await savePlan(context.plan);
  running.reservePorts();

  store.change({ part: 'member-gone', name });
  showPlan(context);
  running.faultsChanged();
  await running.watch.readNow();

  const member = findMember(plan, name);
  if (member === undefined || influxUrl(plan) === null) return ok({ left: null });

  const hint = `InfluxDB keeps sending to ${name} until its subscription is dropped.`;
  return ok({ left: { hint, destination: apiOf(member) } });
}

/** Asks another member to remove this one, unless it has never joined. */
async function leaveCluster(context: LabContext, name: string): Promise<Result<void, LabError>> {
  const { plan, store } = context;
  const member = memberState(context, name);
  if (member === undefined) return noSuchMember(name);
  if (plan.members.length === 1) return failure('wrong-state', `${name} is the only member of this lab`);

  const remover = anotherMember(context, name);
  if (!remover.ok) return remover;

  const hasPeers = store.state.members.some((other) => other !== member && other.clusterId === member.clusterId);
  if (member.id === null || !hasPeers) return ok(undefined);

  const removed = await clientOf(plan, remover.value).send(removeFromCluster(member.id));
  return removed.ok ? ok(undefined) : failure('refused', removed.error.message);
}
