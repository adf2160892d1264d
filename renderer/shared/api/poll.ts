/** Reads from one member again and again. Reading pauses while the page is hidden. */
import { checkedAnswer, type Get } from '../../../electron/contract/api-answers.ts';
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import type { Reading } from '../../../electron/contract/firing.ts';
import type { HostError } from '../../../electron/contract/requests.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { wallNow } from '../../ui/clock.ts';
import { onChange } from './read-again.ts';

export interface Live<T> {
  /** The latest value. Null until the first response. The same object is reused until the response changes. */
  readonly value: T | null;
  /** When that value was read, in wall-clock milliseconds. */
  readonly readAt: number | null;
  /** Why the last attempt failed. Null if there was no error. */
  readonly error: HostError | null;
  /** How far the first reading has got, if it takes several requests. */
  readonly progress?: string;
}

export const nothingYet: Live<never> = { value: null, readAt: null, error: null };

export function isUnread({ value, error }: Live<unknown> = nothingYet): boolean {
  return value === null && error === null;
}

/** Something that is read from a member, with one request or with several. */
export interface Source<T> {
  /** Returns `before` itself if nothing has changed. `part` says what to read, if the source has several. */
  readonly read: (reading: Reading, before: T | null, part: string) => Promise<Result<T, HostError>>;
  /** The pause between two readings. For a remote cluster, the host adds to it what the member's budget needs. */
  readonly everyMs: (value: T | null) => number;
}

/** What the components that show a source need of it. */
export interface Needs {
  /** Replaces the source's own pause. */
  readonly everyMs?: number | undefined;
  /** Polls that share this take turns, so that many of them don't crowd out the others. */
  readonly line?: { last: Promise<unknown> } | undefined;
  /** Nobody waits for it, so even its first reading waits for its turn, and a change doesn't hurry it. */
  readonly isBackground?: boolean;
}

interface Poll<T> {
  readonly bridge: LabBridge;
  readonly member: string;
  readonly part: string;
  readonly source: Source<T>;
  readonly first: Live<T>;
  readonly show: (live: Live<T>) => void;
  readonly needs: () => Needs;
}

export interface Polling {
  /** Reads at once, unless such a reading is under way. */
  readonly hurry: () => void;
  /** Also ends a reading that is under way. */
  readonly stop: () => void;
}

const cancelled = err<HostError>({ code: 'wrong-state', message: 'The answer is no longer needed.', details: null });

export function poll<T>({ bridge, member, part, source, first, show, needs }: Poll<T>): Polling {
  const bodies = new Map<string, { readonly body: string; readonly value: unknown }>();
  let live = first;
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** The reading whose result counts. A routine one may wait long for its turn, so a change replaces it. */
  let current: { readonly isRoutine: boolean; isOutdated: boolean } | null = null;
  const pauseMs = (): number => needs().everyMs ?? source.everyMs(live.value);
  const read = async (isRoutine: boolean): Promise<void> => {
    clearTimeout(timer);
    // Its response may predate the latest change, so read again once it has finished.
    if (current?.isRoutine === false) return void (current.isOutdated = true);
    if (document.hidden) return void (timer = setTimeout(() => void read(isRoutine), pauseMs()));
    const own = { isRoutine, isOutdated: false };
    current = own;
    const getter =
      (isQueued: boolean): Get =>
      async (request) => {
        const { path } = request;
        if (current !== own) return cancelled;
        const answer = await bridge.request('api.read', { member, path, ...(isQueued ? { isRoutine: true } : {}) });
        if (!answer.ok) return answer;
        const known = bodies.get(path);
        // The cast is safe, because a source always reads a path with the same schema.
        if (known?.body === answer.value.body) return ok(known.value as never);
        const checked = checkedAnswer(answer.value, request);
        if (checked.ok) bodies.set(path, { body: answer.value.body, value: checked.value });
        return checked;
      };
    const onProgress = (progress: string): void => {
      if (current === own && live.value === null) show({ ...live, progress });
    };
    const run = () =>
      source.read({ get: getter(isRoutine), getAtOnce: getter(false), now: wallNow(), onProgress }, live.value, part);
    const { line } = needs();
    const result = await (isRoutine && line !== undefined ? queued(line, run) : run());
    if (current !== own) return;
    current = null;
    live = result.ok ? { value: result.value, readAt: wallNow(), error: null } : { ...live, error: result.error };
    show(live);
    timer = setTimeout(() => void read(!own.isOutdated), own.isOutdated ? 0 : pauseMs());
  };
  const stop = onChange(() => void (needs().isBackground !== true && read(false)));
  void read(needs().isBackground === true);
  return {
    hurry: () => void (current?.isRoutine !== false && read(false)),
    stop() {
      current = null;
      clearTimeout(timer);
      stop();
    },
  };
}

function queued<T>(line: { last: Promise<unknown> }, run: () => Promise<T>): Promise<T> {
  const result = line.last.then(run);
  line.last = result;
  return result;
}
