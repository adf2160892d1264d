/** Switches `[alert] share-script-handlers` and `[cluster] share-tasks` in the file of a lab's member. */
import { withTomlChange } from '../../member/base/toml-text.ts';
import type { MemberConfigFile } from './configuration.ts';

const path = 'alert.share-script-handlers';
export const shareTasksPath = 'cluster.share-tasks';

/** `share-script-handlers` for a lab's plan. */
export const sharingSetting = { member: 'all', key: path, value: true };

export const hasOption = ({ values }: Pick<MemberConfigFile, 'values'>, option: string): boolean =>
  values[option]?.text === 'true';

/** The changed file, or null if the member already has that value. */
export function withSharing(
  config: Pick<MemberConfigFile, 'file' | 'values'>,
  isOn: boolean,
  option = path,
): string | null {
  return hasOption(config, option) === isOn
    ? null
    : withTomlChange(config.file, { path: option, value: isOn ? 'true' : null });
}
