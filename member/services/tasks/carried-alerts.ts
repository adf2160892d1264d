/**
 * Keeps the open alerts that an import has brought from another server, until a task takes them over. Each task uses
 * the last import that named it while it was disabled.
 *
 * Importing again replaces the carried alerts, and drops those that have ended. Tasks that already run on the member
 * keep their own levels. A carried alert is not repeated, and is in no group, until data comes for it.
 */
import { joinKey } from '../../alerts/model/event-key.ts';
import { carriedAlert, type CarriedAlert, type CarryOrder } from '../../api/carried-alerts.ts';
import { parseGoDuration } from '../../base/time/duration.ts';
import { ok, type Result } from '../../base/errors/result.ts';
import { parseRfc3339 } from '../../base/time/rfc3339.ts';
import { integer, shape, type Check } from '../../base/values/shape.ts';
import type { StoreWrite } from '../../base/cores/store.ts';
import type { CarriedPort } from '../../pipeline/ports/carried-port.ts';
import type { Logger } from '../../io/log/log.ts';
import type { DurableStore } from '../../io/store/lmdb-store.ts';

/** By task: which import it uses. */
const tasksTable = 'carried-tasks';
/** By import, topic and ID. */
const alertsTable = 'carried-alerts';

type ImportRow = { readonly import: number; readonly atMs: number };
type AlertRow = { readonly import: number; readonly alert: CarriedAlert };

const count = integer(0, Number.MAX_SAFE_INTEGER);
const importRow = shape({ import: count, atMs: count });
const alertRow = shape({ import: count, alert: carriedAlert });

/** After this time, the old server may have sent another level. */
const upToDateMs = 10 * 60_000;

const keyOf = (number: number, topic: string, id: string): string => joinKey([String(number), topic, id]);

const noEvents: ReadonlySet<string> = new Set();

function eventsOf(alerts: ReadonlyMap<string, AlertRow>): Map<string, Set<string>> {
  const events = new Map<string, Set<string>>();
  for (const { import: number, alert } of alerts.values()) {
    const key = keyOf(number, alert.topic, '');
    events.set(key, (events.get(key) ?? new Set<string>()).add(alert.id));
  }
  return events;
}

export class CarriedAlerts {
  private readonly store: Pick<DurableStore, 'rows' | 'commit'>;
  private readonly logger: Pick<Logger, 'error'>;
  private readonly nowNs: () => bigint;
  private imports: Map<string, ImportRow>;
  private alerts: Map<string, AlertRow>;
  /** The IDs by import and topic, including those that were taken over since. */
  private events: Map<string, Set<string>>;

  constructor(store: CarriedAlerts['store'], logger: CarriedAlerts['logger'], nowNs: () => bigint) {
    [this.store, this.logger, this.nowNs] = [store, logger, nowNs];
    this.imports = this.read(tasksTable, importRow);
    this.alerts = this.read(alertsTable, alertRow);
    this.events = eventsOf(this.alerts);
  }

  /** Replaces what these tasks were given before. Only one call may run at a time. */
  async replace({ tasks, alerts }: CarryOrder): Promise<Result<void, string>> {
    const number = [...this.imports.values()].reduce((most, one) => Math.max(most, one.import), 0) + 1;
    const row = { import: number, atMs: this.nowMs() };
    const imports = new Map([...this.imports, ...tasks.map((task) => [task, row] as const)]);
    const used = new Set([...imports.values()].map((one) => one.import));
    const added = (used.has(number) ? alerts : []).map(({ topic, id, level, time, duration, message }) => {
      const alert = { topic, id, level, time, duration, message };
      return [keyOf(number, topic, id), { import: number, alert }] as const;
    });
    const unused = [...this.alerts].flatMap(([key, one]) => (used.has(one.import) ? [] : [key]));
    const writes: StoreWrite[] = [
      ...tasks.map((key) => ({ table: tasksTable, key, value: row })),
      ...unused.map((key) => ({ table: alertsTable, key, value: null })),
      ...added.map(([key, value]) => ({ table: alertsTable, key, value })),
    ];
    const written = await this.store.commit({ durability: 'sync', writes });
    if (!written.ok) return written;
    this.imports = imports;
    this.alerts = new Map([...this.alerts, ...added].filter(([, one]) => used.has(one.import)));
    this.events = eventsOf(this.alerts);
    return ok(undefined);
  }

  /** Undefined if nothing was carried for the task. */
  portOf(task: string): CarriedPort | undefined {
    const row = this.imports.get(task);
    if (row === undefined || this.alerts.size === 0) return undefined;
    return {
      isOutdated: () => Math.abs(this.nowMs() - row.atMs) > upToDateMs,
      stateOf: (topic, id) => {
        const alert = this.alerts.get(keyOf(row.import, topic, id))?.alert;
        if (alert === undefined) return undefined;
        const [timeNs = 0n, durationNs = 0n] = [parseRfc3339(alert.time), parseGoDuration(alert.duration)];
        return { level: alert.level, timeNs, durationNs, message: alert.message, details: '' };
      },
      eventsIn: (topic) => this.events.get(keyOf(row.import, topic, '')) ?? noEvents,
      forget: (topic, id) => void this.forget(keyOf(row.import, topic, id)),
    };
  }

  private async forget(key: string): Promise<void> {
    if (!this.alerts.delete(key)) return;
    const written = await this.store.commit({
      durability: 'group',
      writes: [{ table: alertsTable, key, value: null }],
    });
    if (!written.ok) this.logger.error('failed to delete a carried alert', ['err', written.error]);
  }

  private nowMs(): number {
    return Number(this.nowNs() / 1_000_000n);
  }

  private read<Row>(table: string, check: Check): Map<string, Row> {
    const rows = new Map<string, Row>();
    for (const [key, value] of this.store.rows(table)) {
      if (check(value, 'row') === null) rows.set(key, value as Row);
      else this.logger.error('ignoring an unreadable row in the store', ['row', `${table}/${key}`]);
    }
    return rows;
  }
}
