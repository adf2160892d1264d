/** `-cpuprofile` and `-memprofile`: runtime profiles, written when the process exits. */
import { writeFileSync } from 'node:fs';
import { writeHeapSnapshot } from 'node:v8';
import { privateFileMode } from '../files/private-files.ts';
import { startCpuProfile } from './runtime-profiles.ts';

export function startProfiles(cpuFile: string | undefined, heapFile: string | undefined): { write(): Promise<void> } {
  const started = cpuFile === undefined ? undefined : startCpuProfile();
  return {
    async write() {
      if (heapFile !== undefined) writeHeapSnapshot(heapFile);
      if (started === undefined || cpuFile === undefined) return;
      const stop = await started;
      writeFileSync(cpuFile, JSON.stringify(await stop()), { mode: privateFileMode });
    },
  };
}
