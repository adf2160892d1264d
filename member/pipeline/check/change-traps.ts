/** Traps of rules that compare a value with an earlier one. */
import type { PipelineNode } from '../graph/node.ts';
import { JoinNode } from '../nodes/join/join.ts';
import { WindowNode } from '../nodes/window.ts';
import { ancestorsOf } from '../graph/walk.ts';
import type { Checked, Finding } from './finding.ts';

export const selfJoinText =
  'The join compares each window with itself, so the change is always 0. Make .every() and .tolerance() divide the shift.';

/** Whether a node joins aligned windows with a shifted copy, and rounds each shifted time back to where it was. */
export function joinsWithItself(node: PipelineNode): boolean {
  if (!(node instanceof JoinNode) || node.parents.length !== 2) return false;

  const shift = node.parents.find(
    ({ kind, parents }) => kind === 'shift' && parents.some((one) => node.parents.includes(one)),
  );
  const window = shift && [...ancestorsOf([shift])].find((one) => one instanceof WindowNode);
  if (shift === undefined || window === undefined || window.isUnaligned) return false;

  // The points in a window have times of their own. Only an aggregate has the window's.
  if (shift.provides !== 'stream') return false;

  const { toleranceNs } = node;
  const isOnGrid = toleranceNs > 0n && window.everyNs > 0n && window.everyNs % toleranceNs === 0n;
  return isOnGrid && 2 * Math.abs(shift.shiftSeconds) < Number(toleranceNs) / 1e9;
}

export function* changeTraps({ definition, spanOf }: Checked): Generator<Finding> {
  for (const node of definition.nodes.filter(joinsWithItself))
    yield { severity: 'note', rule: 'no-change', ...spanOf(node), message: selfJoinText };
}
