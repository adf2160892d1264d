/**
 * Statistics about alerts in the cluster. Kapacitor 1.5.4 has no equivalent. Counters start at 0 when the member
 * starts, and each member counts only its own actions.
 */
import type { HandlerBacklog } from '../../alerts/delivery/handler-backlogs.ts';
import type { Waiting } from '../../alerts/queries.ts';
import type { MemberStatus, Observation } from '../../base/cores/observation.ts';
import type { Statistic } from './statistics.ts';

export interface WatchedMember {
  clusterView(): { readonly members: readonly { readonly status: MemberStatus }[] };
  readonly topics: { waiting(): Waiting; handlerBacklogs(which: 'all'): readonly HandlerBacklog[] };
  readonly observations: { watch(listener: (observation: Observation) => void): () => void };
}

const longestErrorLabel = 200;

/** Only for `/metrics`. In InfluxDB, each new error text would add a series for good. */
export function handlerErrors(backlogs: readonly HandlerBacklog[]): readonly Statistic[] {
  return backlogs.flatMap(({ ownTopic: topic, handler, kind, lastError }) => {
    if (lastError === null) return [];
    const tags = { topic, handler, kind, error: lastError.message.slice(0, longestErrorLabel) };
    return [{ name: 'handler_errors', tags, values: { at_ms: lastError.atWallMs } }];
  });
}

export class ClusterStatistics {
  readonly #member: WatchedMember;
  readonly #alerts = { handled: 0, delay_ms: 0, taken_over: 0, sent_twice: 0, dropped: 0, missed: 0 };
  readonly #handlers = new Map<string, { attempts: number; failures: number }>();

  constructor(member: WatchedMember) {
    this.#member = member;
    member.observations.watch((observation) => this.#count(observation));
  }

  read(): readonly Statistic[] {
    const { members } = this.#member.clusterView();
    const statuses: readonly MemberStatus[] = ['alive', 'suspect', 'dead', 'left'];
    const { owned, unsent, queued, oldestMs } = this.#member.topics.waiting();
    const { delay_ms: delayMs, ...counted } = this.#alerts;
    const backlogs = this.#member.topics.handlerBacklogs('all');
    // A counter that first appears with the value 1 shows no increase, so each handler has its figures from the start.
    for (const { kind } of backlogs) this.#countsOf(kind);
    return [
      ...statuses.map((status) => ({
        name: 'members',
        tags: { status },
        values: { members: members.filter((member) => member.status === status).length },
      })),
      {
        name: 'alerts',
        tags: {},
        values: { ...counted, delay_ms: Math.round(delayMs), owned, unsent, queued, oldest_ms: Math.round(oldestMs) },
      },
      ...Array.from(this.#handlers, ([kind, values]) => ({ name: 'handlers', tags: { kind }, values: { ...values } })),
      ...backlogs.map(({ ownTopic: topic, handler, kind, waiting, oldest, givenUp }) => ({
        name: 'handler_backlogs',
        tags: { topic, handler, kind },
        values: { waiting, oldest_ms: Math.round(oldest?.ageMs ?? 0), given_up: givenUp.count },
      })),
    ];
  }

  #countsOf(kind: string): { attempts: number; failures: number } {
    const counts = this.#handlers.get(kind) ?? { attempts: 0, failures: 0 };
    this.#handlers.set(kind, counts);
    return counts;
  }

  #count(observation: Observation): void {
    const alerts = this.#alerts;
    switch (observation.kind) {
      case 'handled':
        alerts.handled++;
        alerts.delay_ms += observation.latencyMs;
        break;
      case 'inline-handled':
        alerts.handled++;
        break;
      case 'owner-took-over':
        alerts.taken_over++;
        break;
      case 'delivered-twice':
        alerts.sent_twice++;
        break;
      case 'change-missed':
        alerts.missed++;
        break;
      case 'publications-dropped':
        alerts.dropped += observation.count;
        break;
      case 'delivery-dropped':
        if (observation.reason !== 'merged') alerts.dropped++;
        break;
      case 'handler-attempt': {
        const { handlerKind: kind, error } = observation;
        const counts = this.#countsOf(kind);
        counts.attempts++;
        if (error !== null) counts.failures++;
        break;
      }
      default:
    }
  }
}
