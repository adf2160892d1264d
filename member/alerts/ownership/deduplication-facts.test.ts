import { expect, test } from 'vitest';
import { A, attempts, B, Bench, C, emptySync, handler, sends, topicOwnedBy, view } from '../testing/bench.ts';
import { publication } from '../testing/publications.ts';

const topic = topicOwnedBy(A, B);
const event = (second, level = 'CRITICAL') => ({
  kind: 'publish',
  publication: publication({ topic, level, kind: 'change', timeNs: BigInt(second) * 1_000_000_000n }),
});
const withoutA = {
  redundancy: 1,
  ownersVersion: 2,
  members: [A, B, C].map((id) => ({ id, status: 'alive', mayOwn: id !== A })),
};

/** A sends CRITICAL as the only owner. Then B owns the topic, and hands it back. Their sync ends after `syncMs`. */
function afterHandover(syncMs) {
  const bench = new Bench(A);
  bench.step({ kind: 'handlers', specs: [handler(topic, 'h')] });
  bench.join({ redundancy: 1 });
  bench.step(event(1));
  expect(bench.attempts()).toEqual(['h cpu OK>CRITICAL']);
  bench.endAttempts();
  const calls = [withoutA, { redundancy: 1, ownersVersion: 3 }].flatMap((changes) =>
    sends(bench.step({ kind: 'members', view: view(changes) })),
  );
  bench.pass(syncMs ?? 0);
  for (const { to, token, message } of calls)
    if (message.kind === 'sync' && (to === C || syncMs !== null)) bench.step(emptySync(to, token));
  bench.nowMs += 100;
  return bench;
}

function killFormerOwner(bench) {
  bench.step({ kind: 'members', view: view({ redundancy: 1, ownersVersion: 3 }, { [B]: 'dead' }) });
  bench.nowMs += 100;
}

test.for([null, 0])('sends the same level once more if a former owner has died, with a sync after %s ms', (syncMs) => {
  const bench = afterHandover(syncMs);
  killFormerOwner(bench);
  expect(attempts(bench.step(event(2)))).toEqual(['h cpu CRITICAL>CRITICAL']);
  bench.endAttempts();
  expect(attempts([...bench.step(event(3)), ...bench.pass(5_000)])).toEqual([]);
});

test('drops the same level if it knows what the former owner has sent', () => {
  const bench = afterHandover(2_000);
  killFormerOwner(bench);
  expect(attempts([...bench.step(event(2)), ...bench.pass(5_000)])).toEqual([]);
});

test.for([
  ['OK', 1],
  ['CRITICAL', 0],
])('asks a former owner, whose report of %s is still on its way, and sends CRITICAL %i times', ([level, count]) => {
  const former = new Bench(B);
  former.step({ kind: 'handlers', specs: [handler(topic, 'h')] });
  former.join(withoutA);
  former.step(event(2, level));
  former.endAttempts();

  const bench = afterHandover(0);
  const sent = [...bench.step(event(3))];
  for (const { to, token, message } of sends(sent).filter((call) => call.to === B && call.message.kind === 'ask')) {
    const answer = former.step({ kind: 'request', from: A, token, message }).find(({ kind }) => kind === 'acknowledge');
    sent.push(...bench.step({ kind: 'answer', from: to, token, message: answer.message }));
  }
  expect(attempts([...sent, ...bench.pass(1_000)])).toEqual(Array(count).fill('h cpu OK>CRITICAL'));
});
