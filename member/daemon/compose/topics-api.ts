import { handlerBacklogs } from '../../alerts/delivery/handler-backlogs.ts';
import {
  backlog,
  eventState,
  isOpen,
  pendingCount,
  publishedState,
  topic,
  topicEvents,
  topicOwners,
  topics,
  waiting,
} from '../../alerts/queries.ts';
import type { ClusterTopics } from '../../api/cluster-routes.ts';
import { formatRfc3339 } from '../../base/rfc3339.ts';
import type { AlertsLink } from './alerts-link.ts';
import { nobody } from '../../alerts/model/notes.ts';
import { actOnAlert } from './acts.ts';
import { firingAlerts, refusedRecoveries } from './firing.ts';
import type { LiveTasks } from './live-tasks.ts';
import type { TopicsApi } from './member.ts';
import type { ClockPort } from './ports.ts';

export function topicsApi(alerts: AlertsLink, tasks: LiveTasks, clock: ClockPort): TopicsApi {
  return {
    firing: () => firingAlerts(alerts.state, clock.wallMs(), (id, event, seen) => tasks.outlookOf(id, event, seen)),
    refusedRecoveries: () => refusedRecoveries(alerts.state),
    groupsOf: (named) =>
      tasks.groups.forecasts(named).map(({ topic: target, id, isFiring, heldBy, isUnreported, reminders }) => ({
        topic: target,
        id,
        firing: isFiring,
        unreported: isUnreported,
        ...(heldBy !== null && { 'held-by': heldBy }),
        ...(reminders !== null && { reminders: { 'every-ms': reminders.everyMs, alerts: reminders.unattended } }),
      })),
    list: (filter) => topics(alerts.state, filter),
    get: (id) => topic(alerts.state, id),
    events: (id, minLevel) =>
      topicEvents(alerts.state, id, minLevel)?.map((one) => ({
        ...one,
        isStale: tasks.outlookOf(id, one.id, one).isStale,
      })),
    event: (id, event) => {
      const found = eventState(alerts.state, id, event);
      return found && { ...found, isStale: tasks.outlookOf(id, event, found).isStale };
    },
    published: (id, event) => publishedState(alerts.state, id, event),
    clear(id, event, person = nobody) {
      if (isOpen(alerts.state, id, event))
        alerts.step({ kind: 'acts', acts: [actOnAlert(alerts.state, 'cleared', { topic: id, event }, person)] });
      return tasks.clear(id, event);
    },
    updateEvent: (id, event, state) => alerts.step({ kind: 'update-event', topic: id, event, state }),
    delete: (id) => alerts.step({ kind: 'delete-topic', topic: id }),
    owners: () => ownersView(alerts),
    backlog: () => backlog(alerts.state),
    handlerBacklogs: (which) => handlerBacklogs(alerts.state, which),
    waiting: () => waiting(alerts.state),
  };
}

/** Lists only shared topics, because a task's inline topics have no owners (rule D13). */
function ownersView({ state }: AlertsLink): ClusterTopics {
  const all = topics(state, { pattern: '', minLevel: 'OK' });
  const shared = all.ok ? all.value.filter(({ isInline }) => !isInline) : [];
  return {
    topics: shared.map(({ id, level }) => ({
      topic: id,
      level,
      owners: topicOwners(state, id).map((owner) => ({ id: owner.id, rank: owner.rank, status: owner.status })),
      pending: pendingCount(state, id),
      handlers: state.handlers.get(id)?.length ?? 0,
    })),
    backlogs: handlerBacklogs(state).map(({ topic: id, handler, kind, waiting: count, oldest, ...rest }) => ({
      topic: id,
      handler,
      kind,
      waiting: count,
      'oldest-event': oldest?.event ?? null,
      'oldest-ms': Math.round(oldest?.ageMs ?? 0),
      failing: rest.isFailing,
      'last-error': rest.lastError?.message ?? null,
      'last-error-time': rest.lastError && formatRfc3339(BigInt(Math.trunc(rest.lastError.atWallMs)) * 1_000_000n),
      'given-up': rest.givenUp.count,
    })),
  };
}
