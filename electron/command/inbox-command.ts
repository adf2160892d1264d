/** Converts the arguments of `kapacitor-lab inbox` to a host call. Has no side effects. */
import { err, ok, type Result } from '../../member/base/result.ts';
import type { FaultCall } from './fault-command.ts';

const calls: ReadonlyMap<string, FaultCall> = new Map<string, FaultCall>([
  ['on', { name: 'inbox.catch', input: { isOn: true } }],
  ['off', { name: 'inbox.catch', input: { isOn: false } }],
  ['empty', { name: 'inbox.empty', input: { isEmpty: true } }],
  ['restore', { name: 'inbox.empty', input: { isEmpty: false } }],
]);

export function inboxCall(words: readonly string[]): Result<FaultCall, string> {
  const call = calls.get(words[0] ?? '');
  return call === undefined || words.length !== 1
    ? err(`inbox needs one of ${[...calls.keys()].join(', ')}; see kapacitor-lab help inbox`)
    : ok(call);
}
