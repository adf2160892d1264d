import type { LabMember } from '../../../electron/contract/state.ts';

type Member = Pick<LabMember, 'name' | 'process' | 'processSince' | 'seenAt'>;

/**
 * The members whose readings are the newest that there are: those that respond, or else those that were lost last. One
 * that was lost while another still answered has an older state, which must not come back.
 */
export function lastHeard(members: readonly Member[]): readonly string[] {
  const running = members.filter(({ process }) => process === 'running');
  const lastAnswerAt = Math.max(0, ...members.map(({ seenAt }) => seenAt ?? 0));
  const lostLast = members.filter(({ processSince, seenAt }) => Math.max(processSince, seenAt ?? 0) >= lastAnswerAt);

  return (running.length > 0 ? running : lostLast).map(({ name }) => name);
}
