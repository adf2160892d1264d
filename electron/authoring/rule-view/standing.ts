/** Says where a group's latest value stands: how far from which threshold, and what keeps it from firing. */
import type { Standing } from '../../../member/base/rules/rule-view.ts';
import { levelRank } from '../../../member/alerts/model/level.ts';
import type { Curve, Spell, Threshold } from '../../../member/base/rules/rule-view.ts';
import { lambdasOf, partsOf } from '../../../member/pipeline/graph/node-lambdas.ts';
import { expressionText, type Term } from '../../../member/pipeline/nodes/alert/definition/terms.ts';
import type { Node } from '../../../member/tick/syntax/node.ts';
import { curveOf, type GroupReadings, type Reading } from './readings.ts';
import type { Charted } from './rule-reading.ts';

const levelNames = { crit: 'CRITICAL', warn: 'WARNING', info: 'INFO' } as const;

/** The thresholds that are the same for all groups, the most severe first. */
export function fixedThresholds({ own, terms }: Charted, groups: readonly GroupReadings[]): readonly Threshold[] {
  const found = own.flatMap((term) => {
    if (term.kind !== 'threshold') return [];

    const read = groups.find(({ latest }) => latest.has(term))?.latest.get(term)?.threshold;
    const value = read ?? literalNumber(term.threshold);
    const holdMs = holdMsOf(term, terms);
    return value === undefined ? [] : [{ ...thresholdOf(term, value), ...(holdMs > 0 && { holdMs }) }];
  });

  return [...new Map(found.map((threshold) => [JSON.stringify(threshold), threshold])).values()];
}

/** Reads a hold such as `"crit_for" * 1s >= 5m`. 0 if the term has none. */
function holdMsOf(term: Term, terms: readonly Term[]): number {
  const hold = terms.find((other) => other.state?.kind === 'state_duration' && isConjunct(term, other));
  return hold?.threshold?.kind === 'duration' ? Number(hold.threshold.value / 1_000_000n) : 0;
}

/** The number with which the reset of the lowest level compares the charted value, unless a level has it too. */
export function recoveryThreshold({ alert, own }: Charted): number | undefined {
  const lowest = (['info', 'warn', 'crit'] as const).find((level) => alert[level] !== undefined);
  const charted = own[0] && expressionText(own[0].value);
  const taken = own.map(({ threshold }) => literalNumber(threshold));

  const numbers = partsOf(lowest && alert[`${lowest}Reset`]).flatMap((part) => {
    const isOfValue = part.kind === 'binary' && /^[<>]/.test(part.operator) && expressionText(part.left) === charted;
    return isOfValue ? (literalNumber(part.right) ?? []) : [];
  });
  return numbers.find((value) => !taken.includes(value));
}

function literalNumber(node: Node | undefined): number | undefined {
  return node?.kind === 'int' || node?.kind === 'float' ? Number(node.value) : undefined;
}

function thresholdOf({ level, operator = '>' }: Term, value: number): Threshold {
  return { level: levelNames[level], value, isAbove: operator.startsWith('>') };
}

/** `spells` are the group's replayed levels. */
export function standingOf(charted: Charted, group: GroupReadings, spells: readonly Spell[], fromMs: number): Standing {
  const curve = curveOf(charted, group);
  const last = curve.at(-1);
  if (last === undefined) return { kind: 'unknown' };
  if (charted.own[0]?.kind === 'state') {
    const changed = curve.findLastIndex(({ value }) => value !== last.value);
    return { kind: 'state', isMet: last.isMet, sinceMs: curve[changed + 1]?.atMs ?? last.atMs };
  }

  // A division by zero has no distance.
  if (typeof last.value !== 'number') return { kind: 'unknown' };

  const sides = charted.own.flatMap((term) => {
    const { threshold, isMet = false } = group.latest.get(term) ?? {};
    if (threshold === undefined || term.operator === undefined) return [];
    return [
      { term, isMet, beside: { ...thresholdOf(term, threshold), distance: Math.abs(Number(last.value) - threshold) } },
    ];
  });

  // In a range such as `> 80 AND < 90`, one side is met by every normal value.
  const isBeyond = (side: (typeof sides)[number]): boolean =>
    side.isMet && sides.every((other) => other.isMet || !isConjunct(side.term, other.term));
  const beyond = sides.find(isBeyond);
  if (beyond !== undefined) return beyondStanding(charted, group, beyond.term.level, beyond.beside, spells);

  const [near] = sides.filter(({ isMet }) => !isMet).sort((a, b) => a.beside.distance - b.beside.distance);
  if (near === undefined) return { kind: 'unknown' };

  for (const { term, beside } of sides) {
    const hasHold = charted.terms.some(({ kind, level }) => kind === 'hold' && level === term.level);
    const brief = hasHold && term.kind === 'threshold' ? lastExcursion(curve, beside) : undefined;
    if (brief === undefined || brief.atMs < fromMs) continue;

    const hasFired = spells.some(({ toMs }) => (toMs ?? Infinity) >= brief.atMs);
    if (!hasFired) return { kind: 'brief', ...beside, distance: near.beside.distance, ...brief };
  }

  return { kind: 'near', ...near.beside };
}

/** Whether the value meets its condition, and nothing holds it back. */
export function isMet(standing: Standing): boolean {
  return standing.kind === 'beyond' ? standing.heldBy === null : standing.kind === 'state' && standing.isMet;
}

/** Whether an AND joins the two terms. */
function isConjunct(a: Term, b: Term): boolean {
  if (a.level !== b.level || a.node !== b.node) return false;

  const joins = lambdasOf(a.node).flatMap((lambda) => partsOf(lambda));
  return joins.some((part) => {
    if (part.kind !== 'binary' || part.operator !== 'AND') return false;

    const left = partsOf(part.left);
    const right = partsOf(part.right);
    return (left.includes(a.test) && right.includes(b.test)) || (left.includes(b.test) && right.includes(a.test));
  });
}

function beyondStanding(
  { terms, own }: Charted,
  { latest }: GroupReadings,
  level: Term['level'],
  beside: Threshold & { readonly distance: number },
  spells: readonly Spell[],
): Standing {
  const unmet = terms.filter(
    (term) => term.level === level && !own.includes(term) && latest.get(term)?.isMet === false,
  );

  // A term behind an OR holds nothing back.
  const isGuard = (term: Term): boolean => own.some((one) => one.node !== term.node || isConjunct(one, term));
  const guard = unmet.find((term) => term.kind !== 'hold' && isGuard(term));
  if (guard !== undefined) return { kind: 'beyond', ...beside, heldBy: expressionText(guard.test) };

  const isFiring = spells.some((spell) => spell.toMs === null && levelRank(spell.level) >= levelRank(beside.level));
  for (const term of isFiring ? [] : unmet) {
    const { value, threshold } = latest.get(term) ?? {};
    if (term.state === undefined || typeof value !== 'number' || threshold === undefined || value < 0) continue;

    const isTime = term.state.kind === 'state_duration';
    const isInNs = term.threshold?.kind === 'duration';
    const unit = isTime ? Number(isInNs ? 1n : term.state.unitNs) / 1e6 : 1;
    return { kind: 'holding', ...beside, lasted: value * unit, needed: threshold * unit, isTime };
  }

  return { kind: 'beyond', ...beside, heldBy: null };
}

function lastExcursion(curve: readonly Reading[], { value: threshold, isAbove }: Threshold) {
  const isBeyond = ({ value }: Reading): boolean => (isAbove ? Number(value) > threshold : Number(value) < threshold);
  const last = curve.findLastIndex(isBeyond);
  if (last < 0) return undefined;

  const first = curve.slice(0, last).findLastIndex((reading) => !isBeyond(reading)) + 1;
  const atMs = curve[first]?.atMs ?? 0;
  return { atMs, lastedMs: (curve[last + 1]?.atMs ?? atMs) - atMs };
}

const mostCurvePoints = 400;

/** Keeps the lowest and the highest value of each stretch, so that no peak is lost. */
export function thinned(curve: Curve): Curve {
  if (curve.length <= mostCurvePoints) return curve;

  const length = Math.ceil((2 * curve.length) / mostCurvePoints);
  const kept = new Set(curve.slice(0, 1));
  for (let start = 0; start < curve.length; start += length) {
    const stretch = curve.slice(start, start + length).sort((a, b) => a[1] - b[1]);
    const ends = [...stretch.slice(0, 1), ...stretch.slice(-1)];
    for (const point of ends.sort((a, b) => a[0] - b[0])) kept.add(point);
  }

  for (const point of curve.slice(-1)) kept.add(point);
  return [...kept];
}
