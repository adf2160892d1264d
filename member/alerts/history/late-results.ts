/** An event that is under way when its script is edited ends under the topic's former name. Its note follows the edit. */
import type { Change } from '../model/notes.ts';
import { forHandlers } from './receiver-results.ts';
import type { HistoryState } from './state.ts';

/** What a note means for each topic that it concerns. Usually that is only the note itself. */
export function withSuccessors(state: HistoryState, note: Change): readonly Change[] {
  const former = state.formerTopics.get(note.topic);
  // This member sends later changes under the new name. What others still do with the former script is their own.
  if (former === undefined || note.ms > former.untilWallMs) return [note];

  const { own, handlers } = former;
  const shared = state.scriptTopics.get(own);
  const isOwnOpen = note.topic === own && state.topics.has(own);
  const kept = isOwnOpen ? forHandlers(note, handlers, specsOf(state, own)) : note;
  if (shared === undefined || shared === note.topic) return [kept];

  const inherited = inScriptTopic(state, shared, forHandlers(note, handlers, specsOf(state, shared)));
  return inherited.results.length === 0 ? [kept] : [kept, inherited];
}

export function inScriptTopic({ view }: HistoryState, topic: string, change: Change): Change {
  return { ...change, topic, member: view.isInitialized ? '' : change.member };
}

export function specsOf({ handlers }: HistoryState, topic: string) {
  return handlers.get(topic)?.map(({ spec }) => spec) ?? [];
}
