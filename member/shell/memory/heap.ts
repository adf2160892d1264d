/** Measures how full the heap is. V8 terminates the process when the heap reaches its limit. */
import { constants, PerformanceObserver, type PerformanceEntry } from 'node:perf_hooks';
import { getHeapSpaceStatistics, getHeapStatistics } from 'node:v8';

/** How much of the heap the program itself needs, including the young generation. */
const programBytes = 60e6;
const tableShare = 0.1;

/**
 * The memory limit for one in-memory table. It applies separately to event states, the outbox, events held by owners,
 * completed events, the ordinals of published events, and known series.
 */
export function tableBytesLimit(): number {
  return tableShare * Math.max(programBytes, getHeapStatistics().heap_size_limit - programBytes);
}

/** The default size of V8's young generation (where new objects are allocated). It counts towards the heap limit. */
const youngBytes = 48 * 1024 * 1024;
const limitBytes = getHeapStatistics().heap_size_limit - youngBytes;
/** With less free space than this, V8 collects garbage almost continuously and eventually gives up. */
const spareBytes = youngBytes / 3;
/** The heap counts as nearly full if usage exceeds this threshold after a garbage collection. */
const nearlyFullBytes = Math.max(0.7 * limitBytes, 0.95 * limitBytes - spareBytes);
/**
 * The heap counts as full as soon as usage exceeds this threshold, even before a garbage collection. Only a task that
 * suddenly allocates a lot of memory can push usage this high.
 */
const fullBytes = Math.max(0.9 * limitBytes, limitBytes - spareBytes);

function usedBytes(): number {
  let used = 0;
  for (const space of getHeapSpaceStatistics()) if (!space.space_name.startsWith('new')) used += space.space_used_size;
  return used;
}

export function isHeapFull(): boolean {
  return usedBytes() > fullBytes;
}

/** Calls `listener` after each full garbage collection. */
export function watchHeap(listener: (isNearlyFull: boolean) => void): { dispose(): void } {
  const isComplete = (entry: PerformanceEntry & { readonly detail?: { readonly kind: number } }): boolean =>
    entry.detail?.kind === constants.NODE_PERFORMANCE_GC_MAJOR;
  const observer = new PerformanceObserver((list) => {
    if (list.getEntries().some(isComplete)) listener(usedBytes() > nearlyFullBytes);
  });
  observer.observe({ entryTypes: ['gc'] });
  return { dispose: () => observer.disconnect() };
}
