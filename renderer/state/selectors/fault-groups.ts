/** Groups faults that were injected together, such as "crash all three" or "cut off kapacitor-2". */
import type { FaultSpan } from '../../../electron/contract/fault-spans.ts';
import { isInboxFault } from '../../../electron/contract/inbox-faults.ts';
import { faultWord } from './link-faults.ts';
import { inWords, listed, numberOf } from './words.ts';

export interface FaultGroup {
  readonly key: string;
  readonly kind: FaultSpan['kind'];
  readonly from: number;
  readonly to: number | null;
  readonly words: string;
}

/**
 * Faults are grouped only if their start times, and also their end times, differ by less than this. Otherwise their
 * common bar would show a fault at a time when it did not exist.
 */
const togetherMs = 1_500;

/** `members` contains the names of all members in the lab. */
export function faultGroups(faults: readonly FaultSpan[], members: readonly string[]): readonly FaultGroup[] {
  const groups: FaultSpan[][] = [];
  for (const fault of faults) {
    const group = groups.find((each) => each.every((other) => areTogether(other, fault)));
    if (group === undefined) groups.push([fault]);
    else group.push(fault);
  }
  return groups.flatMap((group) => {
    const [first] = group;
    if (first === undefined) return [];
    const isOpen = group.some((fault) => fault.to === null);
    return {
      key: `${first.id}@${first.from}`,
      kind: first.kind,
      from: first.from,
      to: isOpen ? null : Math.max(...group.map((fault) => fault.to ?? 0)),
      words: `${faultWord(first.kind)} ${whatOf(group, members)}`.trimEnd(),
    };
  });
}

/**
 * Arranges faults in up to two rows, so that none overlap. More rows would push the timeline's other lanes out of
 * sight. If both rows are taken, the fault is merged into the bar in the second row, whose label then names both
 * faults.
 */
export function inRows(faults: readonly FaultGroup[]): readonly (readonly FaultGroup[])[] {
  const [upper, lower]: [FaultGroup[], FaultGroup[]] = [[], []];
  let joined: readonly string[] = [];
  for (const fault of faults.toSorted((a, b) => a.from - b.from)) {
    const isInTheWay = (other?: FaultGroup): boolean => other !== undefined && (other.to ?? Infinity) >= fault.from;
    const last = lower.at(-1);
    if (!isInTheWay(upper.at(-1))) upper.push(fault);
    else if (last === undefined || !isInTheWay(last)) {
      lower.push(fault);
      joined = [fault.words];
    } else {
      joined = [...joined, fault.words];
      const to = last.to === null || fault.to === null ? null : Math.max(last.to, fault.to);
      const words = joined.length > 2 ? `${joined[0]}, then ${joined.length - 1} more` : joined.join(', then ');
      lower.splice(-1, 1, { ...last, to, words });
    }
  }
  return [upper, lower].filter((row) => row.length > 0);
}

/**
 * Two faults on the same member are never grouped, because they are separate incidents: say, a crash, then another
 * crash after a restart.
 */
function areTogether(a: FaultSpan, b: FaultSpan): boolean {
  if (a.members.join() === b.members.join() || a.members.length !== b.members.length) return false;
  const isEndNear = a.to === null || b.to === null ? a.to === b.to : Math.abs(a.to - b.to) < togetherMs;
  return a.kind === b.kind && isEndNear && Math.abs(a.from - b.from) < togetherMs;
}

function whatOf(group: readonly FaultSpan[], members: readonly string[]): string {
  const pairs = group.flatMap(({ members: [a, b] }) => (a === undefined || b === undefined ? [] : [[a, b] as const]));
  if (pairs.length > 0) return linksInWords(pairs, members.length);
  const names = [...new Set(group.flatMap((fault) => fault.members))];
  if (group.some(({ kind }) => isInboxFault(kind)))
    return names.length === 0 ? '' : `for ${listed(names.map(numberOf))}`;
  if (names.length === 1) return names[0] ?? '';
  return names.length === members.length ? `all ${inWords(names.length)}` : listed(names.map(numberOf));
}

/**
 * Describes a set of links in words that can follow "cut". For example: "cut 1–3" for one link, "cut off kapacitor-2"
 * for all of a member's links, "cut 1, 3 from 2, 4" for a split, and otherwise a count, as in "cut three links".
 */
function linksInWords(pairs: readonly (readonly [string, string])[], count: number): string {
  const others = new Map<string, Set<string>>();
  for (const [a, b] of pairs) {
    others.set(a, (others.get(a) ?? new Set()).add(b));
    others.set(b, (others.get(b) ?? new Set()).add(a));
  }
  const [first] = pairs;
  const right = [...(others.get(first?.[0] ?? '') ?? [])];
  const left = [...(others.get(right[0] ?? '') ?? [])];
  const links = [...others.values()].reduce((sum, each) => sum + each.size, 0) / 2;
  if (links === 1) return `${numberOf(first?.[0] ?? '')}–${numberOf(first?.[1] ?? '')}`;
  const isWhole = left.length * right.length === links;
  const alone = left.length === 1 ? left[0] : right.length === 1 ? right[0] : undefined;
  if (isWhole && alone !== undefined && links === count - 1) return `off ${alone}`;
  const side = (names: readonly string[]): string =>
    names
      .map(numberOf)
      .toSorted((a, b) => Number(a) - Number(b))
      .join(', ');
  return isWhole ? `${side(left)} from ${side(right)}` : `${inWords(links)} links`;
}
