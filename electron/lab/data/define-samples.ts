/** Gives the members of a running lab the sample tasks and handlers. */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { clientOf, type LabContext } from '../lab-context.ts';
import { foreignControl } from '../processes/member-processes.ts';
import { inboxUrl } from '../provisioning/member-config.ts';
import type { PlannedMember } from '../provisioning/plan.ts';
import { defineHandlers, defineTasks, readSamples } from './samples.ts';

/** On success, returns the text to show in the list of startup steps. */
export async function defineSamples(
  { plan, store, programs }: LabContext,
  members: readonly PlannedMember[],
  { withHandlers }: { readonly withHandlers: boolean },
): Promise<Result<string, string>> {
  if (store.state.exercise !== undefined) return ok('none in an exercise');

  const samples = await readSamples(programs.resources, inboxUrl(plan));
  for (const member of members) {
    const defined = await defineTasks(samples, clientOf(plan, member));
    if (!defined.ok) return err(`${member.name}: ${defined.error}`);
  }
  if (!withHandlers) return ok('');

  // Members that do not form a cluster share no handlers, so the handlers must be defined on each of them.
  const isOneCluster = plan.engine.kind === 'bundled' || foreignControl(plan) !== null;
  for (const member of isOneCluster ? members.slice(0, 1) : members) {
    const defined = await defineHandlers(samples, clientOf(plan, member));
    if (!defined.ok) return defined;
  }

  return ok(samples.tasks.map(({ id }) => id).join(', '));
}
