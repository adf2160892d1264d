/**
 * Computes the values of a scenario's placeholders, such as `{first}`. `{first}`, `{second}` and so on name members:
 * first the owners of the scenario's topic, in rank order, then the other members. `{newest}` is the member that joined
 * last. This module has no side effects.
 */
import { preciseText } from '../../../member/base/duration.ts';
import type { HostState } from '../../contract/state.ts';
import type { placeholders } from './scenario-file.ts';

export type Names = Readonly<Record<(typeof placeholders)[number], string | undefined>>;

/**
 * Returns the placeholder values. `first`, `second` and `third` are undefined until the topic's owners have been
 * fetched from a member.
 */
export function namesOf(topic: string, { topics, members, lab }: HostState): Names {
  const owners = topics.find((one) => one.topic === topic)?.owners ?? [];
  const byRank = owners.flatMap((id) => members.find((member) => member.id === id)?.name ?? []);
  const others = members.map(({ name }) => name).filter((name) => !byRank.includes(name));
  const [first, second, third] = byRank.length === 0 ? [] : [...byRank, ...others];
  return { first, second, third, newest: members.at(-1)?.name, delay: preciseText(lab.plan.delayPerMemberMs) };
}

export function fillNames(text: string, names: Names): string {
  return text.replaceAll(/\{([a-z]+)\}/g, (whole, word: string) => names[word as keyof Names] ?? whole);
}
