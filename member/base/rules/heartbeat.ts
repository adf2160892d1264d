/** The task whose `INFO` events tell a dead man's switch that the cluster works. */
export const heartbeatTask = 'heartbeat';

/** A beat is due every minute. The manual sets the switch to five minutes, so this comes before its page. */
export const beatOverdueMs = 180_000;
export const beatOverdueText = 'no beat for over 3 minutes';

interface Beat {
  readonly task?: string | undefined;
  readonly level: string;
}

export const isHeartbeat = ({ task, level }: Beat): boolean => task === heartbeatTask && level === 'INFO';

/** Whether this is a heartbeat whose last event is too old. */
export const isBeatOverdue = (alert: Beat, ageMs: number): boolean => isHeartbeat(alert) && ageMs > beatOverdueMs;
