/** Traps in the conditions of an alert node. They cause no error, so the alert just stays silent. */
import type { AlertNode } from '../nodes/alert/alert.ts';
import { expressionText, findTerms } from '../nodes/alert/definition/terms.ts';
import { warning, type Checked, type Finding } from './finding.ts';

const levelNames = ['info', 'warn', 'crit'] as const;

export function* levelTraps(node: AlertNode, { text, spanOf, options }: Checked): Generator<Finding> {
  const span = spanOf(node);
  const calls = text.callsAt(span.from).slice(1);

  for (const level of levelNames) {
    const [, repeated] = calls.filter((call) => call.text.toLowerCase() === level);
    if (repeated !== undefined) {
      const message = `${level}() is set more than once, and only the last one counts. Join the conditions with OR.`;
      yield warning('level-twice', repeated.name, message);
    }

    if (node[`${level}Reset`] !== undefined && node[level] === undefined) {
      const message = `${level}Reset() has no effect, because the alert has no ${level}() and so never reaches that level.`;
      yield warning('unused-reset', text.property(span, `${level}Reset`)?.name ?? span, message);
    }
  }

  if (hasOppositeLevels(node)) {
    const message =
      'warn() and crit() compare the same value in opposite directions. Unless you mean a band, turn one of them around.';
    yield { severity: 'note', rule: 'opposite-levels', ...(text.property(span, 'warn')?.name ?? span), message };
  }

  // A template's condition may be a var that has no value yet.
  const mayGetCondition = options.isTemplate === true && levelNames.some((level) => text.spansOf(level).length > 0);
  const hasCondition = mayGetCondition || levelNames.some((level) => node[level] !== undefined);
  const hasReceiver = node.topic !== '' || node.handlers.length > 0;
  if (hasCondition || !hasReceiver) return;

  const isBehindAlert = node.parents.some(({ kind }) => kind === 'alert');
  const remedy = isBehindAlert
    ? 'The node before it is an alert already, so remove this |alert().'
    : 'Add crit(), warn() or info().';
  yield warning('no-condition', span, `This alert has a receiver but no condition, so it never sends. ${remedy}`);
}

/** Whether each of the two levels is one comparison of the same value, and they point in opposite directions. */
function hasOppositeLevels(node: AlertNode): boolean {
  const [first, second, ...others] = findTerms(node).filter(({ level }) => level !== 'info');
  if (first?.kind !== 'threshold' || second?.kind !== 'threshold' || others.length > 0) return false;

  const isSameValue = expressionText(first.value) === expressionText(second.value);
  return isSameValue && first.level !== second.level && first.operator?.[0] !== second.operator?.[0];
}
