/** Runs the pre-rollout checks. Only GET requests are sent to the cluster. */
import { execFile } from 'node:child_process';
import { z } from 'zod';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { rolloutCheck, type RolloutCheck } from '../../contract/connections.ts';
import { childEnvironment } from '../../lab/processes/child-environment.ts';
import { databaseChecks, receivedPlaces, scriptOf } from './checks.ts';
import { withChecks, withDependentsBlocked, type Change } from './merge.ts';
import type { RolloutMember } from './rollout.ts';

/**
 * Adds the check results to each change. `program` is the path of a helper that compiles the scripts in a child
 * process, because this process does not include the TICKscript engine.
 */
export async function checkChanges(
  changes: readonly Change[],
  members: readonly RolloutMember[],
  program: string,
): Promise<Result<readonly Change[], string>> {
  // The same change can result in a different script or different variables on each member. Compile each distinct
  // version once.
  const versions = changes.flatMap((change) => {
    const distinct = new Map(change.steps.map(({ wanted }) => [JSON.stringify(wanted), wanted]));
    return [...distinct.values()].map((wanted) => ({ change, kind: change.kind, wanted }));
  });
  const scripts = versions.map(scriptOf);
  const compiled = await compile(program, scripts);
  if (!compiled.ok) return compiled;
  const received = await receivedBy(members);
  const cluster = members.map(({ before }) => before);
  const checksOf = (change: Change): readonly RolloutCheck[] =>
    versions.flatMap((version, index) =>
      version.change === change
        ? [...(compiled.value[index] ?? []), ...databaseChecks(version, cluster, received)]
        : [],
    );
  return ok(withDependentsBlocked(changes.map((change) => withChecks(change, checksOf(change)))));
}

const compileLimitMs = 60_000;
const answerSchema = z.array(rolloutCheck.omit({ of: true }));

/**
 * Compiles the scripts in a child process. Returns one list of check results per script, in the same order. The list is
 * empty for a null script.
 */
function compile(
  program: string,
  scripts: readonly ReturnType<typeof scriptOf>[],
): Promise<Result<readonly (readonly RolloutCheck[])[], string>> {
  const given = scripts.filter((script) => script !== null);
  if (given.length === 0) return Promise.resolve(ok([]));
  const options = { env: childEnvironment(), maxBuffer: 64 << 20, timeout: compileLimitMs, windowsHide: true };
  return new Promise((resolve) => {
    const child = execFile(process.execPath, [program], options, (error, stdout, stderr) => {
      if (error !== null) return resolve(err(`the scripts could not be checked: ${stderr.trim() || error.message}`));
      const results = answerSchema.parse(JSON.parse(stdout)).values();
      resolve(
        ok(
          scripts.map((script) => {
            const result = script === null ? undefined : results.next().value;
            return result === undefined ? [] : [{ of: 'script', ...result }];
          }),
        ),
      );
    });
    // Writing fails if the program exits before reading all its input. Ignore that error, because the `execFile`
    // callback above reports the cause.
    child.stdin?.on('error', () => undefined);
    child.stdin?.end(JSON.stringify(given));
  });
}

/**
 * The `database.retention-policy` pairs for which any member has received points. Null if no member exposes its
 * statistics.
 */
async function receivedBy(members: readonly RolloutMember[]): Promise<ReadonlySet<string> | null> {
  const read = await Promise.all(
    members.map(async ({ api }) => {
      const answer = await api.call('GET', '/debug/vars');
      return answer.ok && answer.value.body.ok ? receivedPlaces(answer.value.body.value) : null;
    }),
  );
  const known = read.filter((places) => places !== null);
  return known.length === 0 ? null : new Set(known.flat());
}
