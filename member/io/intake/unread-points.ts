/** Counts the written points that no task reads, and warns if they were probably meant for a task. */
import { warning, type Warning } from '../../health/warnings/warning.ts';
import { policiesFedBy } from '../../pipeline/default-policy.ts';
import type { TaskRunner } from '../../tasks/task-runner.ts';
import type { Statistic } from '../metrics/statistics.ts';

/** A warning ends this long after the last such point. */
const recentMs = 300_000;
const mostWarnings = 3;

interface Unread {
  readonly db: string;
  readonly rp: string;
  points: number;
  lastMs: number;
}

export class UnreadPoints {
  private readonly runner: Pick<TaskRunner, 'hasTargets' | 'policiesRead' | 'ingress'>;
  private readonly now: () => number;
  private readonly counts = new Map<string, Unread>();
  /** Consecutive writes usually go to the same place. */
  private latest: Unread | undefined;

  constructor(runner: UnreadPoints['runner'], now: () => number) {
    this.runner = runner;
    this.now = now;
  }

  /** Whether any task gets the points that are written to this database and policy. */
  isRead(db: string, rp: string): boolean {
    return policiesFedBy(rp).some((policy) => this.runner.hasTargets(db, policy));
  }

  count(points: number, db: string, rp: string, nowMs: number): void {
    if (this.latest?.db !== db || this.latest.rp !== rp) {
      const key = `${db}\u0000${rp}`;
      this.latest = this.counts.get(key) ?? { db, rp, points: 0, lastMs: 0 };
      this.counts.set(key, this.latest);
    }
    this.latest.points += points;
    this.latest.lastMs = nowMs;
  }

  statistics(): readonly Statistic[] {
    return Array.from(this.counts.values(), ({ db, rp, points }) => ({
      name: 'unread',
      tags: { database: db, retention_policy: rp },
      values: { points },
    }));
  }

  /**
   * InfluxDB's subscriptions send every database and policy, so unread points are normal. They are a mistake if tasks
   * read the same database, and the points have no policy or those tasks have never received any.
   */
  warnings(): readonly Warning[] {
    const { runner } = this;
    const recent = [...this.counts.values()].filter(
      ({ db, rp, lastMs }) => this.now() - lastMs < recentMs && !this.isRead(db, rp),
    );
    const arrived = recent.length === 0 ? [] : runner.ingress();
    const warnings = recent.flatMap(({ db, rp }) => {
      const isFed = (policy: string): boolean => arrived.some((one) => one.db === db && one.rp === policy);
      const wanted = runner.policiesRead(db).find((policy) => rp === '' || !isFed(policy));
      if (wanted === undefined) return [];
      const written = rp === '' ? `"${db}" without a retention policy` : `"${db}"."${rp}"`;
      const advice =
        rp === ''
          ? `write with rp=${wanted}, or set default-retention-policy`
          : "correct the writer or the tasks' dbrp";
      const read = `"${db}"."${wanted}"`;
      const summary = `no task reads the points written to ${written}, while tasks read ${read}`;
      return [{ ...warning('points-unread', [written], summary, `: ${advice}`), idParts: [written, read] }];
    });
    return warnings.slice(0, mostWarnings);
  }
}
