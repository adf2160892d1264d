/** Names the members that keep another version of a task than the one that a command has changed. */
import { isDeepStrictEqual } from 'node:util';
import { basePath, clusterPath, sharedTasksPath, wholeTaskPath } from '../../api/paths.ts';
import type { Connection } from '../client/connection.ts';
import { Failure } from '../client/failure.ts';
import { objectOf, objectsOf, textOf } from '../client/shape.ts';
import { warn } from '../client/warn.ts';

/** A frozen member must not hold the command up. */
const otherMemberMs = 5_000;

export async function warnOfOtherVersions(connection: Connection, id: string): Promise<void> {
  const { tasks: shared } = objectOf((await connection.json('GET', sharedTasksPath))['shared']);
  if (Array.isArray(shared) && shared.includes(id)) return;

  const cluster = await connection.json('GET', clusterPath);
  const addresses = objectsOf(cluster['members'])
    .filter((member) => member['id'] !== cluster['member-id'])
    .map((member) => textOf(member, 'api'));
  const own = await fetchVersion(connection, id);
  const answers = await Promise.allSettled(addresses.map((one) => fetchVersion(connection.at(one), id, otherMemberMs)));

  const remedy = 'run versions and restore with its -url, because each member has its own numbers';
  for (const [index, answer] of answers.entries()) {
    const member = `the member ${addresses[index]}`;
    if (answer.status === 'rejected') {
      if (!(answer.reason instanceof Failure)) throw answer.reason;
      warn(`it is unknown which version of ${id} ${member} has: ${answer.reason.message}`);
    } else if (answer.value !== null && !isDeepStrictEqual(answer.value, own))
      warn(`${id} is not shared, and ${member} keeps another version; ${remedy}`);
  }
}

/** Null if the member doesn't have the task. */
async function fetchVersion(connection: Connection, id: string, timeoutMs?: number): Promise<object | null> {
  const path = wholeTaskPath(id);
  const reply = await connection.call({ method: 'GET', path: basePath + path, timeoutMs });
  if (reply.status === 404 && reply.body.includes('no task exists')) return null;

  const { script, vars, dbrps } = connection.objectIn(reply, `GET ${path}`);
  return { script, vars, dbrps };
}
