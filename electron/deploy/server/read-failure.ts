/** Puts a failed request to a server into words. */
import type { ApiClient, ApiError } from '../../../member/api/client.ts';

/** The cause of a failure on one line, without markup. A proxy may have answered with a whole page. */
export function failureCause({ message, status, details }: ApiError): string {
  if (details !== null) return `${message} (${details})`;
  if (status !== null && message.startsWith('<')) return `HTTP status ${status}`;

  return message.replaceAll(/\s+/g, ' ');
}

/** Says that a question has stayed open. `question` continues "could not check", as in `which alerts are open`. */
export function couldNotCheck(question: string, api: ApiClient, error: ApiError): string {
  return `could not check ${question} on ${api.shown}: ${failureCause(error)}`;
}

/** Says that a server has not given the list at this path. */
export function didNotList(path: string, api: ApiClient, error: ApiError): string {
  return error.code === 'unreachable' ? error.message : `${api.shown} did not list ${path}: ${failureCause(error)}`;
}
