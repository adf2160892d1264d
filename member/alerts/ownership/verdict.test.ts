import { expect, test } from 'vitest';
import { A, attempts, B, Bench, C, emptySync, handler, sends, topicOwnedBy, view } from '../testing/bench.ts';
import { publication } from '../testing/publications.ts';

const topic = topicOwnedBy(A, B);
const critical = (second) => ({
  kind: 'publish',
  publication: publication({ topic, kind: 'change', timeNs: BigInt(second) * 1_000_000_000n }),
});

/** A sends CRITICAL as the only owner. Then B owns the topic for a while, hands it back, and dies. */
function afterHandover(hasSynced) {
  const bench = new Bench(A);
  bench.step({ kind: 'handlers', specs: [handler(topic, 'h')] });
  bench.join({ redundancy: 1 });
  bench.step(critical(1));
  expect(bench.attempts()).toEqual(['h cpu OK>CRITICAL']);
  bench.endAttempts();
  const members = [A, B, C].map((id) => ({ id, status: 'alive', mayOwn: id !== A }));
  const calls = [{ ownersVersion: 2, members }, { ownersVersion: 3 }].flatMap((changes) =>
    sends(bench.step({ kind: 'members', view: view({ redundancy: 1, ...changes }) })),
  );
  for (const { to, token, message } of calls)
    if (message.kind === 'sync' && (to === C || hasSynced)) bench.step(emptySync(to, token));
  bench.nowMs += 100;
  bench.step({ kind: 'members', view: view({ redundancy: 1, ownersVersion: 3 }, { [B]: 'dead' }) });
  bench.nowMs += 100;
  return bench;
}

test('sends the same level once more if a former owner has died before a sync', () => {
  const bench = afterHandover(false);
  expect(attempts(bench.step(critical(2)))).toEqual(['h cpu CRITICAL>CRITICAL']);
  bench.endAttempts();
  expect(attempts([...bench.step(critical(3)), ...bench.pass(5_000)])).toEqual([]);
});

test('drops the same level if it knows what the former owner has sent', () => {
  const bench = afterHandover(true);
  expect(attempts([...bench.step(critical(2)), ...bench.pass(5_000)])).toEqual([]);
});
