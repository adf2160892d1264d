/** Runs the example in each core's main file exactly as written. */
import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { createAlerts } from '../../alerts/alerts.ts';
import { publication } from '../../alerts/testing/publications.ts';
import { present } from '../../base/errors/assert.ts';
import { memberId } from '../../base/cluster/ids.ts';
import { seededRandom } from '../../base/cores/random.ts';
import { ok } from '../../base/errors/result.ts';
import { createCluster } from '../../cluster/cluster.ts';
import { ownVersionRanges } from '../../cluster/versions.ts';
import { createGossip } from '../../gossip/gossip.ts';
import { lanSettings } from '../../gossip/settings.ts';

/**
 * Runs the code example in a file's header comment. Returns the kinds of the outputs that it passes to `perform`, and
 * the times that it passes to `wakeAt`.
 */
function run(file: string, given: Readonly<Record<string, unknown>>): { performed: string[]; wakesMs: number[] } {
  const source = readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8');
  const example = present(/^ \* ```js\n(.*?)^ \* ```$/ms.exec(source)?.[1], 'an example').replace(/^ \* /gm, '');
  const performed: string[] = [];
  const wakesMs: number[] = [];
  const random = seededRandom(1);
  runInNewContext(example, {
    random,
    now: () => ({ nowMs: 1_000, wallMs: 1_790_000_000_000 }),
    perform: (outputs: readonly { kind: string }[]) => performed.push(...outputs.map(({ kind }) => kind)),
    wakeAt: (ms: number) => wakesMs.push(ms),
    ...given,
  });
  return { performed, wakesMs };
}

test('gossip connects to the member that it should join', () => {
  const { performed, wakesMs } = run('gossip/gossip.ts', {
    createGossip,
    meta: new Uint8Array(0),
    settings: lanSettings,
  });
  expect(performed).toContain('dial-stream');
  expect(wakesMs).toEqual([expect.any(Number)]);
});

test('the cluster saves its identity before it calls the member that it should add', () => {
  const options = {
    addresses: { gossip: '10.0.0.1:9090', rpc: '10.0.0.1:9091', api: '10.0.0.1:9092' },
    roles: ['worker'],
    versions: ownVersionRanges,
    release: '0.5.0',
    redundancy: 0,
    delayPerMemberMs: 10_000,
    fullSyncIntervalMs: 300_000,
    joinSecret: '',
    isReachableFromOutside: false,
    belongings: () => null,
    mac: (key: string, text: string) => `${key} ${text}`,
    backlog: () => ({ undelivered: 0, isDone: true }),
    clusteringRefusal: null,
    importedIds: null,
    random: seededRandom(1),
    rows: () => [],
  };
  const { performed } = run('cluster/cluster.ts', { createCluster, options });
  expect(performed.filter((kind) => kind === 'persist' || kind === 'call')).toEqual(['persist', 'call']);
});

test("alerts pass a published event to its topic's handler", () => {
  const options = {
    self: memberId('f74f3547-efaf-4e6e-8b05-fb12b19f8287'),
    persistTopics: true,
    handlerRetryForMs: 0,
    prepareHandler: () => ok({ effect: { kind: 'send', concurrency: 1, timeoutMs: 30_000 }, matches: null }),
  };
  const { performed } = run('alerts/alerts.ts', { createAlerts, options, publication: publication({ topic: 'cpu' }) });
  expect(performed).toContain('attempt');
});
