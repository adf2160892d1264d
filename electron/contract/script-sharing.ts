/** Switches `[alert] share-script-handlers` and `[cluster] share-tasks` in the file of a lab's member. */
import { tomlChanges, withTomlChange } from '../../member/base/config/toml-text.ts';
import type { MemberConfigFile } from './configuration.ts';

const path = 'alert.share-script-handlers';

/** The same for a lab's plan. */
export const sharingSetting = { member: 'all', key: path, value: true };

/** The changed file, or null if the member already has that value. */
export function withSharing({ file, values }: Pick<MemberConfigFile, 'file' | 'values'>, isOn: boolean): string | null {
  const isOnNow = values[path]?.text !== 'false';
  return isOnNow === isOn ? null : withTomlChange(file, { path, value: isOn ? null : 'false' });
}

export const shareTasksPath = 'cluster.share-tasks';

export const withSharedTasks = (file: string, isOn: boolean): string =>
  withTomlChange(file, { path: shareTasksPath, value: isOn ? 'true' : null });

/** Goes by the file, because a member that is down has not started with it yet. */
export const hasSharedTasks = (file: string): boolean => tomlChanges(file, withSharedTasks(file, true)).length === 0;
