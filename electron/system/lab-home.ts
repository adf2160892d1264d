import { homedir } from 'node:os';
import { join } from 'node:path';
import { labHomeFolder, labHomeVariable } from '../../member/api/lab-home.ts';

/** `~/.kapacitor-lab`, or the folder in KAPACITOR_LAB_HOME. */
export function labHome(environment: NodeJS.ProcessEnv = process.env): string {
  return environment[labHomeVariable] ?? join(homedir(), labHomeFolder);
}
