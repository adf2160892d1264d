/**
 * `kapacitor.env` in a member's folder: environment variables for its process, like a service's environment file. Each
 * line is `KAPACITOR_SECTION_KEY=value`. Anything else is ignored, as are options that the lab sets itself.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { variableOf } from '../../../member/config/config.ts';
import { lockedValues, memberDir } from '../plan/member-config.ts';
import type { Plan, PlannedMember } from '../plan/plan.ts';

export async function memberEnvironment(plan: Plan, member: PlannedMember): Promise<Record<string, string>> {
  const file = join(memberDir(plan, member.name), 'kapacitor.env');
  const text = await readFile(file, 'utf8').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return '';
    throw error;
  });
  const locked = Object.keys(lockedValues(plan, member)).map(variableOf);
  const lines = [...text.matchAll(/^[ \t]*(KAPACITOR_[A-Z0-9_]+)=(.*?)[ \t\r]*$/gm)];
  return Object.fromEntries(
    lines.flatMap(([, name = '', value = '']) =>
      locked.includes(name) ? [] : [[name, value.replace(/^(["'])(.*)\1$/, '$2')]],
    ),
  );
}
