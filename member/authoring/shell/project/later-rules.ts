/** A project that passed `check` must still pass after an upgrade. So a new rule warns only from a new version of the settings on. */
import { fileOf, type CheckedFile, type FileFinding } from './source-file.ts';

/** The first version of a project's settings in which a rule is a warning. Rules that are not listed warn in all versions. */
const firstVersions: ReadonlyMap<string, number> = new Map([
  ['written-back', 4],
  ['one-row', 4],
  ['no-period', 4],
  ['cut-interval', 4],
  ['deleted-count', 4],
  ['query-duration', 4],
  ['query-database', 4],
  ['quoted-star', 5],
  ['ungrouped-id', 5],
  ['no-condition', 6],
  ['level-twice', 6],
]);

/** Turns the warnings of rules that are newer than the project into notes. */
export function findingsForVersion(findings: readonly FileFinding[], version: number): readonly FileFinding[] {
  return findings.map((finding) =>
    finding.severity === 'warning' && version < (finding.since ?? firstVersions.get(finding.rule) ?? 1)
      ? { ...finding, severity: 'note', warnsLater: true }
      : finding,
  );
}

export function fileForVersion(file: CheckedFile, version: number): CheckedFile {
  const { findings, warnings = [] } = fileOf(file, file.definition, findingsForVersion(file.findings, version));
  return { ...file, findings, warnings };
}
