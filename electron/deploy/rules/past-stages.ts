/** The stages that keep a rule's past with the rule: its versions, and the hosts that its deadmen know. */
import { isUnavailable } from '../../../member/api/client.ts';
import { inheritPast } from '../../../member/api/routes/task-past.ts';
import { errorText } from '../../../member/base/errors/error-text.ts';
import type { RuleTargets } from '../../contract/rule-change.ts';
import type { TaskDefinition } from '../server/definitions.ts';
import { failureCause } from '../server/read-failure.ts';
import type { OwnVersions } from './own-versions.ts';
import type { RuleCluster, RuleRun, Stage } from './rule-run.ts';
import { awaitSpread, fetchTask } from './task-stages.ts';

/** Lets the task go on from `from`, which is its old name or its own deleted self. */
export function inheritStages(targets: RuleTargets, from: string): readonly Stage[] {
  const { id, isShared } = targets;

  const run: Stage['run'] = async (current) => {
    const { cluster, notes } = current;
    const members = (isShared ? cluster.answering() : targets.members).filter((name) => !cluster.isOriginal(name));
    if (members.length === 0) return changeOwn(current, (own) => own.inherit(id, from));

    await awaitSpread(cluster, targets);
    for (const member of members) {
      // An earlier release lacks the route, and a member that has restarted has nothing left.
      const answer = await cluster.api(member).send(inheritPast(id, from));
      if (answer.ok || isUnavailable(answer.error)) continue;

      const lost = `On ${member}, ${id} may lack its versions, and a deadman may miss a host that is silent already`;
      notes.push({ text: `${lost}: ${failureCause(answer.error)}.`, isBad: true });
    }
    return [];
  };
  return [{ left: `${id} may lack its earlier versions.`, commands: [], needs: 'some-task', run }];
}

/** An original keeps no versions, so the app notes its own saves. `before` are the versions that the save replaces. */
export function recordStages(
  cluster: RuleCluster,
  { id, members }: RuleTargets,
  before: readonly TaskDefinition[],
): readonly Stage[] {
  if (!members.some(cluster.isOriginal)) return [];

  const run: Stage['run'] = async (current) => {
    const { member = '' } = current.members.find(({ result }) => result === 'done') ?? {};
    const saved = await fetchTask(cluster.api(member), id);

    return changeOwn(current, async (own) => {
      if (!saved.ok) throw new Error(saved.error);
      if (saved.value !== null) await own.record(before[0] ?? null, saved.value.task);
    });
  };
  return [{ left: `The app may lack this version of ${id}.`, commands: [], needs: 'some-task', run }];
}

export function forgetStages(cluster: RuleCluster, { id, members }: RuleTargets): readonly Stage[] {
  const run: Stage['run'] = (current) => changeOwn(current, (own) => own.forget(id));
  return members.some(cluster.isOriginal)
    ? [{ left: `The app may still have the versions of ${id}.`, commands: [], run }]
    : [];
}

/** A full disk on this computer stops no change. */
async function changeOwn({ cluster, notes }: RuleRun, change: (own: OwnVersions) => Promise<void>): Promise<[]> {
  try {
    if (cluster.ownVersions !== undefined) await change(cluster.ownVersions);
  } catch (error) {
    notes.push({ text: `The app could not update its list of the rule’s versions: ${errorText(error)}.`, isBad: true });
  }
  return [];
}
