/**
 * Correcting a URL or a key in a script makes a new script topic, which takes over the open levels without a page. Its
 * handlers still get those that they were refused under the old name (rule D18).
 */
import { withoutHandlersHash } from '../../base/script-topic.ts';
import { resultsOf, type Open } from '../history/open-changes.ts';
import { seenState } from '../ownership/seen.ts';
import type { SilencesState } from '../silences/state.ts';
import type { StepContext } from '../step/state.ts';
import { sendAgain } from './sending-again.ts';

/** By then, the members have told each other who runs the new script. Before, each would send. */
const waitMs = 3_000;

/** Call this when a task has started to run the script topic. */
export function planInheritedRefusals(state: SilencesState, topic: string): void {
  if (inheritedRefusals(state, topic).length === 0) return;
  state.timers.set(`refusals ${topic}`, state.nowMs + waitMs, { kind: 'script-corrected', topic });
}

export function sendInheritedRefusals(context: StepContext<SilencesState>, topic: string): void {
  const { state } = context;
  const shared = state.topics.get(topic);
  if (shared === undefined || !state.handlers.has(topic)) return;

  for (const open of inheritedRefusals(state, topic)) {
    const { event, level } = open.change;
    if (seenState(state, shared, event)?.level !== level) continue;

    // All members name the event after the same refusal, so it is sent once.
    for (const { handler, obstacle, member, ms } of resultsOf(open))
      if (obstacle) sendAgain(context, { kind: 'send-again', topic, event, handler, after: `${member} ${ms}` });
  }
}

/** The refused pages of the same node under other names, of which this topic has sent nothing since. */
function inheritedRefusals({ history }: SilencesState, topic: string): readonly Open[] {
  const node = withoutHandlersHash(topic);
  return [...history.open.obstructed()].filter(({ change }) => {
    if (change.level === 'OK' || change.topic === topic || withoutHandlersHash(change.topic) !== node) return false;
    return (history.open.get({ topic, event: change.event })?.change.ms ?? 0) < change.ms;
  });
}
