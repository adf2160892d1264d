/**
 * The members' HTTP API, as used by the screens. The screens poll it, so changes made in a terminal appear
 * automatically. Responses are validated, because a member may be running a different implementation.
 */
import { useMemo } from 'react';
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import { checkedAnswer } from '../../../electron/contract/api-answers.ts';
import { needsConfirmation } from '../../../electron/contract/connections.ts';
import type { HostError } from '../../../electron/contract/requests.ts';
import { notRecorded } from '../../../electron/contract/rule-change.ts';
import type { HostState } from '../../../electron/contract/state.ts';
import type { ChangeRequest, ReadRequest } from '../../../member/api/routes/route.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { isObject } from '../../../member/base/values/shape.ts';
import { showNote } from '../../ui/toasts.tsx';
import { useLab } from '../app/lab-context.tsx';
import { session } from '../app/session.ts';
import { confirmation, type AskedChange } from './confirm-change.ts';
import { readAgain } from './read-again.ts';

/** A request, with the command line that does the same. */
export type ApiChange<T = unknown> = ChangeRequest<T> & Omit<AskedChange, 'member'>;

export interface MemberApi {
  read<T>(member: string, request: ReadRequest<T>): Promise<Result<T, HostError>>;
  /**
   * Sends the changes in order, stopping at the first failure. For a production cluster, the user confirms all of them
   * before the first is sent. Returns the last response, or null if there are no changes.
   */
  change<T>(member: string, ...changes: readonly ApiChange<T>[]): Promise<Result<T | null, HostError>>;
}

export const notConfirmed: HostError = { code: 'refused', message: 'You did not confirm the change.', details: null };

/** True if nothing was sent because the user cancelled the confirmation. */
export function isCancelled(answer: Result<unknown, HostError>): boolean {
  return !answer.ok && answer.error === notConfirmed;
}

export function useMemberApi(): MemberApi {
  const { bridge, feed } = useLab();
  return useMemo(() => memberApi(bridge, () => feed.store.getState().host), [bridge, feed]);
}

/** `confirm` asks the user. An action of several steps that has asked beforehand passes its answer instead. */
export function memberApi(
  bridge: Pick<LabBridge, 'request'>,
  hostOf: () => HostState | null = () => null,
  confirm = confirmation,
): MemberApi {
  return {
    async read(member, request) {
      const answer = await bridge.request('api.read', { member, path: request.path });
      return answer.ok ? checkedAnswer(answer.value, request) : err(answer.error);
    },
    async change<T>(member: string, ...changes: readonly ApiChange<T>[]) {
      const asked = changes.filter(needsConfirmation).map(({ command, saves }) => ({ member, command, saves }));
      const confirmed = await confirm(hostOf(), asked, !session.getState().prefersUndo && isDestructive(changes));
      if (confirmed === null) return err(notConfirmed);
      let last: Result<T | null, HostError> = ok(null);
      for (const change of changes) {
        const { method, path, json, command } = change;
        const body = json === undefined ? null : JSON.stringify(json);
        const answer = await bridge.request('api.change', { member, method, path, body, command, ...confirmed });
        if (answer.ok && answer.value.unrecorded !== undefined)
          showNote({ title: notRecorded, original: answer.value.unrecorded, tone: 'bad' });
        last = answer.ok ? checkedAnswer(answer.value, change) : err(answer.error);
        if (!last.ok) break;
      }
      readAgain();
      return last;
    },
  };
}

/**
 * Whether the last change deletes or disables a definition. Only the last one counts, because reloading a task disables
 * it and then enables it again.
 */
function isDestructive(changes: readonly ApiChange[]): boolean {
  const last = changes.at(-1);
  if (last === undefined || /^\/(recordings|alerts\/silences|alerts\/topics\/[^/]+\/events)\//.test(last.path))
    return false;
  return (
    last.method === 'DELETE' || (last.method === 'PATCH' && isObject(last.json) && last.json['status'] === 'disabled')
  );
}
