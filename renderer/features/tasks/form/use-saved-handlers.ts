/** Reads the handlers of the topics that a task has before and after an edit, and picks the rule's own. */
import { useMemo } from 'react';
import { handlerIdOf } from '../../../../electron/contract/rule-handler.ts';
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import { topicsIn, type Outline } from '../../../../member/health/routes/outline.ts';
import { outlineOfTask } from '../../../../member/tasks/outline-task.ts';
import { plainFailure } from '../../../shared/api/plain-failure.ts';
import { useHandlers } from '../../../shared/api/topics.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { factsOf } from '../../../shared/tasks/task-facts.ts';
import { useStable } from '../../../ui/use-stable.ts';
import type { TaskDraft } from '../page/use-task-draft.ts';
import { isOnlyFor, otherHandlers, topicProblem } from './destination.ts';

export interface SavedHandlers {
  /** What the edited script reads, and where its alerts go. */
  readonly outline: Outline;
  /** The topic that has the rule's handler after a save. Empty if the script has none. */
  readonly topic: string;
  readonly hasOneTopic: boolean;
  /** The rule's own handler on the members. */
  readonly saved: HandlerSpec | undefined;
  /** True if other rules may reach the handler that has this rule's name. It then doesn't count as its own. */
  readonly isLocked: boolean;
  /** The topic's other handlers. Null until they have been read. */
  readonly others: readonly HandlerSpec[] | null;
  /** Null once the handlers of all topics have been read. */
  readonly whyUnread: string | null;
  /** True if the edit takes the task out of a topic. */
  readonly isMoved: boolean;
}

export function useSavedHandlers({ content, saved: task, holders }: TaskDraft): SavedHandlers {
  const answering = useAnswering();
  const member = answering.find((name) => holders.includes(name)) ?? answering[0] ?? null;

  const oldTopics = task === undefined ? [] : factsOf(task).topics;
  const outline = useMemo(() => outlineOfTask(content), [content]);

  // A half-typed script says nothing about its topics, and a template has no handler.
  const keepsTopics = outline.known === 'nothing' || content.isTemplate === true;
  const newTopics = keepsTopics ? oldTopics : topicsIn(outline);
  const topics = useStable([...new Set([...oldTopics, ...newTopics])]);

  // Each topic takes a request, so more topics are read less often.
  const read = useHandlers(member, topics, { everyMs: 5_000 * topics.length });

  const namedAfterRule = [...read.values()]
    .flatMap(({ handlers }) => handlers ?? [])
    .find(({ id }) => id === handlerIdOf(content.id));
  const isLocked = namedAfterRule !== undefined && !isOnlyFor(namedAfterRule, content.id);
  const saved = isLocked ? undefined : namedAfterRule;

  // The rule's handler stays in its topic if the script still has that. `topicHandlers` is null until it has been read.
  const topic = newTopics.find((name) => name === saved?.topic) ?? newTopics[0] ?? '';
  const topicHandlers = topic === '' ? [] : (read.get(topic)?.handlers ?? null);

  const unread = [...read.values()].find(({ handlers }) => handlers === null);
  const unreadWords = unread?.error
    ? `could not be read from ${member}: ${plainFailure(unread.error)}`
    : 'are still being read';

  return {
    outline,
    topic,
    hasOneTopic: newTopics.length === 1 && content.isTemplate !== true && topicProblem(topic) === null,
    saved,
    isLocked,
    others: topicHandlers && otherHandlers(topicHandlers, content.id),
    whyUnread: unread === undefined ? null : `The topic’s handlers ${unreadWords}.`,
    isMoved: oldTopics.some((name) => !newTopics.includes(name)),
  };
}
