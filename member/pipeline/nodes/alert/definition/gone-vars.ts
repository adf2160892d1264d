/**
 * These vars ask for alerts to end when their series is gone (rule D35). They are no property of the node, so that the
 * same script runs on Kapacitor 1.5.4, which ignores them.
 */
import { err, ok, type Result } from '../../../../base/errors/result.ts';
import type { Evaluation } from '../../../../tick/evaluate/evaluate.ts';
import type { TaskType } from '../../../task-types.ts';
import type { PipelineNode } from '../../../graph/node.ts';
import { StatsNode } from '../../stats.ts';
import { AlertNode } from '../alert.ts';

export const goneVars = { after: 'alertsEndWhenGone', within: 'alertsGoneWithin' } as const;
const filteredVar = 'alertsGoneIfFiltered';

/** Sets `gone` on each alert node. A duration of 0 switches it off. */
export function applyGoneVars(
  nodes: readonly PipelineNode[],
  type: TaskType,
  { varValue }: Evaluation,
): Result<void, string> {
  const after = varValue(goneVars.after);
  if (!after.ok) return ok(undefined);
  if (after.value.type !== 'duration' || after.value.value < 0n)
    return err(`${goneVars.after} must be a duration, such as 10m`);
  if (after.value.value === 0n) return ok(undefined);

  const tags = siblingTags(varValue);
  if (tags === undefined)
    return err(
      `${goneVars.after} needs the tags that a series shares with its siblings, as in var ${goneVars.within} = ['host']`,
    );

  const alerts = nodes.filter((node) => node instanceof AlertNode);
  if (type === 'batch' || alerts.some(({ wants }) => wants === 'batch'))
    return err(`${goneVars.after} does not work on batches; use it in a stream task whose alerts get single points`);

  for (const alert of alerts) alert.gone = { seconds: Number(after.value.value) / 1e9, within: tags };
  return applyFilteredVar(nodes, varValue);
}

/** Undefined unless the var is a list of strings. */
function siblingTags(varValue: Evaluation['varValue']): readonly string[] | undefined {
  const within = varValue(goneVars.within);
  if (!within.ok || within.value.type !== 'list') return undefined;

  const tags = within.value.value.flatMap((tag) => (tag.type === 'string' ? [tag.value] : []));
  return tags.length === within.value.value.length ? tags : undefined;
}

function applyFilteredVar(nodes: readonly PipelineNode[], varValue: Evaluation['varValue']): Result<void, string> {
  const filtered = varValue(filteredVar);
  if (!filtered.ok) return ok(undefined);
  if (filtered.value.type !== 'bool') return err(`${filteredVar} must be TRUE or FALSE`);

  for (const node of nodes)
    if (node instanceof StatsNode && node.of.kind === 'where') node.forgetsFiltered = filtered.value.value;
  return ok(undefined);
}
