/**
 * Creates the profiles that Kapacitor 1.5.4 offers, using data from Node. Node has no equivalent of Go's locks and
 * threads, so those profiles are valid but empty.
 */
import type { Profiler } from 'node:inspector';
import { setTimeout as delay } from 'node:timers/promises';
import { getHeapSpaceStatistics } from 'node:v8';
import type { Frame, Profile, Sample } from './pprof.ts';

/** Profiles that are snapshots of the current state and need no recording period. */
export const momentProfiles: Readonly<Record<string, () => Profile>> = {
  allocs: heap,
  block: () => profile('delay', 'nanoseconds', []),
  goroutine: activeResources,
  heap,
  mutex: () => profile('delay', 'nanoseconds', []),
  threadcreate: () => profile('threadcreate', 'count', []),
};

function profile(type: string, unit: string, values: readonly (readonly [string, number])[]): Profile {
  const samples = values.map(([name, value]) => ({ stack: [{ name, file: '', line: 0 }], value }));
  return { type, unit, samples, durationMs: 0 };
}

/** A profile of memory usage in each heap space and outside the heap. */
function heap(): Profile {
  const spaces = getHeapSpaceStatistics().map((space) => [space.space_name, space.space_used_size] as const);
  return profile('inuse_space', 'bytes', [...spaces, ['external', process.memoryUsage().external]]);
}

/** A profile of the process's active resources: sockets, timers and requests. */
function activeResources(): Profile {
  const counts = new Map<string, number>();
  for (const name of process.getActiveResourcesInfo()) counts.set(name, (counts.get(name) ?? 0) + 1);
  return profile('goroutine', 'count', [...counts]);
}

/** Starts recording the process's CPU usage. Returns a function that stops the recording. */
export async function startCpuProfile(): Promise<() => Promise<Profiler.Profile>> {
  const { Session } = await import('node:inspector/promises');
  const session = new Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.start');
  return async () => (await session.post('Profiler.stop').finally(() => session.disconnect())).profile;
}

/** Records the process's CPU usage for the given duration. */
export async function recordCpu(durationMs: number): Promise<Profiler.Profile> {
  const stop = await startCpuProfile();
  await delay(durationMs);
  return stop();
}

export function cpuProfile({ nodes, samples = [], timeDeltas = [], startTime, endTime }: Profiler.Profile): Profile {
  const stacks = new Map<number, Frame[]>();
  for (const { id, callFrame } of nodes) {
    const { functionName, url, lineNumber } = callFrame;
    stacks.set(id, [{ name: functionName || '(anonymous)', file: url, line: lineNumber + 1 }]);
  }
  // Parents are listed before their children, so a parent's stack is complete by the time it is appended to a child's.
  for (const { id, children = [] } of nodes)
    for (const child of children) stacks.get(child)?.push(...(stacks.get(id) ?? []));
  const spentUs = new Map<number, number>();
  const idle = nodes.find(({ callFrame }) => callFrame.functionName === '(idle)')?.id;
  for (const [index, id] of samples.entries())
    if (id !== idle) spentUs.set(id, (spentUs.get(id) ?? 0) + (timeDeltas[index] ?? 0));
  const timed: Sample[] = [...spentUs].map(([id, us]) => ({ stack: stacks.get(id) ?? [], value: us * 1000 }));
  return { type: 'cpu', unit: 'nanoseconds', samples: timed, durationMs: (endTime - startTime) / 1000 };
}
