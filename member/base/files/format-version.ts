/**
 * Checks the version that a stored file or database carries. Data from a newer release is refused as a whole, before
 * its content is validated, because this release would misread it or overwrite what it doesn't understand.
 */
import { isObject } from '../values/shape.ts';

/**
 * The version that this release writes for each kind of file. A file without a version is from release 0.1.0 and
 * counts as version 1. The store's version is in `ownVersionRanges`.
 */
export const formatVersions = {
  plan: 1,
  journal: 1,
  inbox: 1,
  measurements: 1,
  copyRecord: 1,
  changeLog: 1,
  lastRollout: 1,
  settings: 1,
  desktopSettings: 1,
  /** Version 4 lets a tunnel have no port. A file is written in the lowest version that can hold it. */
  connections: 4,
  foundMembers: 1,
  secrets: 1,
  users: 1,
  setAside: 1,
  /**
   * Version 2 adds `scenarios`, version 3 `series` and the incidents of rules, version 4 `joined` and `exercise`,
   * and version 5 an exercise's `explanation` and `receiver`.
   * A profile is written in the lowest version that can hold it.
   */
  profile: 5,
  exercise: 2,
  film: 1,
  scenario: 1,
  scriptTest: 1,
  project: 1,
  projectSettings: 7,
  environment: 1,
  drafts: 1,
  ruleChanges: 1,
  ruleVersions: 1,
} as const;

/** The reason to refuse a parsed file, or undefined if it is not newer. `key` is the property with the version. */
export function newerFile(format: keyof typeof formatVersions, content: unknown, key = 'version'): string | undefined {
  return newerFormat('the file', isObject(content) ? content[key] : undefined, formatVersions[format]);
}

/**
 * The reason to refuse data whose version is `found`, or undefined if it is not newer than `known`. `what` names the
 * data, as in "the store /var/lib/kapacitor/kapacitor.db".
 */
export function newerFormat(what: string, found: unknown, known: number): string | undefined {
  if (typeof found !== 'number' || found <= known) return undefined;
  return (
    `${what} was written by a newer version of Kapacitor Lab (format ${found}; this version reads up to ${known}). ` +
    'It was left unchanged. Update Kapacitor Lab to open it'
  );
}
