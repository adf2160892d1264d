/** The member's statistics in the text format of Prometheus, for `/metrics`. */
import { grouped } from '../../base/values/grouped.ts';
import type { Statistic } from './statistics.ts';

export interface Metric {
  readonly name: string;
  readonly type: 'counter' | 'gauge';
  readonly help: string;
  /**
   * Where the metric comes from: a statistic's name, the key of one of its values, and optionally a number to divide
   * that value by.
   */
  readonly from: readonly [statistic: string, value: string, divisor?: number];
}

/** Maps the member's statistics to Prometheus metrics. */
export const metrics: readonly Metric[] = [
  gauge('members', ['members', 'members'], 'Members of the cluster by status, as this member sees them.'),
  gauge('member_info', ['member_info', 'info'], 'Always 1. The labels name each member and its release.'),
  gauge('warnings', ['health', 'warnings'], 'Warnings of this member; GET /kapacitor/v1/cluster lists them.'),
  gauge('warning', ['warning', 'subjects'], 'How many files, tasks or other things have the warning with this code.'),
  gauge(
    'https_certificate_expiry_timestamp_seconds',
    ['https_certificate', 'expires_ms', 1_000],
    'When the HTTPS certificate in use expires.',
  ),
  counter('alerts_handled', ['alerts', 'handled'], 'Alert events that this member has passed to handlers.'),
  counter(
    'alert_delay_seconds',
    ['alerts', 'delay_ms', 1_000],
    'Time from the arrival of events at this owner until their handlers had finished.',
  ),
  counter('alerts_taken_over', ['alerts', 'taken_over'], 'Events taken over from earlier owners.'),
  counter('alerts_sent_twice', ['alerts', 'sent_twice'], 'Events that two owners have handled.'),
  counter('alerts_dropped', ['alerts', 'dropped'], 'Events that were dropped without delivery.'),
  counter(
    'alerts_missed',
    ['alerts', 'missed'],
    'Changes of level that came after a newer one, and that nobody heard.',
  ),
  gauge('alerts_owned', ['alerts', 'owned'], 'Events that this owner holds until they are complete.'),
  gauge('alerts_unsent', ['alerts', 'unsent'], 'Events that not all owners have received.'),
  gauge('alerts_queued', ['alerts', 'queued'], 'Events waiting for handlers.'),
  gauge('alert_oldest_seconds', ['alerts', 'oldest_ms', 1_000], 'Age of the oldest event that this owner holds.'),
  counter('handler_attempts', ['handlers', 'attempts'], 'Attempts by handlers to send an event.'),
  counter('handler_failures', ['handlers', 'failures'], 'Handler attempts that failed.'),
  gauge('handler_backlog', ['handler_backlogs', 'waiting'], "Events that a handler's receiver has not accepted yet."),
  gauge(
    'handler_oldest_seconds',
    ['handler_backlogs', 'oldest_ms', 1_000],
    'How long the oldest undelivered event of a handler has waited. It climbs while a receiver is down.',
  ),
  counter(
    'handler_given_up',
    ['handler_backlogs', 'given_up'],
    'Events that a handler has stopped retrying, also if their level is sent again later. The log gives the reason.',
  ),
  gauge('handler_last_error_timestamp_seconds', ['handler_errors', 'at_ms', 1_000], "When a handler's last error was."),
  counter('points_received', ['ingress', 'points_received'], 'Points received.'),
  counter('points_unread', ['unread', 'points'], 'Points for a database and retention policy that no task reads.'),
  counter('lines_invalid', ['writes', 'invalid_lines'], 'Written lines that were dropped because they are not valid.'),
  counter(
    'lines_resent',
    ['write_queue', 'resent_lines'],
    'Lines that were dropped because Telegraf had sent them before.',
  ),
  counter('writes_unauthorized', ['write_logins', 'refused'], 'Writes that were refused because of their login.'),
  counter(
    'busy_seconds',
    ['write_queue', 'busy_ms', 1_000],
    'Time that the main thread, which runs all tasks, has spent working. Keep its rate below 0.8.',
  ),
  counter('writes', ['write_queue', 'answered'], 'HTTP writes that were processed.'),
  counter(
    'write_wait_seconds',
    ['write_queue', 'wait_ms', 1_000],
    'Time that the processed writes have waited for their answers.',
  ),
  gauge('writes_waiting', ['write_queue', 'waiting'], 'HTTP writes that are waiting for the tasks.'),
  counter('writes_refused', ['write_queue', 'refused'], 'HTTP writes that were refused because of overload.'),
  counter('points_refused', ['write_queue', 'refused_points'], 'Points in the refused writes. A retry counts again.'),
  counter('udp_packets_dropped', ['write_queue', 'dropped_packets'], 'UDP packets that found no room to wait.'),
  counter('topic_events', ['topics', 'collected'], 'Events in a topic that this member has learned of.'),
  counter('node_errors', ['nodes', 'errors'], 'Errors in the nodes of running tasks.'),
  counter('load_errors', ['load', 'errors'], 'Failed loads of the [load] folder.'),
  gauge('tasks', ['kapacitor', 'num_tasks'], 'Tasks.'),
  gauge('tasks_enabled', ['kapacitor', 'num_enabled_tasks'], 'Enabled tasks.'),
  gauge('tasks_in_state', ['task_states', 'tasks'], 'Tasks by their health, such as ready, quiet or broken.'),
  gauge('subscriptions', ['kapacitor', 'num_subscriptions'], "This member's subscriptions in InfluxDB."),
  gauge('uptime_seconds', ['kapacitor', 'uptime'], 'Time since this member started.'),
  gauge('heap_used_bytes', ['runtime', 'HeapInUse'], 'Heap in use.'),
  gauge('memory_bytes', ['runtime', 'Sys'], 'Resident memory of the process.'),
];

/** The tags of each statistic that has any. They become the labels of its metrics. */
export const labelsByStatistic: Readonly<Record<string, readonly string[]>> = {
  members: ['status'],
  member_info: ['member', 'id', 'release'],
  warning: ['code'],
  handlers: ['kind'],
  handler_backlogs: ['topic', 'handler', 'kind'],
  handler_errors: ['topic', 'handler', 'kind', 'error'],
  ingress: ['task_master', 'database', 'retention_policy', 'measurement'],
  unread: ['database', 'retention_policy'],
  topics: ['id'],
  nodes: ['task', 'node', 'type', 'kind'],
  task_states: ['state'],
};

function gauge(name: string, from: Metric['from'], help: string): Metric {
  return { name: `kapacitor_${name}`, type: 'gauge', help, from };
}

function counter(name: string, from: Metric['from'], help: string): Metric {
  return { name: `kapacitor_${name}_total`, type: 'counter', help, from };
}

/** The text, piece by piece. All statistics must be read first, and each of them yields an empty piece. */
export function* metricsPieces(statistics: Iterable<Statistic>): Generator<string> {
  const sampled = metrics.map((metric) => ({ metric, samples: new Array<string>() }));
  const byStatistic = grouped(sampled, ({ metric }) => metric.from[0]);
  for (const { name, tags, values } of statistics) {
    for (const { metric, samples } of byStatistic.get(name) ?? []) {
      const [, key, divisor = 1] = metric.from;
      const value = values[key];
      if (value !== undefined) samples.push(`${metric.name}${labelsText(tags)} ${value / divisor}\n`);
    }
    yield '';
  }

  for (const { metric, samples } of sampled) {
    const { name, type, help } = metric;
    if (samples.length > 0) yield `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n`;
    yield* samples;
  }
}

function labelsText(tags: Statistic['tags']): string {
  const labels = Object.entries(tags).map(
    ([key, value]) => `${key}="${value.replace(/["\\\n]/g, (one) => (one === '\n' ? '\\n' : `\\${one}`))}"`,
  );
  return labels.length === 0 ? '' : `{${labels.join()}}`;
}
