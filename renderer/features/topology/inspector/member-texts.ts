/** Words what the inspector says about a member: its duty for a topic, its readiness and its load. */
import type { ShownReport } from '../../../../electron/contract/verdict/report.ts';
import { age, bytes, counted, percent } from '../../../state/selectors/words.ts';

interface OwnedTopic {
  readonly topic: string;
  readonly handlers: number;
  /** The member's place among the topic's owners. The first has 0. */
  readonly rank: number;
}

/** An event that `member` holds back, because the owners `before` it come first. */
interface HeldEvent {
  readonly topic: string;
  readonly member: string;
  readonly before: readonly string[];
}

/** What an owner is doing for a topic. It is a warning if other owners are waiting for it in vain. */
export function describeDuty(
  owner: { readonly name: string; readonly isRunning: boolean },
  { topic, handlers, rank }: OwnedTopic,
  heldEvents: readonly HeldEvent[],
): { readonly text: string; readonly isWarning: boolean } {
  const events = heldEvents.filter((event) => event.topic === topic);

  const awaitedCount = events.filter(({ before }) => before.includes(owner.name)).length;
  if (!owner.isRunning && awaitedCount > 0)
    return { text: `silent on ${counted(awaitedCount, 'event')}`, isWarning: true };

  const heldCount = events.filter(({ member }) => member === owner.name).length;
  if (heldCount > 0) return { text: `holds ${counted(heldCount, 'event')}`, isWarning: false };

  if (handlers === 0) return { text: 'no handlers', isWarning: false };
  return { text: rank === 0 ? 'handles first' : 'on standby', isWarning: false };
}

/** `report` is null for a member that doesn't respond. */
export function readinessText(report: Pick<ShownReport, 'isReady'> | null): string {
  if (report === null) return 'no response';
  if (report.isReady === null) return 'unknown';
  return report.isReady ? 'ready' : 'not ready';
}

/** Such as `last point 2 s ago · CPU 3 % · 80 MB`. Ages count up to `seenAt`, when the member last responded. */
export function loadText(
  { lastPointAt, cpu, memoryBytes }: Pick<ShownReport, 'lastPointAt' | 'cpu' | 'memoryBytes'>,
  seenAt: number | null,
): string {
  if (cpu === null || memoryBytes === null) return 'Uptime, last point, CPU and memory are unknown.';

  const lastPoint = lastPointAt === null ? 'no point yet' : `last point ${ageAt(lastPointAt, seenAt)} ago`;
  return `${lastPoint} · CPU ${percent(cpu)} · ${bytes(memoryBytes)}`;
}

/** How long ago `time` was when the member last responded. */
export function ageAt(time: number, seenAt: number | null): string {
  return age((seenAt ?? time) - time);
}
