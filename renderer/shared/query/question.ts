/** What a view can ask: one call to the host, or a reading that takes several. */
import { replaceEqualDeep } from '@tanstack/react-query';
import type { Answer, LabBridge } from '../../../electron/contract/bridge.ts';
import type { RequestInput, RequestName, RequestOutput } from '../../../electron/contract/requests.ts';
import { ok } from '../../../member/base/errors/result.ts';
import type { Live } from './live.ts';

/** Who is asked: the bridge of a lab or a connection, or the app's own link. Targets never share answers. */
export type Target = Pick<LabBridge, 'request'>;

export interface Attempt<T> {
  readonly target: Target;
  readonly before: Live<T>;
  /** True if only the clock has asked for it, so that nobody waits. */
  readonly isRoutine: boolean;
  /** Aborted once the answer is no longer needed. */
  readonly signal: AbortSignal;
  /** Shared by the attempts, for as long as a view shows the question. */
  readonly memo: Map<string, unknown>;
  readonly onProgress: (text: string) => void;
}

export interface Asking<T> {
  /** The pause between an answer and the next attempt. Without it, or while the page is hidden, none is made. */
  readonly everyMs?: number | ((value: T | null) => number);
  /** The first attempt waits this long, so a question that changes sooner, as while somebody types, is not sent. */
  readonly settleMs?: number;
  /** Whether it is asked again once the app has changed something. By default it is. */
  readonly afterChange?: 'always' | 'if-failed' | 'never';
  /**
   * What remains once no view shows it. By default nothing does, because questions and answers may hold logins.
   * A `fallback` is shown later only in place of a target that can't be reached.
   */
  readonly keeps?: 'nothing' | 'fallback' | 'answer';
  /** Nobody waits for it, so even its first attempt is routine, and a change doesn't hurry it. */
  readonly isBackground?: boolean;
  /** The view only looks at the answers that other views get. */
  readonly isPassive?: boolean;
}

export interface Question<T> extends Asking<T> {
  /** A name, and all that the answer depends on, as plain JSON. Views with the same key share their attempts. */
  readonly key: readonly [name: string, ...unknown[]];
  readonly read: (attempt: Attempt<T>) => Promise<Answer<T>>;
}

/** A single call. A new `occasion` makes it a new question. */
export function hostCall<Name extends RequestName>(
  name: Name,
  input: RequestInput<Name>,
  { occasion, ...asking }: Asking<RequestOutput<Name>> & { readonly occasion?: number } = {},
): Question<RequestOutput<Name>> {
  return {
    ...asking,
    key: [name, input, occasion],
    async read({ target, before }) {
      const answer = await target.request(name, input);
      return answer.ok ? ok(replaceEqualDeep(before.value, answer.value)) : answer;
    },
  };
}

/** Resolves early if the attempt is given up. */
export function pause(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      signal.removeEventListener('abort', end);
      resolve();
    };
    const timer = setTimeout(end, ms);
    signal.addEventListener('abort', end);
  });
}
