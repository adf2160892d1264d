/**
 * Decides which of a cluster's alerts trigger a notification. It has no side effects, and depends only on the time and
 * the cluster state that the host sends to pages. An alert qualifies when its level rises to WARNING or CRITICAL.
 * Notifications are suppressed for the first few seconds, because members replay their recent alerts to each new
 * client.
 */
import type { StateNotice } from '../contract/notices.ts';
import type { AlertRecord, LabMember, LevelName } from '../contract/state.ts';

const severity: Readonly<Record<LevelName, number>> = { OK: 0, INFO: 1, WARNING: 2, CRITICAL: 3 };
const pastMs = 5_000;

export class AlertNews {
  /** The latest event for each alert. */
  private readonly latest = new Map<string, { readonly at: number; readonly level: LevelName }>();
  /** When a running member was first seen. No notifications are shown for the first `pastMs` after that. */
  private answeredAt: number | null = null;

  /** Returns the alerts that should trigger a notification, worst first. */
  take(notice: StateNotice, now: number): readonly AlertRecord[] {
    const { members, alerts } = partsOf(notice);
    if (members.some(({ process }) => process === 'running')) this.answeredAt ??= now;
    const isPast = this.answeredAt === null || now - this.answeredAt < pastMs;
    const news = alerts.toSorted((a, b) => a.at - b.at).filter((alert) => this.isWorse(alert));
    return isPast ? [] : news.toSorted((a, b) => severity[b.level] - severity[a.level]);
  }

  private isWorse({ topic, event, at, level }: AlertRecord): boolean {
    const id = `${topic}\n${event}`;
    const before = this.latest.get(id);
    if (before !== undefined && before.at >= at) return false;
    this.latest.set(id, { at, level });
    return severity[level] >= severity.WARNING && severity[level] > severity[before?.level ?? 'OK'];
  }
}

function partsOf(notice: StateNotice): {
  readonly members: readonly LabMember[];
  readonly alerts: readonly AlertRecord[];
} {
  if (notice.kind === 'snapshot') return notice.state;
  return {
    members: notice.changes.flatMap((change) => (change.part === 'member' ? [change.value] : [])),
    alerts: notice.changes.flatMap((change) =>
      change.part === 'alert' ? [change.value] : change.part === 'alerts' ? change.value : [],
    ),
  };
}

/** The notification text. Alerts that arrive together share one notification. */
export function newsText(cluster: string, alerts: readonly AlertRecord[]): { title: string; body: string } {
  const [worst] = alerts;
  const others = alerts.length - 1;
  return {
    title: `${worst?.level}: ${worst?.event}`,
    body: `${cluster}, topic ${worst?.topic}${others === 0 ? '' : `, and ${others} more`}`,
  };
}
