/**
 * Sends one test alert to a topic. The API has no call for that, so this defines a task that alerts on every point. It
 * then writes one point to a database that only this task reads, and deletes the task. The alert itself is treated like
 * any other.
 */
import { randomBytes } from 'node:crypto';
import type { ApiClient, ApiResult } from '../../member/api/client.ts';
import { deleteTask } from '../../member/api/routes/tasks.ts';
import { clearEvent } from '../../member/api/routes/topics.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import type { MemberEndpoint } from '../watch/member-endpoint.ts';
import { defineMissingTask } from './data/define-missing.ts';

export async function sendTestAlert(
  endpoint: MemberEndpoint,
  topic: string,
  timeNs: bigint,
): Promise<Result<void, string>> {
  if (!/^[-._:\p{L}0-9]+$/u.test(topic))
    return err(`a topic may have letters, digits, "-", ".", "_" and ":", not ${JSON.stringify(topic)}`);

  const id = `lab_test_${randomBytes(4).toString('hex')}`;
  const script = [
    'stream',
    "    |from()\n        .measurement('lab_test')",
    `    |alert()\n        .id('test')\n        .message('Test alert from the lab')\n        .info(lambda: TRUE)\n        .topic('${topic}')`,
  ].join('\n');

  const defined = await defineMissingTask(endpoint.api, {
    id,
    type: 'stream',
    dbrps: [{ db: id, rp: 'autogen' }],
    script,
    status: 'enabled',
  });
  if (!defined.ok) return defined;

  const written = await endpoint.write(id, 'autogen', `lab_test value=1 ${timeNs}\n`);
  // A member responds to a write only after its tasks have received the point, so the task can be deleted right away.
  const deleted = await endpoint.api.send(deleteTask(id));
  if (!written.ok) return written;
  return deleted.ok ? ok(undefined) : err(deleted.error.message);
}

/** The alert's task is gone, so nothing else would end it. Its handlers get an OK. */
export function clearTestAlert(api: ApiClient, topic: string): Promise<ApiResult> {
  return api.send(clearEvent(topic, 'test'), { timeoutMs: 30_000 });
}
