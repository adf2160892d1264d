/** The `kapacitor-lab.yaml` that `init` and `export` write. */
import { randomBytes } from 'node:crypto';
import { formatVersions } from '../../../member/base/files/format-version.ts';

export function newSettings({ hasId } = { hasId: true }): string {
  const id = `# Marks this project's maintenance windows, so that apply ends one when its file goes. A copy of the project needs another id.
id: rules-${randomBytes(4).toString('hex')}
`;

  return `version: ${formatVersions.projectSettings}
${hasId ? id : ''}# Files and folders that are not loaded, such as archive/.
ignore: []
# The IDs that --prune may delete once they have no file, such as "cpu_*".
prune: []
# With required, plan and apply block a change that they could not try on the recent data in InfluxDB.
trial: optional
`;
}
