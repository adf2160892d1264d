/** Plans the changes that keep a rule's definition: enabling, disabling and reloading it. */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { IntentOf, RuleChoice, RuleFailure, RuleTargets } from '../../contract/rule-change.ts';
import { clearReasons } from '../../../member/health/routes/consequences.ts';
import { switchRequest } from '../../contract/task-requests.ts';
import type { TaskDefinition } from '../server/definitions.ts';
import { afterStop, chosenAlerts, clearStages, fetchRuleAlerts, withRecheck } from './alert-stages.ts';
import type { RuleChange, RuleCluster, RuleRun } from './rule-run.ts';
import {
  awaitSpread,
  fetchTask,
  planEdit,
  planWrites,
  requestWrite,
  taskStage,
  type MemberWrite,
} from './task-stages.ts';

type Planned = Promise<Result<RuleChange, RuleFailure>>;

function switchWrites({ id, members }: RuleTargets, status: TaskDefinition['status']): readonly MemberWrite[] {
  const { does, ...request } = switchRequest(id, status);
  return members.map((member) => requestWrite(member, request, [does, id]));
}

export async function planEnable(intent: IntentOf<'enable'>): Planned {
  const stages = () => [taskStage({ targets: intent, writes: switchWrites(intent, 'enabled'), done: 'enabled' })];
  return ok({ title: `Enabling ${intent.id}`, retry: intent, stages });
}

export async function planDisable(cluster: RuleCluster, intent: IntentOf<'disable'>): Planned {
  const { id, topics, isShared } = intent;

  // Only an original's alerts must be told from those of other rules by the script. A failed read lists them all.
  const original = intent.members.find(cluster.isOriginal);
  const held = original === undefined ? null : await fetchTask(cluster.api(original), id);
  const scope = {
    tasks: [id],
    topics,
    ...(held?.ok === true && held.value !== null && { versions: [held.value.task] }),
  };
  const open = afterStop(await fetchRuleAlerts(cluster, scope));

  const stages = (choice: RuleChoice) => {
    const chosen = chosenAlerts(open.alerts, choice);
    const prepare = (run: RuleRun) => awaitSpread(run.cluster, intent).then(() => chosen);
    const clears = clearStages(chosen, { reasonFor: () => clearReasons.disabled(id), prepare });

    const disabling = [
      taskStage({ targets: intent, writes: switchWrites(intent, 'disabled'), done: 'disabled' }),
      ...clears.map((stage) => ({ ...stage, canForce: false })),
    ];
    return withRecheck(disabling, { ...scope, known: open, stops: true });
  };

  const wasEnabled = (member: string): boolean => isShared || intent.enabledOn?.includes(member) !== false;
  return ok({
    title: `Disabling ${id}`,
    retry: { ...intent, isRetry: true },
    stages,
    undo: (members) => ({ kind: 'enable', id, members: members.filter(wasEnabled), isShared }),
    ...open,
  });
}

/** The members are those on which the task is meant to run. An interrupted reload may have left it disabled on an original. */
export async function planReload(cluster: RuleCluster, intent: IntentOf<'reload'>): Planned {
  const { id } = intent;
  const { writes, unread } = await planWrites(intent.members, async (member) => {
    const held = await fetchTask(cluster.api(member), id);
    if (!held.ok) return held;
    if (held.value === null) return err(`it has no task ${id}`);

    return planEdit(cluster, member, held.value.task, { ...held.value.task, status: 'enabled' });
  });

  const stages = () => [taskStage({ targets: intent, writes, done: 'started again' })];
  return ok({ title: `Reloading ${id}`, retry: intent, stages, unread });
}
