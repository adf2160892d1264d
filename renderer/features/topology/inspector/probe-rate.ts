/** Works out how often the members probe each other. */

const shownSeconds = 60;
const averagedSeconds = 10;

/** The number of probes in each whole second of the last minute, oldest first. `probes` is keyed by Unix seconds. */
export function probesPerSecond(probes: ReadonlyMap<number, number>, now: number): readonly number[] {
  const firstSecond = Math.floor(now / 1000) - shownSeconds;
  return Array.from({ length: shownSeconds }, (_, index) => probes.get(firstSecond + index) ?? 0);
}

/** Probes per second and member, lately. The seconds before the first probe don't count. */
export function probeRate(counts: readonly number[], memberCount: number): number {
  const firstProbeIndex = counts.findIndex((count) => count > 0);
  if (firstProbeIndex === -1) return 0;

  const secondsSinceFirst = counts.length - firstProbeIndex;
  const seconds = Math.min(averagedSeconds, secondsSinceFirst);
  const total = counts.slice(-seconds).reduce((sum, count) => sum + count, 0);

  return total / seconds / Math.max(1, memberCount);
}
