/** Finds the CRITICAL alerts that a `match` has kept from their receivers. */
import type { Change, HandlerResult } from '../../../alerts/model/notes.ts';
import { eventState } from '../../../alerts/queries.ts';
import type { AlertsState } from '../../../alerts/state.ts';
import { grouped } from '../../../base/grouped.ts';
import { forwardingKinds } from '../../../base/history-words.ts';
import { shownTopic } from '../../../base/script-topic.ts';
import { finding, type Warning } from '../../../health/warnings/warning.ts';
import { handlerKind } from '../../../handlers/registry.ts';
import { alerts } from './delivery-findings.ts';

const isUnmatched = ({ outcome }: HandlerResult): boolean => outcome === 'not-matched';
/** A `publish` tells nobody by itself. The topics that it feeds have changes of their own. */
const tellsSomebody = (result: HandlerResult): boolean =>
  !isUnmatched(result) && result.kind !== 'publish' && handlerKind(result.kind)?.role !== 'log';
const hasFailed = ({ results }: Change): boolean => results.some((one) => isUnmatched(one) && Boolean(one.error));

/** Whether it is the alert of a group or a summary, and each alert behind it has reached somebody in another way. */
function arePartsTold(state: AlertsState, summary: Change, families: readonly (readonly Change[])[]): boolean {
  if (summary.task !== '' || !hasFailed(summary)) return false;
  const feeds = ({ topic }: Change): boolean =>
    state.handlers
      .get(topic)
      ?.some(({ prepared: { effect } }) => 'topic' in effect && effect.topic === summary.topic) === true;
  const isDirect = (result: HandlerResult): boolean => tellsSomebody(result) && !forwardingKinds.has(result.kind);
  const parts = families.filter((changes) => changes.some(feeds));
  return parts.length > 0 && parts.every((changes) => changes.some(({ results }) => results.some(isDirect)));
}

/**
 * A `match` may be meant to leave an alert out, so that is only a note. But one that fails with an error, while nobody else is
 * told, puts alerts at risk. That raises an alert unless it has happened before `startedMs`, so that an upgrade pages nobody.
 */
export function unmatchedAlerts(state: AlertsState, startedMs: number): readonly Warning[] {
  const critical = Array.from(state.history.open.all(), ({ change }) => change).filter(
    ({ level }) => level === 'CRITICAL',
  );
  if (!critical.some(({ results }) => results.some(isUnmatched))) return [];
  const families = [...grouped(critical, ({ task, event }) => `${task} ${event}`).values()];
  const found = families.flatMap((changes) => {
    const isUntold =
      changes.every(
        ({ isHeld, results, handlerCount }) =>
          !isHeld && results.length >= handlerCount && !results.some(tellsSomebody),
      ) && !changes.some((change) => arePartsTold(state, change, families));
    return changes
      .filter(({ topic, event, isHeld, results, handlerCount }) => {
        const isLeftOut = isUntold ? results.some(isUnmatched) : results.every(isUnmatched);
        const isKnown = !isHeld && results.length >= Math.max(1, handlerCount);
        return isKnown && isLeftOut && eventState(state, topic, event)?.level === 'CRITICAL';
      })
      .map((change) => ({ change, topic: shownTopic(change.topic), isLost: isUntold && hasFailed(change) }));
  });
  return [...grouped(found, ({ topic, isLost }) => `${isLost} ${topic}`).values()].flatMap((alike) =>
    alike.slice(0, 1).map(({ change, topic, isLost }): Warning => {
      const count = alerts(alike.length);
      const cause = { code: 'task-cut-off', name: change.task } as const;
      if (!isLost) {
        const which = alike.every((one) => one.change.results.every(isUnmatched)) ? '' : ' that tells anybody';
        return {
          ...finding('alerts-unmatched', [topic], `no handler of ${topic}${which} has matched ${count} at CRITICAL`),
          cause,
        };
      }
      return {
        ...finding(
          'alerts-unmatched',
          [topic],
          `a match in ${topic} has failed, so nobody was told of ${count} at CRITICAL`,
        ),
        impact: 'risks',
        effect: 'Nobody knows of those alerts.',
        remedy: "Correct the handler's match. kapacitor history has the error.",
        severity: alike.some((one) => one.change.ms >= startedMs) ? 'warning' : 'none',
        cause,
      };
    }),
  );
}
