/** `kapacitor-lab align --to`: gives one member's tasks and templates to the other members of a remote cluster. */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { canRollOut, namesOf } from '../../contract/connections.ts';
import { checkRollout, readMembers } from '../../deploy/checks/run-checks.ts';
import { planLike, type LikeOrder } from '../../deploy/like-member.ts';
import { uncomparedEntries } from '../../deploy/server/unreadable.ts';
import type { NamedCluster } from '../arguments/cluster-argument.ts';
import { resolveTarget } from '../targets/cluster-target.ts';
import { longWork, type Context } from '../command.ts';
import { refuse } from '../output/output.ts';
import { planText } from '../output/plan-text.ts';
import { ruleNamer, shownChanges } from '../output/shown-plan.ts';
import { askToConfirm, openCluster, runRollout, type OpenedCluster } from '../targets/whole-cluster.ts';

interface ClusterOrder extends LikeOrder, Readonly<Record<'skipVerify' | 'isConfirmed' | 'skipsUnreachable', boolean>> {
  readonly cluster: NamedCluster;
}

/** Connects to the cluster and aligns it. Returns the exit code. As with `apply`, 3 means that something is left to do. */
export async function alignCluster(order: ClusterOrder, context: Context): Promise<number> {
  const { output, variables, home } = context;
  const target = await resolveTarget(order, variables, home);
  if (!target.ok) return refuse(target.error, output);

  const cluster = await openCluster(target.value, { ...order, changes: true }, context);
  if (!cluster.ok) return refuse(cluster.error, output);

  const { away, close } = cluster.value;
  const aligned = await align(order, cluster.value, context).finally(close);
  if (!aligned.ok) return refuse(aligned.error, output);

  output.text(aligned.value);
  for (const { problem } of away) output.trouble(`align again once every member is back. ${problem}`);
  return away.length === 0 ? 0 : 3;
}

/** Plans and checks the changes, asks the user, and rolls them out. Returns the closing message. */
async function align(
  order: ClusterOrder,
  { reached, isCluster, productionName }: OpenedCluster,
  context: Context,
): Promise<Result<string, string>> {
  const { output, programs, variables, interrupted } = context;
  const members = await readMembers(reached, longWork(context));
  if (!members.ok) return members;

  const plan = planLike(members.value, order);
  if (!plan.ok) return plan;

  for (const line of uncomparedEntries(members.value)) output.text(line);

  const { model, extras } = plan.value;
  const named = ruleNamer({ members: members.value, changes: [] });
  const extrasNote =
    extras.length === 0 ? '' : ` Only other members have ${named(namesOf(extras))}, which --prune would delete.`;
  if (plan.value.changes.length === 0) return ok(`${model} has nothing to give to the other members.${extrasNote}`);

  output.progress('Checking the changes');
  const checked = await checkRollout(plan.value.changes, members.value, programs, {
    variables,
    onTokenWithheld: (note) => output.trouble(note),
    skipsFigures: true,
    skipVerify: order.skipVerify,
  });
  if (!checked.ok) return checked;

  const changes = shownChanges(checked.value.changes);
  const shown = {
    members: reached.map(({ name }) => name),
    changes,
    extras: [],
    remarks: [],
    left: [],
    uncompared: [],
    caveats: [],
  };
  const namedChanges = changes.map((change) => ({ ...change, id: named(change.id) }));
  output.event({ event: 'plan', ...shown });
  output.block(planText({ ...shown, changes: namedChanges }, false));

  const blocked = changes.filter((change) => !canRollOut(change));
  if (blocked.length > 0) return err(`nothing was changed. Blocked: ${named(namesOf(blocked))}`);

  if (!order.isConfirmed) {
    const hasAgreed = await Promise.race([askToConfirm(productionName), interrupted]);
    if (!hasAgreed) return err('nothing was changed. To align without a question, add --yes');
  }

  // The version already runs on one member, and the members should differ no longer than they must.
  const rolled = await runRollout(
    { ...checked.value, lab: model, sharesHandlers: isCluster, watchMs: 0 },
    context,
    named,
  );
  return rolled.ok ? ok(`Aligned with ${model}.${extrasNote}`) : rolled;
}
