/** Writes the event that reports a group to its target topic. */
import type { GroupedAlert } from '../event.ts';
import { ofNoNode, type Level, type Publication } from '../publication.ts';
import type { SeenState } from '../topics/seen.ts';
import type { GroupHandler } from './group-handlers.ts';
import type { GroupName } from './open-alerts.ts';
import { liveAndWorstFirst, type Listed } from './roster.ts';

export type Member = Listed & GroupedAlert;

export interface GroupNews {
  readonly name: GroupName;
  readonly level: Level;
  readonly alerts: readonly Member[];
  /** The group's last event, sent or held back. */
  readonly last: SeenState | undefined;
  /** The place of its last published event, or 0. */
  readonly afterNs: bigint;
}

export function groupEvent({ queue: { spec }, effect }: GroupHandler, news: GroupNews, wallMs: number): Publication {
  const { name, level, last, afterNs } = news;
  const { id, group, tags } = name;
  const alerts = news.alerts.toSorted(liveAndWorstFirst);
  const timeNs = BigInt(Math.trunc(wallMs)) * 1_000_000n;
  const sinceNs = last === undefined || last.level === 'OK' ? timeNs : last.timeNs - last.durationNs;
  const count = BigInt(alerts.length);
  return {
    ...ofNoNode,
    ...effect.describe({ id, group, tags, level, alerts }),
    topic: effect.topic,
    event: id,
    level,
    timeNs,
    // The owners drop a repeat if another event has followed `afterNs` (rule D16). So of several members that report
    // the same change, only one is heard, and a member that is behind is not heard at all.
    kind: 'repeat',
    afterNs,
    placeNs: timeNs > afterNs ? timeNs : afterNs + 1n,
    durationNs: timeNs > sinceNs ? timeNs - sinceNs : 0n,
    series: [{ name: spec.topic, tags, columns: ['time', 'count'], values: [[timeNs, count]] }],
    name: spec.topic,
    group,
    tags,
    fields: { count },
    task: '',
    recoverable: true,
    stateChangesOnly: false,
    roster: {
      topic: spec.topic,
      handler: spec.id,
      alerts: alerts.map(({ key, level: own, isStale, isHeld }) => ({ key, level: own, isStale, isHeld })),
    },
  };
}
