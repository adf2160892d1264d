/** `-cpuprofile` and `-memprofile`: runtime profiles, written when the process exits. */
import { writeFileSync } from 'node:fs';
import type { Session } from 'node:inspector/promises';

export interface Profiles {
  write(): Promise<void>;
}

export function startProfiles(cpuFile: string | undefined, heapFile: string | undefined): Profiles {
  const session = cpuFile === undefined ? undefined : startSession();
  return {
    async write() {
      if (heapFile !== undefined) (await import('node:v8')).writeHeapSnapshot(heapFile);
      if (session === undefined || cpuFile === undefined) return;
      const { profile } = await (await session).post('Profiler.stop');
      writeFileSync(cpuFile, JSON.stringify(profile), { mode: 0o600 });
    },
  };
}

async function startSession(): Promise<Session> {
  const inspector = await import('node:inspector/promises');
  const session = new inspector.Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.start');
  return session;
}
