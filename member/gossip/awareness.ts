/**
 * Lifeguard's local health score. A member that misses expected responses or has to refute a suspicion may itself be
 * the problem, so it probes more slowly before accusing others.
 */
export interface Awareness {
  readonly score: number;
  /**
   * The maximum factor by which probing is slowed down. The factor is `score + 1`, so the score stays below this value.
   */
  readonly maxMultiplier: number;
}

export function adjustAwareness(awareness: Awareness, delta: number): Awareness {
  const score = Math.min(Math.max(awareness.score + delta, 0), awareness.maxMultiplier - 1);
  return { ...awareness, score };
}

export function scaleByAwareness(awareness: Awareness, intervalMs: number): number {
  return intervalMs * (awareness.score + 1);
}
