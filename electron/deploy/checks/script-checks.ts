/** Checks the new versions of definitions: whether they compile, suit an original, and read a database that is in use. */
import { isUnavailable } from '../../../member/api/client.ts';
import { getCluster } from '../../../member/api/routes/cluster.ts';
import { getDebugVars } from '../../../member/api/routes/server.ts';
import { present } from '../../../member/base/errors/assert.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { RolloutCheck } from '../../contract/connections.ts';
import type { HandlerToCheck, JobOutput, OriginalRelease, ScriptToCheck } from '../../contract/jobs.ts';
import type { JobPrograms } from '../../system/jobs/start-program.ts';
import type { Change, ChecksByChange, Member } from '../change.ts';
import { isHandler, type Definition } from '../definition.ts';
import type { ReachedMember } from '../server/reached-member.ts';
import { couldNotCheck } from '../server/read-failure.ts';
import { runCheckJob } from './check-job.ts';
import { databaseChecks, placesReadBy, receivedPoints, scriptToCheck } from './checks.ts';

/** One version that a change gives to some members. The results of its checks are collected in `checks`. */
interface Version {
  readonly change: Change;
  readonly kind: Change['kind'];
  readonly wanted: Definition;
  readonly checks: RolloutCheck[];
}

/** Runs these checks for all changes. */
export async function checkScripts(
  changes: readonly Change[],
  members: readonly (Member & ReachedMember)[],
  programs: JobPrograms,
): Promise<Result<ChecksByChange, string>> {
  const versions = changes.flatMap(distinctVersions);
  if (versions.length === 0) return ok(new Map());

  const scripts = versions.filter(({ kind }) => kind !== 'handler');
  if (scripts.length > 0) {
    const compiled = await runCheckJob(programs, 'compile', scripts.map(scriptOf));
    if (!compiled.ok) return compiled;
    addResults(scripts, 'script', compiled.value);
  }

  const releases = await fetchOriginalReleases(members);
  if (!releases.ok) return releases;

  for (const release of releases.value) {
    const subjects = versions.map(scriptOrHandlerOf);
    const compared = await runCheckJob(programs, 'compareWithOriginal', { release, subjects });
    if (!compared.ok) return compared;
    addResults(versions, 'original', compared.value);
  }

  await addDatabaseChecks(versions, members);

  const byChange = new Map<Change, readonly RolloutCheck[]>();
  for (const { change, checks } of versions) byChange.set(change, [...(byChange.get(change) ?? []), ...checks]);
  return ok(byChange);
}

/** The versions that a change results in. Each member may get another script, or other variables. */
function distinctVersions(change: Change): Version[] {
  const definitions = change.steps.flatMap(({ wanted }) => wanted ?? []);
  const distinct = new Map(definitions.map((wanted) => [JSON.stringify(wanted), wanted]));
  return Array.from(distinct.values(), (wanted) => ({ change, kind: change.kind, wanted, checks: [] }));
}

function addResults(versions: readonly Version[], of: RolloutCheck['of'], results: JobOutput<'compile'>): void {
  for (const [index, result] of results.entries()) versions[index]?.checks.push({ of, ...result });
}

function scriptOf(version: Version): ScriptToCheck {
  return present(scriptToCheck(version) ?? undefined, 'the script of a task or template');
}

function scriptOrHandlerOf(version: Version): ScriptToCheck | HandlerToCheck {
  if (!isHandler(version.wanted)) return scriptOf(version);

  const { kind, match, options } = version.wanted;
  return { kind, match, options };
}

/** The releases of the originals among the members. Empty if all are ours. */
async function fetchOriginalReleases(
  members: readonly ReachedMember[],
): Promise<Result<ReadonlySet<OriginalRelease>, string>> {
  const releases = new Set<OriginalRelease>();

  for (const release of await Promise.all(members.map(fetchOriginalRelease))) {
    if (!release.ok) return release;
    if (release.value !== null) releases.add(release.value);
  }

  return ok(releases);
}

/** An original's release, or null for one of our members. One that hides it counts as 1.5, which refuses the most. */
async function fetchOriginalRelease({ api }: ReachedMember): Promise<Result<OriginalRelease | null, string>> {
  const question = 'which Kapacitor runs';

  const cluster = await api.send(getCluster([]));
  if (cluster.ok || cluster.error.code === 'forbidden') return ok(null);
  if (cluster.error.code !== 'not-found') return err(couldNotCheck(question, api, cluster.error));

  const vars = await api.send(getDebugVars(['version']));
  if (vars.ok) return ok(/^v?1\.([6-9]|\d\d)/.test(vars.value.version) ? '1.8' : '1.5');

  const hidesVersion = isUnavailable(vars.error) || vars.error.code === 'malformed';
  return hidesVersion ? ok('1.5') : err(couldNotCheck(question, api, vars.error));
}

async function addDatabaseChecks(
  versions: readonly Version[],
  members: readonly (Member & ReachedMember)[],
): Promise<void> {
  const inUse = placesReadBy(members.map(({ before }) => before));

  // The statistics are long, and matter only for a database that no task reads yet.
  const firstResults = versions.flatMap((version) => databaseChecks(version, inUse, null));
  const hasNewDatabase = firstResults.some(({ result }) => result !== 'good');
  const fed = hasNewDatabase ? await fetchFedDatabases(members) : null;

  for (const version of versions) version.checks.push(...databaseChecks(version, inUse, fed));
}

/** The databases for which any member has received points. Null if no member shows its statistics, which the check says. */
async function fetchFedDatabases(members: readonly ReachedMember[]): Promise<ReadonlySet<string> | null> {
  const answers = await Promise.all(members.map(({ api }) => api.send(getDebugVars(['kapacitor']))));
  const statistics = answers.filter((answer) => answer.ok);
  if (statistics.length === 0) return null;

  return new Set(statistics.flatMap(({ value }) => [...receivedPoints(value).keys()]));
}
