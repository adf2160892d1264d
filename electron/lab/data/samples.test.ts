import { fileURLToPath } from 'node:url';
import { expect, test, vi } from 'vitest';
import { ok } from '../../../member/base/errors/result.ts';
import { stubClient } from '../../deploy/testing/stub-client.ts';
import { defineHandlers, readSamples } from './samples.ts';

/**
 * Simulates a member whose stored copy of the sample handler is `handler`. Returns the changes that the lab sends to
 * that member at startup.
 */
async function changesTo(handler: object): Promise<unknown[]> {
  const answer = vi.fn(() => handler);
  const client = stubClient(answer);
  const samples = await readSamples(
    fileURLToPath(new URL('../../../resources', import.meta.url)),
    'http://127.0.0.1:2',
  );
  expect(await defineHandlers(samples, client)).toEqual(ok(undefined));
  return answer.mock.calls.flatMap(([request]) => request.json ?? []);
}

const edited = (url: string) => ({ id: 'inbox', kind: 'post', match: 'changed()', options: { url, timeout: 5 } });

test("keeps the user's changes to the sample handler", async () => {
  expect(await changesTo(edited('http://127.0.0.1:8080/mine'))).toEqual([]);
  expect(await changesTo({ id: 'inbox', kind: 'slack', options: null })).toEqual([]);
});
