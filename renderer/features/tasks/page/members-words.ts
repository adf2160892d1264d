/** The sentences of the dialog in which the user chooses the members for a save. This module has no side effects. */
import type { MemberOutcome } from '../../../../electron/contract/rule-change.ts';
import type { LabMember } from '../../../../electron/contract/state.ts';
import { capital, inWords, listed } from '../../../state/selectors/words.ts';

/** Each member's latest answer to a save. */
export type MemberOutcomes = ReadonlyMap<string, MemberOutcome>;

/** Says why the members must be chosen. `sharers` are those that share their tasks. */
export function sharingWords(sharers: readonly string[], memberCount: number): string {
  if (sharers.length < 2) return 'Each member has its own tasks.';
  if (sharers.length === memberCount) return 'Tasks from [load], and those for certain members, are not shared.';
  return `Only ${listed(sharers)} share their tasks. A save on one of them changes the others too.`;
}

/** Sums up the attempts so far. */
export function outcomeWords(outcomes: MemberOutcomes): string {
  if (outcomes.size === 0) return 'Choose where to save this task.';

  const membersWith = (wanted: MemberOutcome['result']): string[] =>
    [...outcomes.values()].filter(({ result }) => result === wanted).map(({ member }) => member);
  const accepting = membersWith('done');
  const refusing = membersWith('refused');
  const unknown = membersWith('unknown');

  if (refusing.length === outcomes.size)
    return outcomes.size === 1
      ? 'This member did not accept the script.'
      : 'None of the selected members accepted the script.';

  const sentences: string[] = [];
  if (accepting.length > 0)
    sentences.push(`${capital(inWords(accepting.length))} of ${inWords(outcomes.size)} members accepted the script.`);
  if (unknown.length > 0) sentences.push(`It is unknown whether ${listed(unknown)} saved it.`);
  else sentences.push(refusing.length === 1 ? 'The other one was not changed.' : 'The others were not changed.');

  return sentences.join(' ');
}

/** What to do about a member that has failed because it is not running. */
export function processAdvice({ name, process }: Pick<LabMember, 'name' | 'process'>): string {
  const verb = process === 'crashed' || process === 'failed' ? 'has' : 'is';
  const state = `${name} ${verb} ${process}.`;

  if (process === 'starting') return `${state} Try again once it is running.`;
  return `${state} ${process === 'frozen' ? 'Thaw' : 'Start'} it, then try again.`;
}
