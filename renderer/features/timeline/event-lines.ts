/** Merges the members' lists of events into one, in plain words. This module has no side effects. */
import { inList } from '../../../electron/contract/verdict/problem.ts';
import { sentenceOf } from '../../../electron/contract/verdict/reported-problems.ts';
import type { MemberEvent } from '../../../member/api/member-events.ts';

export interface EventLine {
  readonly at: number;
  readonly kind: MemberEvent['kind'];
  readonly text: string;
}

interface Merged {
  readonly at: number;
  readonly event: MemberEvent;
  readonly witnesses: string[];
}

/** Members notice one thing at about the same time, each by its own clock. */
const togetherMs = 30_000;

/** `lists` are given by the name of the member that has kept them. Newest first. */
export function eventLines(
  lists: ReadonlyMap<string, readonly MemberEvent[]>,
  nameOf: (event: MemberEvent) => string,
): readonly EventLine[] {
  const all = [...lists].flatMap(([witness, events]) =>
    events.map((event) => ({ witness, event, at: Date.parse(event.time) })),
  );
  const merged: Merged[] = [];
  const latest = new Map<string, Merged>();
  for (const { witness, event, at } of all.reverse().sort((a, b) => a.at - b.at)) {
    const key = `${event.kind} ${event.summary ?? event.member}`;
    const known = latest.get(key);
    if (known !== undefined && at - known.at < togetherMs && !known.witnesses.includes(witness))
      known.witnesses.push(witness);
    else {
      const line = { at, event, witnesses: [witness] };
      latest.set(key, line);
      merged.push(line);
    }
  }
  const starts = merged.filter(({ event }) => event.kind === 'started' || event.kind === 'restarted');
  const isExplained = ({ at, event }: Merged): boolean =>
    event.kind === 'returned' &&
    starts.some((start) => start.event.member === event.member && Math.abs(at - start.at) < togetherMs);
  return merged
    .filter((one) => !isExplained(one))
    .map(({ at, event, witnesses }) => ({
      at,
      kind: event.kind,
      text: textOf(event, nameOf(event), witnesses.sort(), witnesses.length === lists.size),
    }))
    .reverse();
}

function textOf(
  { kind, release, summary = '' }: MemberEvent,
  name: string,
  witnesses: readonly string[],
  isEverywhere: boolean,
): string {
  const who = inList(witnesses);
  const warning = sentenceOf(
    summary,
    witnesses.length === 1 ? who : `each of ${who}`,
    isEverywhere ? '' : ` (on ${who})`,
  );
  return {
    started: `${name} started, with release ${release}.`,
    restarted: `${name} started after a crash or a restore, with release ${release}.`,
    stopped: `${name} was stopped.`,
    died: `${name} was declared dead by ${who}.`,
    returned: `${name} was reachable again.`,
    joined: `${name} joined the cluster.`,
    removed: `${name} was removed from the cluster.`,
    'warning-began': `Began: ${warning}`,
    'warning-ended': `Ended: ${warning}`,
  }[kind];
}
