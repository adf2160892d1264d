/**
 * These vars ask for alerts to end when their series is gone (rule D35). They are no property of the node, so that the
 * same script runs on Kapacitor 1.5.4, which ignores them.
 */
import { err, ok, type Result } from '../../../base/result.ts';
import type { Evaluation } from '../../../tick/evaluate/evaluate.ts';
import type { TaskType } from '../../task-types.ts';
import type { PipelineNode } from '../../graph/node.ts';
import { StatsNode } from '../stats.ts';
import { AlertNode } from './alert.ts';

export const goneVars = { after: 'alertsEndWhenGone', within: 'alertsGoneWithin' } as const;
const filteredVar = 'alertsGoneIfFiltered';

/** Sets `gone` on each alert node. A duration of 0 switches it off. */
export function applyGoneVars(
  nodes: readonly PipelineNode[],
  type: TaskType,
  { varValue }: Evaluation,
): Result<void, string> {
  const [after, within] = [varValue(goneVars.after), varValue(goneVars.within)];
  if (!after.ok) return ok(undefined);
  if (after.value.type !== 'duration' || after.value.value < 0n)
    return err(`${goneVars.after} must be a duration, such as 10m`);
  if (after.value.value === 0n) return ok(undefined);
  const listed = within.ok && within.value.type === 'list' ? within.value.value : undefined;
  const tags = listed?.flatMap((tag) => (tag.type === 'string' ? [tag.value] : [])) ?? [];
  if (tags.length !== listed?.length)
    return err(
      `${goneVars.after} needs the tags that a series shares with its siblings, as in var ${goneVars.within} = ['host']`,
    );
  const alerts = nodes.filter((node) => node instanceof AlertNode);
  if (type === 'batch' || alerts.some(({ wants }) => wants === 'batch'))
    return err(`${goneVars.after} does not work on batches; use it in a stream task whose alerts get single points`);
  for (const alert of alerts) alert.gone = { seconds: Number(after.value.value) / 1e9, within: tags };
  const filtered = varValue(filteredVar);
  if (!filtered.ok) return ok(undefined);
  if (filtered.value.type !== 'bool') return err(`${filteredVar} must be TRUE or FALSE`);
  for (const node of nodes)
    if (node instanceof StatsNode && node.of.kind === 'where') node.forgetsFiltered = filtered.value.value;
  return ok(undefined);
}
