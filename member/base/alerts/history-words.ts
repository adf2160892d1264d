/** The words of the alert history, which the member, its API and the command share (rule D42). */

/** What became of a change of level, worst first. `unknown` and `no-handler` apply only to a change as a whole. */
export const historyOutcomes = [
  'refused',
  'given-up',
  'waiting',
  'unknown',
  'held',
  'accepted',
  'not-matched',
  'no-handler',
] as const;

export type HistoryOutcome = (typeof historyOutcomes)[number];

/** What has kept a refused level from its receiver. See `Obstacle`. */
export const obstacles = ['address', 'login', 'request'] as const;

export const historyActs = [
  'silenced',
  'silence-ended',
  'acknowledged',
  'acknowledgement-ended',
  'cleared',
  'sent-again',
] as const;

/** That one of these has accepted an event doesn't mean that anybody was told. */
export const forwardingKinds: ReadonlySet<string> = new Set(['publish', 'group', 'aggregate']);

/** These protocols have no answer. `accepted` then only means that sending has given no error. */
export const unconfirmedKinds: ReadonlySet<string> = new Set(['tcp', 'snmptrap']);

export const historyPageSize = 100;

/** An alert flaps if this many of its incidents begin within an hour. */
export const flappingIncidents = 4;

/** Like `ada`, or `ada (Ada L.)` if the login has also given another name. */
export function personText({ login, author }: { readonly login: string; readonly author: string }): string {
  return login === '' || author === '' || login === author ? login || author : `${login} (${author})`;
}
