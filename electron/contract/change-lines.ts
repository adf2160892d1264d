/** Merges the members' lists of changes into one, in plain words. Has no side effects. */
import type { MemberChange } from '../../member/api/member-events.ts';
import { inList } from './verdict/problem.ts';

export interface ChangeLine {
  readonly at: number;
  readonly text: string;
  /** A handler, a topic or a task was deleted, or a task disabled, and that has not been undone since. */
  readonly isLoss: boolean;
}

interface Merged {
  readonly at: number;
  readonly change: MemberChange;
  readonly members: string[];
  /** The members on which it has not been undone. */
  readonly standing: Set<string>;
}

/** A deployment makes the same change on one member after another. */
const togetherMs = 300_000;
/** A reload disables a task, and enables it again. */
const reloadMs = 5_000;
/** Whether the change reaches all members by itself. */
const isShared = ({ kind, shared }: MemberChange): boolean =>
  shared === true || ['handler', 'topic', 'silence'].includes(kind);

const thingOf = ({ kind, topic, subject }: MemberChange): string => JSON.stringify([kind, topic, subject]);

/** `lists` are given by the name of the member that has kept them. They and the result have the newest first. */
export function changeLines(lists: ReadonlyMap<string, readonly MemberChange[]>): readonly ChangeLine[] {
  const all = [...lists].flatMap(([member, changes]) =>
    asSaves(withReloads(changes.toReversed())).map((change) => ({ member, change, at: Date.parse(change.time) })),
  );
  const byThing = new Map<string, Merged[]>();
  for (const { member, change, at } of all.sort((a, b) => a.at - b.at)) {
    const earlier = byThing.get(thingOf(change)) ?? [];
    byThing.set(thingOf(change), earlier);
    for (const one of earlier.filter((line) => undoes(change, line.change)))
      if (isShared(change)) one.standing.clear();
      else one.standing.delete(member);
    const same = earlier.find(
      (one) =>
        at - one.at < togetherMs &&
        !one.members.includes(member) &&
        describeChange(one.change) === describeChange(change),
    );
    if (same === undefined) earlier.push({ at, change, members: [member], standing: new Set([member]) });
    same?.members.push(member);
    same?.standing.add(member);
  }
  return [...byThing.values()]
    .flat()
    .sort((a, b) => b.at - a.at)
    .map(({ at, change, members, standing }) => {
      const where = isShared(change) || members.length === lists.size ? '' : ` on ${inList(members.sort())}`;
      const takesAway =
        ['handler', 'topic', 'task'].includes(change.kind) && ['deleted', 'disabled'].includes(change.act);
      return {
        at,
        text: `${describeChange({ ...change, subject: change.name ?? change.subject })}${where}.`,
        isLoss: takesAway && standing.size > 0,
      };
    });
}

/** A task that is edited stays disabled. One that is replaced as a whole has no list of fields. */
function undoes({ act, fields }: MemberChange, earlier: MemberChange): boolean {
  if (act === 'changed') return earlier.act === 'deleted' || fields?.includes('status') !== false;
  return act !== 'intended';
}

/** Oldest first. */
function withReloads(changes: readonly MemberChange[]): readonly MemberChange[] {
  const isReload = (off: MemberChange | undefined, on: MemberChange | undefined): boolean =>
    off?.act === 'disabled' &&
    on?.act === 'enabled' &&
    thingOf(off) === thingOf(on) &&
    Date.parse(on.time) - Date.parse(off.time) < reloadMs;
  return changes.flatMap((change, at) => {
    if (isReload(change, changes[at + 1])) return [];
    return isReload(changes[at - 1], change) ? { ...change, act: 'reloaded' } : change;
  });
}

/** A save reloads its task. That is one line for a shared task, and if the save itself has disabled it. Oldest first. */
function asSaves(changes: readonly MemberChange[]): readonly MemberChange[] {
  return changes.filter((change, at) => {
    const saved = changes[at - 1];
    if (change.act !== 'reloaded' || saved?.act !== 'changed') return true;
    if (saved.shared !== true && saved.fields?.includes('status') !== true) return true;
    return thingOf(saved) !== thingOf(change) || Date.parse(change.time) - Date.parse(saved.time) >= reloadMs;
  });
}

function describeChange({ user = 'Somebody', kind, act, subject, topic, fields = [] }: MemberChange): string {
  if (kind === 'other') return `${user} sent ${subject}`;
  if (kind === 'silence') return `${user} ${act === 'deleted' ? 'ended' : 'made'} a silence`;
  if (act === 'intended')
    return `${user} called it intended that data or receivers are missing for ${inList(subject.split(','))}`;
  const thing = subject === '' ? `a ${kind}` : `the ${kind} ${kind === 'configuration' ? 'of ' : ''}${subject}`;
  const parts = fields.length === 0 ? '' : ` (${fields.join(', ')})`;
  return `${user} ${act} ${thing}${topic === undefined ? '' : ` of ${topic}`}${parts}`;
}

/** A deleted pager or a disabled rule may be a decision, but the next person on call must see it. */
export const losses = {
  title: 'Taken away in the last day',
  query: { since: '1d' },
  in: (lists: Parameters<typeof changeLines>[0]): readonly ChangeLine[] =>
    changeLines(lists).filter(({ isLoss }) => isLoss),
};
