/** A new task whose files name no database gets one by default, and a deployed task keeps its own. This module says what follows. */
import type { ProjectFinding } from '../../../member/api/project.ts';
import { isErrorOf } from '../../../member/base/errors/error-words.ts';
import type { Change, Member } from '../change.ts';
import { isTask } from '../definition.ts';
import type { ProjectEntry } from './project-changes.ts';

/** Says if a new task's database is missing. Call this after the checks of databases and the trial, whose findings it reads. */
export function withGuessedDatabases(
  changes: readonly Change[],
  { entries }: { readonly entries: readonly ProjectEntry[] },
): readonly Change[] {
  const guessing = new Set(entries.filter(({ guessesDatabase }) => guessesDatabase).map(({ authored }) => authored.id));

  return changes.map((change) => {
    const { id, state, authored, checks } = change;
    if (!isTask(authored) || state !== 'new' || !guessing.has(id)) return change;

    const doubt = databaseDoubt(change);
    if (doubt === null) return change;

    const place = authored.dbrps.map(({ db, rp }) => `${db}.${rp}`).join();
    const remedy = "Add a dbrp statement to the script, or set dbrp in the environment's file.";
    const text = `No file of this task names its database, so it will read ${place}. ${doubt}. ${remedy}`;

    const guess = { of: 'database', result: 'note', text, isWarning: true } as const;
    return { ...change, checks: [...checks.filter(({ of }) => of !== 'database'), guess] };
  });
}

/** What the checks have found against the task's database. Null if it seems to exist. */
function databaseDoubt({ checks }: Change): string | null {
  const isMissing = checks.some(({ skipped }) => isErrorOf('no-database', skipped?.cause ?? ''));
  if (isMissing) return 'InfluxDB has no such database';

  // A trial that has run has found the database.
  const isTried = checks.some(
    ({ of, skipped }) => of === 'data' && (skipped === undefined || skipped.lacksData === true),
  );
  const isUnused = checks.some(({ of, result }) => of === 'database' && result !== 'good');
  return isUnused && !isTried ? 'Nothing shows that the cluster gets points for it' : null;
}

/** `check` has judged each `from()` by the default database. This judges it again, by those that the members have. */
export function withDeployedDatabases(
  findings: readonly ProjectFinding[],
  entries: readonly ProjectEntry[],
  members: readonly Pick<Member, 'before'>[],
): readonly ProjectFinding[] {
  return findings.flatMap((finding) => {
    const { path, asksFor } = finding;
    if (asksFor === undefined) return finding;

    const entry = entries.find(({ paths, guessesDatabase }) => guessesDatabase === true && paths.includes(path));
    const deployed = members.flatMap(({ before }) => before.tasks.filter(({ id }) => id === entry?.authored.id));
    if (deployed.length === 0) return finding;

    const fits = ({ db, rp }: typeof asksFor): boolean =>
      [db, ''].includes(asksFor.db) && [rp, ''].includes(asksFor.rp);
    const starved = deployed.find(({ dbrps }) => !dbrps.some(fits));
    if (starved === undefined) return [];

    const asked = [asksFor.db, asksFor.rp].filter(Boolean).join('.');
    const places = starved.dbrps.map(({ db, rp }) => `${db}.${rp}`).join(' and ');
    const text = `${path}: No point gets through the from() for ${asked}, because the deployed task reads only ${places}. Add a dbrp statement.`;
    return { ...finding, text };
  });
}
