/**
 * Forms a cluster from the running members by asking one member to add the others. Members that were already in the
 * cluster usually find each other again. That is impossible if all their ports have changed, in which case they are
 * re-added with their new addresses. The lab joins each member only once, so it never undoes a step of the user's.
 */
import { execFile } from 'node:child_process';
import { addMember, getCluster } from '../../member/api/routes/cluster.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import { apiOf, clientOf, membersAgree, runningMembers, type LabContext } from './lab-context.ts';
import { memberState } from '../watch/member-state.ts';
import { foreignControl } from './processes/member-processes.ts';
import type { PlannedMember } from './provisioning/plan.ts';
import type { ClusterWatch } from '../watch/cluster-watch.ts';
import { savePlan } from './storage/lab-files.ts';

const agreeLimitMs = 30_000;

export interface Formation {
  readonly context: LabContext;
  readonly watch: ClusterWatch;
  readonly onJoined: (name: string) => void;
}

/**
 * Resolves when the members of each cluster see each other as alive. A lone member stays uninitialized.
 */
export async function formCluster({ context, watch, onJoined }: Formation): Promise<Result<void, string>> {
  await watch.readNow();
  const members = runningMembers(context);
  if (context.plan.engine.kind === 'path') return formForeign(context, members, onJoined);
  if (members.length < 2) return ok(undefined);

  const joined = await joinMembers(context, members, onJoined);
  if (!joined.ok) return joined;

  // The cluster is read twice, because the first call may get a reading that began before the last member joined.
  await watch.readNow();
  await watch.readNow();

  const agreed = await context.store.until(() => membersAgree(context, 'own'), agreeLimitMs);
  return agreed
    ? ok(undefined)
    : err(`the members did not agree within ${agreeLimitMs / 1_000} s: ${disagreement(context)}`);
}

async function joinMembers(
  context: LabContext,
  members: readonly PlannedMember[],
  onJoined: (name: string) => void,
): Promise<Result<void, string>> {
  const inCluster = members.filter(({ name }) => memberState(context, name)?.clusterState === 'initialized');
  const founder = inCluster[0] ?? members[0];

  for (const member of members) {
    const adder = await chooseAdder(context, member, inCluster, founder);
    if (adder === undefined || adder === member) continue;

    const added = await addToCluster(context, adder, member);
    if (!added.ok) return err(`${member.name} did not join: ${added.error}`);
    onJoined(member.name);
  }

  await saveJoined(context, inCluster);
  return ok(undefined);
}

/**
 * The member that must add this one: the `founder` if it is in no cluster, or a peer if its address has changed.
 * Undefined if it needs no adding.
 */
async function chooseAdder(
  context: LabContext,
  member: PlannedMember,
  inCluster: readonly PlannedMember[],
  founder: PlannedMember | undefined,
): Promise<PlannedMember | undefined> {
  const { id, clusterId } = memberState(context, member.name) ?? {};
  // The peer is the first member of this member's own cluster, and may be the member itself.
  const peer = inCluster.find(({ name }) => memberState(context, name)?.clusterId === clusterId);
  const isInNoCluster = peer === undefined;
  if (isInNoCluster) {
    const userJoinsMembers = context.plan.isUnjoined === true;
    const wasJoinedBefore = member.joinedAs === id;
    return userJoinsMembers || wasJoinedBefore ? undefined : founder;
  }

  const cluster = await clientOf(context.plan, peer).send(getCluster(['members']), { timeoutMs: 2_000 });
  if (!cluster.ok) return undefined;

  const address = `127.0.0.1:${member.rpc}`;
  const hasMoved = cluster.value.members.some((listed) => listed.id === id && listed.rpc !== address);
  return hasMoved ? peer : undefined;
}

export async function addToCluster(
  context: LabContext,
  adder: PlannedMember,
  member: PlannedMember,
): Promise<Result<void, string>> {
  const added = await clientOf(context.plan, adder).send(addMember(`127.0.0.1:${member.rpc}`));
  if (!added.ok) return err(added.error.message);

  await saveJoined(context, [adder, member]);
  return ok(undefined);
}

/** Notes in the plan that these members have joined, so that no later start adds one that the user has removed. */
async function saveJoined(context: LabContext, joined: readonly PlannedMember[]): Promise<void> {
  const members = context.plan.members.map((member) =>
    joined.some(({ name }) => name === member.name)
      ? { ...member, joinedAs: memberState(context, member.name)?.id ?? undefined }
      : member,
  );

  context.plan = { ...context.plan, members };
  await savePlan(context.plan);
}

/**
 * Forms a cluster from members that run a different Kapacitor implementation. This requires that implementation's own
 * command-line tool. If the tool is not installed next to its server program, the members stay separate.
 */
async function formForeign(
  context: LabContext,
  members: readonly PlannedMember[],
  onJoined: (name: string) => void,
): Promise<Result<void, string>> {
  const control = foreignControl(context.plan);
  const [adder, ...others] = members;
  if (control === null || adder === undefined || context.plan.isUnjoined === true) return ok(undefined);

  for (const member of others) {
    const added = await run(control, ['member', 'add', `127.0.0.1:${member.rpc}`, '-url', apiOf(adder)]);
    if (!added.ok) return err(`${member.name} did not join: ${added.error}`);
    onJoined(member.name);
  }
  return ok(undefined);
}

function run(program: string, words: readonly string[]): Promise<Result<void, string>> {
  return new Promise((resolve) => {
    execFile(program, words, { timeout: 15_000, windowsHide: true }, (error, _stdout, stderr) => {
      resolve(error === null ? ok(undefined) : err(stderr.trim() || error.message));
    });
  });
}

function disagreement(context: LabContext): string {
  return runningMembers(context)
    .map(({ name }) => {
      const views = memberState(context, name)?.views.map(({ member, status }) => `${member} ${status}`) ?? [];
      return `${name} lists ${views.join(', ') || 'nobody'}`;
    })
    .join('; ');
}
