/**
 * A rule that leaves a topic while it fires leaves an open alert there. If it returns, its group starts on that level, and
 * would keep quiet. But a receiver behind both topics may have had an OK since. So the node repeats the level once its
 * data shows it (rule D32). The owners send the repeat of only one member.
 */
import { levelRank } from '../../../../alerts/model/level.ts';
import type { SeenState } from '../../../../alerts/ownership/seen.ts';
import { ancestorsOf } from '../../../graph/walk.ts';
import type { AlertScope } from '../definition/alert-scope.ts';
import type { AlertState } from '../state/alert-state.ts';

/** Call this once the group has its first level. */
export function noteReturn({ context, node, traits }: AlertScope, { identity, published }: AlertState): void {
  const { alerts, live, taskId } = context.environment;
  if (live === undefined || node.topic === '' || published.sent === 0 || !traits.isStateChangesOnly) return;

  const left = alerts.eventState(node.topic, identity.id);
  if (left?.origin?.task !== taskId || levelRank(left.level) !== published.sent) return;

  // Whoever clears an alert in the old topic sends the open one again.
  const isOfRule = ({ origin }: SeenState): boolean =>
    origin?.task === taskId && origin.via === null && !origin.isCleared;
  const isNews = ({ level, placeNs, timeNs, durationNs }: SeenState): boolean =>
    placeNs > (left.placeNs ?? left.timeNs) && (level !== left.level || timeNs - durationNs > left.timeNs);
  const isInScript = (topic: string): boolean =>
    [...ancestorsOf(node.graph.sources, ({ children }) => children)].some(
      (other) => 'topic' in other && other.topic === topic,
    );

  const elsewhere = [...live.topics.statesByTopic(identity.id)];
  if (elsewhere.some(([topic, seen]) => isOfRule(seen) && isNews(seen) && !isInScript(topic))) published.oweRepeat();
}
