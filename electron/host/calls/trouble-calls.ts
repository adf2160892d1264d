import { join } from 'node:path';
import type { Lab } from '../../lab/lab.ts';
import { readTrouble, writeReport } from '../../lab/troubleshooting/trouble.ts';
import { writeWhole } from '../../system/write-whole.ts';
import type { CallGroup } from './call-group.ts';
import { HostFailure } from '../host-failure.ts';

export function troubleCalls(lab: Lab): CallGroup<'trouble'> {
  /**
   * The last report shown to the user. Saving writes this exact text, so that the file matches what the user reviewed.
   */
  let shown: string | null = null;
  return {
    'trouble.read': () => readTrouble(lab),
    'trouble.report': async () => {
      shown = await writeReport(lab);
      return { text: shown };
    },
    'trouble.save': async () => {
      if (shown === null) throw new HostFailure('wrong-state', 'there is no report yet; create one first');
      const file = join(lab.plan.dir, `report-${new Date().toISOString().replaceAll(':', '-').slice(0, 19)}.txt`);
      await writeWhole(file, shown);
      return { file };
    },
  };
}
