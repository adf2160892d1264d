/** InfluxData's Kapacitor reports no events. All that the window sees is how its list of open alerts changes. */
import type { MemberFiring } from '../../../electron/contract/firing.ts';
import type { LevelName } from '../../../electron/contract/state.ts';
import { firingKey } from '../../../member/api/firing-account.ts';
import type { FiringAlert } from '../../../member/api/firing.ts';

export interface SeenLevel extends Pick<FiringAlert, 'topic' | 'id' | 'task' | 'message'> {
  /** When the window saw the change. */
  readonly at: number;
  readonly level: LevelName;
  readonly previous: LevelName;
}

export interface SeenFiring extends MemberFiring {
  /** Newest first. */
  readonly seen: readonly SeenLevel[];
}

const mostSeen = 1_000;

export function withSeenLevels(before: SeenFiring | null, now: MemberFiring, at: number): SeenFiring {
  if (now === before) return before;
  if (before === null || now.topics === null) return { ...now, seen: [] };
  const byKey = ({ alerts }: MemberFiring) => new Map(alerts.map((alert) => [firingKey(alert), alert]));
  const [old, fresh] = [byKey(before), byKey(now)];
  const changes = [...new Map([...old, ...fresh])].flatMap(([key, { topic, id, task, message }]): SeenLevel[] => {
    const [previous, level] = [old.get(key)?.level ?? 'OK', fresh.get(key)?.level ?? 'OK'] as const;
    const isUnread = [before, now].some(({ topics }) => topics?.get(topic)?.alerts === null);
    if (level === previous || isUnread) return [];
    return [{ at, topic, id, task, level, previous, message: level === 'OK' ? 'no longer listed as firing' : message }];
  });
  return { ...now, seen: [...changes, ...before.seen].slice(0, mostSeen) };
}
