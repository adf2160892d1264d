/** Reads a server's open alerts topic by topic, which also works for an original. */
import type { CarriedAlert } from '../../../member/api/carried-alerts.ts';
import type { ApiClient, ApiError, ApiResult } from '../../../member/api/client.ts';
import { isMisrouted } from '../../../member/api/odd-entries.ts';
import { listEvents, listTopics } from '../../../member/api/routes/topics.ts';
import { err, ok } from '../../../member/base/errors/result.ts';
import { didNotList } from './read-failure.ts';

interface OpenEvents {
  readonly topics: readonly string[];
  readonly open: readonly CarriedAlert[];
  /** The topics that an original can't show, because their names have a slash. */
  readonly hiddenTopics: readonly string[];
}

/** Lists all topics, or only these, and their alerts that are not OK. It fails unless every topic has been read. */
export async function fetchOpenEvents(api: ApiClient, only?: readonly string[]): Promise<ApiResult<OpenEvents>> {
  const fail = (path: string, error: ApiError) =>
    err({ ...error, message: didNotList(path, api, error), details: null });

  const list = only === undefined ? await api.send(listTopics) : ok({ topics: only.map((id) => ({ id })) });
  if (!list.ok) return fail(listTopics.path, list.error);

  // A topic's level can't be trusted: an original may call it OK after one recovery.
  const topics = list.value.topics.map(({ id }) => id);
  const open: CarriedAlert[] = [];
  const hiddenTopics: string[] = [];

  for (const topic of topics) {
    const request = listEvents(topic);
    const answer = await api.send(request);
    if (!answer.ok && isMisrouted(topic, answer.error)) {
      hiddenTopics.push(topic);
      continue;
    }
    if (!answer.ok && isDeletedTopic(answer.error)) continue;
    if (!answer.ok) return fail(request.path, answer.error);

    for (const { id, state } of answer.value.events) {
      if (state.level !== 'OK') open.push({ topic, id, ...state, level: state.level });
    }
  }

  return ok({ topics, open, hiddenTopics });
}

/** Whether the topic has gone since it was listed. Kapacitor reports that with status 500. */
function isDeletedTopic({ code, message }: ApiError): boolean {
  return code === 'not-found' || message.includes('unknown topic');
}
