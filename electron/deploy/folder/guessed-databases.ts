/** A new task whose files name no database gets one by default. This module says so if that one is missing. */
import { isErrorOf } from '../../../member/base/error-words.ts';
import { everyWayVersion } from '../../../member/base/format-version.ts';
import type { Change } from '../change.ts';
import { isTask } from '../definition.ts';
import type { PlanSource } from './project-plan.ts';

/** Adds that remark to the changes. Call this after the checks of databases and the trial, whose findings it reads. */
export function withGuessedDatabases(
  changes: readonly Change[],
  { entries, project: { version } }: Pick<PlanSource, 'entries' | 'project'>,
): readonly Change[] {
  const guessing = new Set(entries.filter(({ guessesDatabase }) => guessesDatabase).map(({ authored }) => authored.id));
  const isLatest = version >= everyWayVersion;

  return changes.map((change) => {
    const { id, state, authored, checks } = change;
    if (!isTask(authored) || state !== 'new' || !guessing.has(id)) return change;

    const doubt = databaseDoubt(change);
    if (doubt === null) return change;

    const place = authored.dbrps.map(({ db, rp }) => `${db}.${rp}`).join();
    const alternative = isLatest ? ", or set dbrp in the environment's file" : '';
    const remedy = `Add a dbrp statement to the script${alternative}.`;
    const text = `No file of this task names its database, so it will read ${place}. ${doubt}. ${remedy}`;

    const guess = { of: 'database', result: 'note', text, ...(isLatest && { isWarning: true }) } as const;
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
