/** Finds the alerts that their receivers still lack. A refusal lasts until it is made good, also across a restart. */
import { handlerBacklogs } from '../../../alerts/delivery/handler-backlogs.ts';
import { happenedMs } from '../../../alerts/ownership/pending.ts';
import type { AlertsState } from '../../../alerts/state.ts';
import { ageMs } from '../../../alerts/step/age.ts';
import { grouped } from '../../../base/grouped.ts';
import { shownTopic } from '../../../base/script-topic.ts';
import { finding, harmlessCause, type Warning } from '../../../health/warnings/warning.ts';
import type { standingFailures } from '../firing.ts';

/** A healthy receiver has answered by then. */
const lateMs = 5_000;

const perMemberRemedy =
  'Repair the receiver or the script. Then use Send again in Firing, or kapacitor send-again, on each of these members: each runs this handler for itself.';

export const alerts = (count: number): string => (count === 1 ? '1 alert' : `${count} alerts`);

export function deliveryFindings(
  state: AlertsState,
  standing: ReturnType<typeof standingFailures>,
): readonly Warning[] {
  const refused = [...grouped(standing, ({ topic, handler }) => `${topic}/${handler}`)];
  // An event that has waited for its owner is late from the moment when it arrives.
  const delayed = new Set<string>();
  for (const pending of state.pending.values())
    if (ageMs(state, happenedMs(pending)) >= lateMs)
      for (const { line, outcome } of pending.deliveries)
        if (outcome === null) delayed.add(`${shownTopic(pending.publication.topic)} ${line.queue.spec.id}`);
  const late = handlerBacklogs(state).filter(
    ({ topic, handler, oldest }) => oldest !== null && (oldest.ageMs >= lateMs || delayed.has(`${topic} ${handler}`)),
  );
  return [
    ...refused.flatMap(([subject, all]) =>
      all.slice(0, 1).map(({ topic, handler, error }) => {
        const cause = harmlessCause(error);
        const summary = `the handler ${handler} of ${topic} has failed to deliver ${alerts(all.length)}`;
        const found = finding('alerts-refused', [subject], cause === undefined ? summary : `${summary} (${cause})`);
        const isPerMember = state.topics.get(topic)?.isInline === true && state.view.isInitialized;
        return isPerMember ? { ...found, remedy: perMemberRemedy } : found;
      }),
    ),
    ...late.map(({ topic, handler, waiting }) =>
      finding(
        'alerts-late',
        [`${topic}/${handler}`],
        `the handler ${handler} of ${topic} is late with ${alerts(waiting)}`,
      ),
    ),
  ];
}
