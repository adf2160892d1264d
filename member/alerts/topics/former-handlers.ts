/** Remembers which handlers an alert node has had before its task was stopped or edited, and under which topics (rule D18). */
import type { HandlerSpec } from '../model/event.ts';
import { scriptTopicIn } from '../model/script-topic.ts';
import type { TopicsState } from './state.ts';

/** The task has stopped. `own` is the node's inline topic. */
export function rememberHandlers(state: TopicsState, own: string, handlers: readonly HandlerSpec[]): void {
  if (handlers.length > 0) state.closedHandlers.set(own, handlers);
}

/** The node's present handlers have taken over from those of `formers`. */
export function succeed(state: TopicsState, own: string, formers: ReadonlyMap<string, readonly HandlerSpec[]>): void {
  for (const [topic, handlers] of formers) state.formerTopics.set(topic, { own, handlers, untilWallMs: state.wallMs });
  state.closedHandlers.delete(own);

  const shared = state.scriptTopics.get(own);
  if (shared !== undefined) state.formerTopics.delete(shared);
}

/** Lets what is known of a node's former handlers follow it to its new number. */
export function renameFormer({ closedHandlers, formerTopics }: TopicsState, names: ReadonlyMap<string, string>): void {
  const moving = [...names].map(([from, to]) => ({ to, handlers: closedHandlers.get(from) }));
  const changed = new Set([...names].flat());
  for (const id of changed) closedHandlers.delete(id);
  for (const { to, handlers } of moving) if (handlers !== undefined) closedHandlers.set(to, handlers);

  for (const [topic, former] of formerTopics) {
    const own = names.get(former.own);
    if (own !== undefined && topic !== former.own) formerTopics.set(topic, { ...former, own });
    else if (changed.has(former.own)) formerTopics.delete(topic);
  }
}

/** The task has been deleted. */
export function forgetHandlers(state: TopicsState, own: string): void {
  const shared = scriptTopicIn(state.closedHandlers.get(own) ?? []);
  if (shared !== undefined) state.deletedScripts.set(shared, state.wallMs);

  state.closedHandlers.delete(own);
  for (const [topic, former] of state.formerTopics) if (former.own === own) state.formerTopics.delete(topic);
}

/** Forgets the former names whose topics have been deleted, and returns them. */
export function takeGoneTopics({ topics, closedInline, formerTopics }: TopicsState): ReadonlySet<string> {
  const gone = new Set([...formerTopics.keys()].filter((topic) => !topics.has(topic) && !closedInline.has(topic)));
  for (const topic of gone) formerTopics.delete(topic);
  return gone;
}
