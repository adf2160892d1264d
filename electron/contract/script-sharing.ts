/** Switches `[alert] share-script-handlers` in the file of a lab's member. */
import { withTomlChange } from '../../member/base/toml-text.ts';
import type { MemberConfigFile } from './configuration.ts';

const path = 'alert.share-script-handlers';

/** The same for a lab's plan. */
export const sharingSetting = { member: 'all', key: path, value: true };

/** The changed file, or null if the member already has that value. */
export function withSharing({ file, values }: Pick<MemberConfigFile, 'file' | 'values'>, isOn: boolean): string | null {
  return (values[path]?.text === 'true') === isOn ? null : withTomlChange(file, { path, value: isOn ? 'true' : null });
}
