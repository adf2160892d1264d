/** The redundancy and the delay that are in effect in a lab, and why they differ from what the user has chosen. */
import { memberOf } from '../../../electron/contract/member-names.ts';
import type { HostState } from '../../../electron/contract/state.ts';
import { counted, goDuration, listed } from './words.ts';

/** The lab knows what it has started the members with, but only the topics' owners show what they have agreed on. */
export function redundancyInEffect({ lab, topics }: HostState): number {
  if (lab.plan.redundancy === 0) return 0;
  return topics.reduce((most, { owners }) => Math.max(most, owners.length), lab.plan.redundancy);
}

/** Empty if the chosen values are in effect. */
export function settingsNote(host: HostState): string {
  const { plan } = host.lab;
  if (redundancyInEffect(host) !== plan.redundancy)
    return `A redundancy of ${plan.redundancy} applies once all members have heard of it.`;
  return (plan.overruled ?? [])
    .map(({ setting, chosen, by }) => {
      const [name, textOf] = setting === 'redundancy' ? ['redundancy', String] : ['delay', goDuration];
      const who = by.length > 3 ? counted(by.length, 'member') : listed(by);
      const [is, has] = by.length === 1 ? ['is', 'has'] : ['are', 'have'];
      const isDown = by.every((member) => memberOf(host.members, member)?.process !== 'running');
      const holds = isDown ? `${is} down and still ${has}` : has;
      return `You chose a ${name} of ${textOf(chosen)}, but ${who} ${holds} ${textOf(plan[setting])}. The largest value among the members applies.`;
    })
    .join(' ');
}
