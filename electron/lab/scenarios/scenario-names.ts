/**
 * Computes the values of a scenario's placeholders, such as `{first}`. `{first}`, `{second}` and so on name members:
 * first the owners of the scenario's topic, in rank order, then the other members. `{newest}` is the member that joined
 * last, and `{previous}` the one before it. This module has no side effects.
 */
import { ownersOf } from '../../../member/base/cluster/owner-ranking.ts';
import { memberId } from '../../../member/base/cluster/ids.ts';
import { preciseText } from '../../../member/base/time/duration.ts';
import type { AlertAccount } from '../../contract/alert-account.ts';
import { publishedAt } from '../../contract/alert-times.ts';
import { isTakeover } from '../../contract/alert-turns.ts';
import type { HostState, LabMember } from '../../contract/state.ts';
import type { placeholders } from './scenario-file.ts';

export type Names = Readonly<Record<(typeof placeholders)[number], string | undefined>>;

/**
 * Returns the placeholder values. `first`, `second` and `third` are undefined until the topic's owners have been
 * fetched from a member, and while they are about to change.
 */
export function namesOf(topic: string, { topics, members, lab }: HostState): Names {
  const owners = topics.find((one) => one.topic === topic)?.owners ?? futureOwners(topic, members, lab.plan.redundancy);
  const byRank = owners.flatMap((id) => members.find((member) => member.id === id)?.name ?? []);
  const others = members.map(({ name }) => name).filter((name) => !byRank.includes(name));
  const areOwnersKnown = byRank.length > 0 && changingOwners(members) === null;
  const [first, second, third] = areOwnersKnown ? [...byRank, ...others] : [];

  return {
    first,
    second,
    third,
    newest: members.at(-1)?.name,
    previous: members.at(-2)?.name,
    delay: preciseText(lab.plan.delayPerMemberMs),
    takeover: undefined,
  };
}

/** A topic exists only once it has a handler or an alert. Its owners follow from its name, so they are known earlier. */
function futureOwners(topic: string, members: readonly LabMember[], redundancy: number): readonly string[] {
  const { candidates = [] } = members.find(({ process }) => process === 'running') ?? {};
  return ownersOf(topic, candidates.map(memberId), redundancy).map(({ id }) => id);
}

/** Says why the owners of topics are about to change, or returns null. A newcomer owns none until it has caught up. */
export function changingOwners(members: readonly LabMember[]): string | null {
  const running = members.filter(({ process }) => process === 'running');
  for (const { name, views, candidates } of running) {
    // `candidates` has the IDs among which this member chooses owners. Without that list, nobody counts as new.
    if (candidates === undefined) continue;

    const seesAlive = (other: LabMember): boolean =>
      other.name !== name && views.some(({ member, status }) => member === other.name && status === 'alive');
    const newcomer = running.find((other) => seesAlive(other) && !candidates.includes(other.id ?? ''));
    if (newcomer !== undefined) return `${name} says ${newcomer.name} can't own topics yet`;
  }
  return null;
}

/** Timers and reports differ by a few milliseconds. */
const slackMs = 50;

/** The words for `{takeover}`: when a later owner has delivered the step's alert and why, or else when it will. */
export function takeoverText(accounts: readonly AlertAccount[], delayMs: number): string {
  const delay = preciseText(delayMs);
  for (const alert of accounts.flatMap(({ twins }) => twins)) {
    const [delivery] = alert.deliveries;
    const turn = alert.steps.find((step) => isTakeover(step) && step.member === delivery?.member);
    if (delivery === undefined || turn === undefined) continue;

    const start = publishedAt(alert);
    const rank = turn.rank ?? 1;
    const after = `after ${(Math.max(0, delivery.at - start) / 1000).toFixed(1)} s`;
    const tookOverEarly = turn.at - start < rank * delayMs - slackMs;
    if (tookOverEarly) return `${after}, because nobody waits ${delay} for an owner that is declared dead`;
    return `${after}, because it waits ${delay} for ${rank === 1 ? 'the first owner' : 'each owner before it'}`;
  }
  return `after waiting up to ${delay} for each owner before it`;
}

export function fillNames(text: string, names: Names): string {
  return text.replaceAll(/\{([a-z]+)\}/g, (whole, word: string) => names[word as keyof Names] ?? whole);
}
