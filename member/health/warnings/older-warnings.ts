/** The alerts of `problems.tick` that a release before 0.6.0 has stored have no code. This finds it from their message. */
import type { WarningCode } from './warnings.ts';

/**
 * The words by which each code is recognized. The first match counts.
 */
const sentences: readonly (readonly [WarningCode, RegExp])[] = [
  ['handler-behind', /^handler .* events? waiting|^\d+ more handlers/],
  ['handler-gave-up', /has given up on/],
  ['task-file-broken', /\[load\] failed to load tasks/],
  ['file-broken', /\[load\] failed to load file/],
  ['load-failed', /\[load\] /],
  ['task-stopped', /^\d+ tasks? \w+ stopped with an error/],
  ['task-failing', /^\d+ tasks? \w+ failing on every point/],
  ['task-warming-up', /^\d+ tasks? \w+ warming up/],
  ['task-on-too-few', /^\d+ tasks? runs? on fewer members/],
  ['tasks-differ', /^\d+ tasks? differs? between members/],
  ['permissions-differ', /permissions that differ/],
  ['user-on-some', /on some members only/],
  ['passwords-differ', /a password that was not set/],
  ['logins-differ', /members differ in who/],
  ['settings-differ', /members differ in/],
  ['services-differ', /^owners differ in/],
  ['handler-unusable', /can't send, because/],
  ['no-owner', /because no owner of/],
  ['influxdb-unreachable', /can't be reached, so tasks/],
  ['data-gap', /gets no data for/],
  ['points-from-future', /points are dated in the future/],
  ['points-unread', /no task reads/],
  ['clocks-differ', /the clock of this member/],
  ['rpc-unreachable', /the RPC service at/],
  ['address-misleads', /the address \S+ belongs to/],
  ['peer-too-old', /is too old/],
  ['certificate-expires', /certificate expires soon/],
  ['join-secret-empty', /join-secret is/],
];

/** The code of the warning that such a release has worded like this. Undefined if the words are unknown. */
export function codeOfSentence(text: string): WarningCode | undefined {
  return sentences.find(([, words]) => words.test(text))?.[0];
}
