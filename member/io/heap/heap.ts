/** Measures how full the memory is. V8 terminates the process when the heap reaches its limit. */
import { constants, PerformanceObserver, type PerformanceEntry } from 'node:perf_hooks';
import { getHeapSpaceStatistics, getHeapStatistics } from 'node:v8';
import { oldGenerationLimit } from './heap-limit.ts';

const heapBytes = getHeapStatistics().heap_size_limit;
const nodeOptions = [process.env['NODE_OPTIONS'], ...process.execArgv].join(' ');
const limitBytes = oldGenerationLimit(heapBytes, nodeOptions);

/** Whether the user has given the young generation a size. */
export const isYoungGenerationChosen = /--max[-_]semi[-_]space[-_]size/.test(nodeOptions);

/** How much of the heap the program itself needs. */
const programBytes = 10e6;
const leastTableBytes = 6e6;
const tableShare = 0.1;

/**
 * The memory limit for one in-memory table. It applies separately to event states, the outbox, events held by owners,
 * completed events, and the ordinals of published events.
 */
export function tableBytesLimit(): number {
  return Math.max(leastTableBytes, tableShare * (limitBytes - programBytes));
}

/**
 * One garbage collection may move a third of the young generation into the old one. With less free space than that, V8
 * collects garbage almost continuously and eventually gives up.
 */
const spareBytes = (heapBytes - limitBytes) / 3;
/** The heap counts as nearly full if usage exceeds this threshold after a garbage collection. */
const nearlyFullBytes = Math.max(0.7 * limitBytes, 0.95 * limitBytes - spareBytes);
/**
 * The heap counts as full as soon as usage exceeds this threshold, even before a garbage collection. Only a task that
 * suddenly allocates a lot of memory can push usage this high.
 */
const fullBytes = Math.max(0.9 * limitBytes, limitBytes - spareBytes);
/**
 * Columns of numbers lie outside the heap, where V8 sets no limit. Together with the heap, they may take this much. The
 * surplus is for waiting writes, and for arrays that are freed a moment after a collection.
 */
const withArraysBytes = limitBytes + 64 * 1024 * 1024;

function usedBytes(): number {
  let used = 0;
  for (const space of getHeapSpaceStatistics()) if (!space.space_name.startsWith('new')) used += space.space_used_size;
  return used;
}

/** What a member can do without must leave room for what it can't. */
const optionalShare = 0.85;

/** How much more the member can keep without coming near its own limits, or that of its container. */
export function freeBytes(): number {
  const used = usedBytes();
  const { arrayBuffers, rss } = process.memoryUsage();
  const containerBytes = process.constrainedMemory();

  const inHeap = optionalShare * nearlyFullBytes - used;
  const withArrays = optionalShare * withArraysBytes - used - arrayBuffers;
  const inContainer = containerBytes > 0 ? optionalShare * containerBytes - rss : Number.POSITIVE_INFINITY;
  return Math.min(inHeap, withArrays, inContainer);
}

export function isHeapFull(): boolean {
  return usedBytes() > fullBytes;
}

const isComplete = (entry: PerformanceEntry & { readonly detail?: { readonly kind: number } }): boolean =>
  entry.detail?.kind === constants.NODE_PERFORMANCE_GC_MAJOR;

/** Calls `listener` after each full garbage collection, with what it has left in the heap. */
export function watchHeap(listener: (isNearlyFull: boolean, liveBytes: number) => void): { dispose(): void } {
  const observer = new PerformanceObserver((list) => {
    if (!list.getEntries().some(isComplete)) return;

    const liveBytes = usedBytes();
    const { arrayBuffers } = process.memoryUsage();
    const isNearlyFull = liveBytes > nearlyFullBytes || liveBytes + arrayBuffers > withArraysBytes;
    listener(isNearlyFull, liveBytes);
  });
  observer.observe({ entryTypes: ['gc'] });
  return { dispose: () => observer.disconnect() };
}

interface Collection {
  readonly isFull: boolean;
  /** The time since the process has started. */
  readonly atMs: number;
  readonly usedBytes: number;
  /** How much one half of the young generation can hold. */
  readonly youngBytes: number;
}

/** Calls `listener` after garbage collections of every kind. */
export function watchCollections(listener: (collection: Collection) => void): void {
  const observer = new PerformanceObserver((list) => {
    const young = getHeapSpaceStatistics().find((space) => space.space_name === 'new_space');
    const youngBytes = young === undefined ? 0 : young.space_used_size + young.space_available_size;
    const isFull = list.getEntries().some(isComplete);

    listener({ isFull, atMs: process.uptime() * 1_000, usedBytes: usedBytes(), youngBytes });
  });
  observer.observe({ entryTypes: ['gc'] });
}
