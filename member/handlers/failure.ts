/** Tells from a receiver's response whether sending the event again can help (rule D18). */
import type { AttemptFailure, FailureKind } from '../alerts/model/handler-port.ts';
import type { Answer } from './ports.ts';

/** These may come from one member's token, address or proxy, while another member gets through. */
const senderStatuses: ReadonlySet<number> = new Set([401, 403, 404, 407]);

/** Call this for a response that the handler has judged to be an error. */
export function failureOf(answer: Answer, message: string): AttemptFailure {
  if (answer !== null && 'status' in answer) {
    const kind = kindOfStatus(answer.status);
    const { retryAfterMs } = answer;
    const isRetried = kind === 'throttled' || kind === 'unavailable';
    return isRetried && retryAfterMs !== undefined ? { kind, message, retryAfterMs } : { kind, message };
  }
  if (answer !== null && 'refusal' in answer)
    return { kind: answer.isTemporary === true ? 'unavailable' : 'sender-refused', message };
  return { kind: 'refused', message };
}

export function isTooLarge(answer: Answer): boolean {
  if (answer === null) return false;
  return 'status' in answer ? answer.status === 413 : 'refusal' in answer && answer.isTooLarge === true;
}

export function kindOfStatus(status: number): FailureKind {
  if (status === 429) return 'throttled';
  if (status === 408 || status >= 500) return 'unavailable';
  return senderStatuses.has(status) ? 'sender-refused' : 'refused';
}
