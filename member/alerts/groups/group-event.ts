/**
 * Builds the event by which a `group` handler reports one group in its target topic (rule D39). The event has the
 * rendered message, and the roster of the alerts that it stands for. `Grouping` has decided that it is due.
 */
import type { GroupHandler, GroupName } from '../delivery/group-name.ts';
import type { GroupedAlert } from '../model/event.ts';
import { ofNoNode, type Level, type Publication } from '../model/publication.ts';
import { liveAndWorstFirst, type Listed, type Reported } from '../model/roster.ts';
import type { SeenState } from '../ownership/seen.ts';

/** One alert of a group. `seen` is missing if the alert's state has vanished. */
export type Member = Listed & GroupedAlert & { readonly seen?: SeenState };

/** What the next event of a group must say. */
export interface GroupNews {
  readonly name: GroupName;
  readonly level: Level;
  readonly alerts: readonly Member[];
  /** The alerts of its last published event that are OK now. */
  readonly recovered: readonly Member[];
  /** True if nothing has changed since that event. */
  readonly isReminder: boolean;
  /** The group's last event, sent or held back. */
  readonly last: SeenState | undefined;
  /** Its last published event. */
  readonly lastNotified: SeenState | undefined;
}

export function groupEvent({ queue: { spec }, effect }: GroupHandler, news: GroupNews, wallMs: number): Publication {
  const { name, level, recovered, isReminder, last, lastNotified } = news;
  const afterNs = lastNotified?.placeNs ?? 0n;
  const { id, group, tags } = name;
  const alerts = news.alerts.toSorted(liveAndWorstFirst);
  const timeNs = BigInt(Math.trunc(wallMs)) * 1_000_000n;
  const sinceNs = last === undefined || last.level === 'OK' ? timeNs : last.timeNs - last.durationNs;
  const count = BigInt(alerts.length);

  return {
    ...ofNoNode,
    ...effect.describe({ id, group, tags, level, alerts, recovered, isReminder }),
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
      news: reportedBy(news),
    },
  };
}

/** The alerts whose level is news in this event, so that the history can link them to it. */
function reportedBy({ alerts, recovered, lastNotified }: GroupNews): readonly Reported[] {
  const before = new Map(listedIn(lastNotified).map(({ key, level }) => [key, level]));
  return [...alerts, ...recovered].flatMap(({ key, level, seen }) => {
    if (seen === undefined || before.get(key) === level) return [];
    return { key, level, fromMs: Number((seen.timeNs - seen.durationNs) / 1_000_000n), toMs: wallMsOf(seen) };
  });
}

/** The alerts that an event of a group lists as open. An OK lists none, even if somebody has cleared the group. */
export function listedIn(event: SeenState | undefined): readonly Listed[] {
  return event === undefined || event.level === 'OK' ? [] : (event.origin?.roster?.alerts ?? []);
}

export function wallMsOf({ timeNs }: SeenState): number {
  return Number(timeNs / 1_000_000n);
}
