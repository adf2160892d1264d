/**
 * Gives a script topic the records of what its handlers have done under another name: before a URL or a key in the script
 * was corrected, or before they were shared. A refused level is then still reported, and is sent again (rules D13 and D18).
 */
import { withoutHandlersHash } from '../../base/script-topic.ts';
import type { SilencesState } from '../silences/state.ts';
import type { StepContext } from '../step/state.ts';

/** `own` is the node's inline topic. Call this once its handlers have started. */
export function inheritResults({ state, out }: StepContext<SilencesState>, own: string, topic: string): void {
  const node = withoutHandlersHash(topic);
  const alike = [...state.topics.keys()].filter((id) => withoutHandlersHash(id) === node);
  const formerNames = new Set([own, ...alike, state.formerScriptTopics.get(own) ?? own]);
  formerNames.delete(topic);

  const handlers = new Set(state.handlers.get(topic)?.map(({ spec }) => spec.id));
  const place = { topic, member: state.view.isInitialized ? '' : undefined };
  for (const event of state.topics.get(own)?.events.keys() ?? [])
    for (const former of formerNames) state.history.open.move(out, { topic: former, event }, place, handlers);
}
