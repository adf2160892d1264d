/** Turns a reading of one member's HTTP API into a question. */
import { checkedAnswer, type Get } from '../../../electron/contract/api-answers.ts';
import type { Reading } from '../../../electron/contract/firing.ts';
import type { HostError } from '../../../electron/contract/requests.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { wallNow } from '../../ui/clock.ts';
import type { Attempt, Question } from '../query/question.ts';

/** Something that is read from a member, with one request or with several. */
export interface Source<T> {
  /** No other source may have it. */
  readonly name: string;
  /** Returns `before` itself if nothing has changed. */
  readonly read: (reading: Reading, before: T | null) => Promise<Result<T, HostError>>;
  /** The pause between two readings. For a remote cluster, the host adds to it what the member's budget needs. */
  readonly everyMs: (value: T | null) => number;
}

/** Its last value outlives the views, so a screen that opens again reads only what has changed. */
export function sourceQuestion<T>({ name, read, everyMs }: Source<T>, member: string): Question<T> {
  return {
    key: [name, member],
    read: (attempt) => read(readingOf(member, attempt), attempt.before.value),
    everyMs,
    keeps: 'answer',
  };
}

const cancelled = err<HostError>({ code: 'wrong-state', message: 'The answer is no longer needed.', details: null });

export function readingOf<T>(member: string, { target, isRoutine, signal, memo, onProgress }: Attempt<T>): Reading {
  const getter =
    (isQueued: boolean): Get =>
    async (request) => {
      const { path } = request;
      if (signal.aborted) return cancelled;

      const answer = await target.request('api.read', { member, path, ...(isQueued ? { isRoutine: true } : {}) });
      if (!answer.ok) return answer;

      // The cast is safe, because a question always reads a path with the same schema.
      const known = memo.get(path) as { readonly body: string; readonly value: never } | undefined;
      if (known?.body === answer.value.body) return ok(known.value);

      const checked = checkedAnswer(answer.value, request);
      if (checked.ok) memo.set(path, { body: answer.value.body, value: checked.value });
      return checked;
    };

  return { get: getter(isRoutine), getAtOnce: getter(false), now: wallNow(), onProgress };
}
