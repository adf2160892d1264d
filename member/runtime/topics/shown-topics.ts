/**
 * Translates between the topics that people name and those of the alerts core. They differ for a *script topic*, which
 * holds the handlers in a task's script (rule D13). Its full name has a hash of those handlers, so one shown name can
 * stand for several topics.
 */
import { allQueues } from '../../alerts/delivery/handler-set.ts';
import type { HandlerSpec } from '../../alerts/model/event.ts';
import { levelRank } from '../../alerts/model/level.ts';
import type { Level } from '../../alerts/model/publication.ts';
import type { AlertsState } from '../../alerts/state.ts';
import { isAbandoned } from '../../alerts/step/owners.ts';
import { isOnlyMemory } from '../../alerts/topics/inline-topics.ts';
import type { Steps } from '../../base/cores/steps.ts';
import { shownTopic, taskOfTopic } from '../../base/rules/script-topic.ts';

/** The topics that a name stands for. A script topic's whole name stands for none, or it would confirm a guess. */
export function topicsBehind(state: AlertsState, name: string): readonly string[] {
  if (!name.startsWith('script:')) return [name];
  return [...state.topics.keys()].filter((id) => shownTopic(id) === name && !isAbandoned(state, id));
}

/** The same for an action on an alert. A node's own topic also stands for the script topic that has its shared handlers. */
export function topicsToActIn(state: AlertsState, name: string): readonly string[] {
  const shared = state.scriptTopics.get(name);
  if (shared === undefined) return topicsBehind(state, name);
  return isOnlyMemory(state, name) ? [shared] : [name, shared];
}

/**
 * False if the topic's alerts are listed under another topic, or if it is abandoned. That is a script topic whose task
 * no member runs. It is hidden until it is deleted, usually within two minutes.
 */
export function isListed(state: AlertsState, topic: string): boolean {
  return !isOnlyMemory(state, topic) && !isAbandoned(state, topic);
}

/** Of the entries with one key, keeps the first with the highest level. */
export function* worstOfEach<One extends { readonly level: Level }>(
  all: readonly One[],
  keyOf: (one: One) => string,
): Steps<One[]> {
  const worst = new Map<string, One>();
  for (const one of all) {
    const key = keyOf(one);
    const known = worst.get(key);
    if (known === undefined || levelRank(one.level) > levelRank(known.level)) worst.set(key, one);
    yield;
  }
  return [...worst.values()];
}

/** The handlers in scripts that this member shares, each under the topic that people see. */
export function scriptHandlers({ scriptTopics, handlers }: AlertsState): readonly HandlerSpec[] {
  return [...scriptTopics.values()].flatMap((topic) =>
    (handlers.get(topic) ?? []).map(({ spec }) => ({ ...spec, topic: shownTopic(topic) })),
  );
}

/** The handlers in the scripts that this member runs, shared or not. */
export function runningScriptHandlers(state: AlertsState): readonly HandlerSpec[] {
  const queues = allQueues(state, ({ spec, isDeleted }) => !isDeleted && taskOfTopic(spec.topic) !== undefined);
  return queues.map(({ spec }) => spec);
}
