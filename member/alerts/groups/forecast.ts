/**
 * Says what `group` handlers will still send about some alerts (rule D39). A person who acknowledges one alert may go
 * on getting messages from its group, for example reminders about the others. The API returns these forecasts, so that
 * an acknowledgement promises no more than it does. Nothing is changed here.
 */
import type { GroupHandler } from '../delivery/group-name.ts';
import { alertKey } from '../model/event-key.ts';
import { hasGrown, keyOf, worstLevel, type Listed } from '../model/roster.ts';
import { possiblyOpen, seenState, shownAlert } from '../ownership/seen.ts';
import { acknowledgementsOf, silenceOf } from '../silences/book.ts';
import type { AlertsState } from '../state.ts';
import { listedIn } from './group-event.ts';
import { groupHandlers } from './group-handlers.ts';
import type { Evidence } from './grouping.ts';
import { hasUnsentOk, openAlerts, type OpenAlert } from './open-alerts.ts';
import { isAcknowledged, isSilenced } from './quiet.ts';

/** The outlook for one group. `topic` and `id` name the group's own alert. */
export interface Forecast {
  readonly topic: string;
  readonly id: string;
  /** False until its first message. */
  readonly isFiring: boolean;
  /** What holds back the group's own messages. */
  readonly heldBy: 'silence' | 'acknowledgement' | null;
  /** Whether the level of one of the alerts in question is still to be reported. */
  readonly isUnreported: boolean;
  /** Null if the group sends no reminders as things stand. `unattended` counts the alerts that they are for. */
  readonly reminders: { readonly everyMs: number; readonly unattended: number } | null;
}

interface Group {
  readonly handler: GroupHandler;
  readonly topic: string;
  readonly event: string;
  /** By `keyOf`. */
  readonly alerts: Map<string, OpenAlert>;
}

/** For each group that has one of these alerts, and each group that has such a group. */
export function forecasts(
  state: AlertsState,
  asked: readonly { readonly topic: string; readonly id: string }[],
  standingOf: Evidence['standingOf'],
): readonly Forecast[] {
  const left = new Set(groupHandlers(state).flatMap((handler) => groupsOf(state, handler)));
  const named = new Set(asked.map(({ topic, id }) => alertKey({ topic, event: id })));
  const isNamed = ({ topic, id, seen }: OpenAlert): boolean =>
    [topic, seen.origin?.via ?? topic].some((one) => named.has(alertKey({ topic: one, event: id })));
  const found: Forecast[] = [];

  for (;;) {
    const groups = [...left].filter(({ alerts }) => [...alerts.values()].some(isNamed));
    if (groups.length === 0) return found;

    for (const group of groups) {
      found.push(forecastOf(state, group, isNamed, standingOf));
      left.delete(group);
      named.add(alertKey(group));
    }
  }
}

/** An alert belongs to the group that its tags name, and to any that has reported it. */
function groupsOf(state: AlertsState, handler: GroupHandler): readonly Group[] {
  const { topic } = handler.effect;
  const groups = new Map<string, Group>();
  const add = (event: string, key: string, alert: OpenAlert | undefined): void => {
    if (!groups.has(event)) groups.set(event, { handler, topic, event, alerts: new Map() });
    if (alert !== undefined) groups.get(event)?.alerts.set(key, alert);
  };

  const open = new Map(
    openAlerts(state, handler)
      .toReversed()
      .map((alert) => [keyOf(alert.id), alert]),
  );

  for (const [key, alert] of open) if (alert.name !== null) add(alert.name.id, key, alert);

  for (const event of possiblyOpen(state, topic)) {
    const shown = shownAlert(state, { topic, event });
    const { topic: source, handler: id } = shown?.origin?.roster ?? {};
    if (source === handler.queue.spec.topic && id === handler.queue.spec.id)
      for (const { key } of listedIn(shown)) add(event, key, open.get(key));
  }

  return [...groups.values()];
}

function forecastOf(
  state: AlertsState,
  group: Group,
  isNamed: (alert: OpenAlert) => boolean,
  standingOf: Evidence['standingOf'],
): Forecast {
  const { topic, event, handler } = group;
  const { effect } = handler;
  const shown = shownAlert(state, group);
  const listed = new Set(listedIn(shown).map(({ key }) => key));
  const target = state.topics.get(topic);
  const notifiedLevels = new Map(
    listedIn(target && seenState(state, target, event)).map(({ key, level }) => [key, level]),
  );

  const members = [...group.alerts].flatMap(([key, alert]) => {
    const { isInhibited, isRunning, canEnd } = standingOf(alert);
    const isHeld = isInhibited || hasUnsentOk(state, alert) || isSilenced(state, alert);
    const isLeftOut = !listed.has(key) && (isHeld || isRunning === false);
    return isLeftOut ? [] : { alert, key, level: alert.seen.level, isHeld, isStale: canEnd === false };
  });

  const heldBy = holderOf(state, group, members);
  const unattended = members.filter(({ alert, isHeld }) => !isHeld && !isAcknowledged(state, alert)).length;
  const isReminding = Number.isFinite(effect.remindMs) && unattended > 0;

  return {
    topic,
    id: event,
    isFiring: (shown?.level ?? 'OK') !== 'OK',
    heldBy,
    isUnreported:
      heldBy === null && members.some(({ alert, key, level }) => isNamed(alert) && notifiedLevels.get(key) !== level),
    reminders: heldBy === null && isReminding ? { everyMs: effect.remindMs, unattended } : null,
  };
}

/** A group's acknowledgement doesn't count if its next message will end it. */
function holderOf(state: AlertsState, group: Group, alerts: readonly Listed[]): Forecast['heldBy'] {
  const origin = shownAlert(state, group)?.origin;
  const [first] = group.alerts.values();
  const tags = origin?.roster ? origin.tags : (first?.name?.tags ?? {});
  if (silenceOf(state, { ...group, task: '', tags }, state.wallMs) !== undefined) return 'silence';
  if (!origin?.roster || hasGrown(origin.roster, { ...origin.roster, alerts })) return null;

  const isCurrent = acknowledgementsOf(state, group).some((one) => one.acknowledgement?.level === worstLevel(alerts));
  return isCurrent ? 'acknowledgement' : null;
}
