/**
 * The members' HTTP API, as used by the screens. The screens poll it, so changes made in a terminal appear
 * automatically. Responses are validated, because a member may be running a different implementation.
 */
import { useMemo } from 'react';
import type { z } from 'zod';
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import type { ApiAnswer, HostError, RequestInput } from '../../../electron/contract/requests.ts';
import type { HostState } from '../../../electron/contract/state.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { isObject } from '../../../member/base/shape.ts';
import { useLab } from '../app/lab-context.tsx';
import { session } from '../app/session.ts';
import { confirmation } from './confirm-change.ts';
import { readAgain } from './read-again.ts';

export type ApiChange = Omit<RequestInput<'api.change'>, 'member' | 'body'> & { readonly json?: unknown };

export interface MemberApi {
  read<T>(member: string, path: string, schema: z.ZodType<T>): Promise<Result<T, HostError>>;
  /**
   * Sends the changes in order, stopping at the first failure. For a production cluster, the user confirms all of them
   * before the first is sent. Returns the JSON from the last response, or null if that response has no body.
   */
  change(member: string, ...changes: readonly ApiChange[]): Promise<Result<unknown, HostError>>;
}

const notConfirmed: HostError = { code: 'refused', message: 'You did not confirm the change.', details: null };

/** True if nothing was sent because the user cancelled the confirmation. */
export function isCancelled(answer: Result<unknown, HostError>): boolean {
  return !answer.ok && answer.error === notConfirmed;
}

export function useMemberApi(): MemberApi {
  const { bridge, feed } = useLab();
  return useMemo(() => memberApi(bridge, () => feed.store.getState().host), [bridge, feed]);
}

export function memberApi(bridge: Pick<LabBridge, 'request'>, hostOf: () => HostState | null = () => null): MemberApi {
  return {
    async read(member, path, schema) {
      const answer = await bridge.request('api.read', { member, path });
      return answer.ok ? checkedAnswer(answer.value, path, schema) : err(answer.error);
    },
    async change(member, ...changes) {
      const asked = changes.map(({ command }) => ({ member, command }));
      const confirmed = await confirmation(hostOf(), asked, !session.getState().prefersUndo && isDestructive(changes));
      if (confirmed === null) return err(notConfirmed);
      let last: Result<unknown, HostError> = ok(null);
      for (const { json, ...change } of changes) {
        const body = json === undefined ? null : JSON.stringify(json);
        const answer = await bridge.request('api.change', { member, body, ...change, ...confirmed });
        last = answer.ok ? jsonOf(answer.value) : err(answer.error);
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
  if (last === undefined || last.path.startsWith('/recordings/')) return false;
  return (
    last.method === 'DELETE' || (last.method === 'PATCH' && isObject(last.json) && last.json['status'] === 'disabled')
  );
}

export function checkedAnswer<T>(answer: ApiAnswer, path: string, schema: z.ZodType<T>): Result<T, HostError> {
  const json = jsonOf(answer);
  if (!json.ok) return json;
  const parsed = schema.safeParse(json.value);
  if (parsed.success) return ok(parsed.data);
  const [issue] = parsed.error.issues;
  const details = issue === undefined ? null : `${issue.path.map(String).join('.')}: ${issue.message}`;
  return err({ code: 'unknown', message: `GET ${path} returned an unexpected response`, details });
}

/** If the member rejected the request, the error contains the member's own message. */
function jsonOf({ status, body }: ApiAnswer): Result<unknown, HostError> {
  const json = parsed(body);
  if (status >= 200 && status < 300) return ok(json);
  const stated = typeof json === 'object' && json !== null && 'error' in json ? json.error : null;
  const message = typeof stated === 'string' ? stated : body.trim() || `HTTP status ${status}`;
  return err({ code: status === 404 ? 'not-found' : 'refused', message, details: null });
}

function parsed(text: string): unknown {
  try {
    return text === '' ? null : JSON.parse(text);
  } catch {
    return null;
  }
}
