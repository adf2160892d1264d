/** What `check` and `export` say about a project that is older than some of the warnings. */
import { formatVersions } from '../base/format-version.ts';
import { settingsFile } from '../base/project-files.ts';
import type { ProjectFinding } from './project.ts';

/** One line, or none if the newest version would change nothing. */
export function laterWarningLines(findings: readonly Pick<ProjectFinding, 'warnsLater'>[]): readonly string[] {
  const count = findings.filter(({ warnsLater }) => warnsLater).length;
  if (count === 0) return [];

  const notes = count === 1 ? '1 note of check would be a warning' : `${count} notes of check would be warnings`;
  return [`${notes} with version: ${formatVersions.projectSettings} in ${settingsFile}.`];
}
