import { expect, test } from 'vitest';
import { A, attempts, B, Bench, handler, sends, topicOwnedBy, view } from './testing/bench.ts';
import { publication } from './testing/publications.ts';

const topic = topicOwnedBy(A, B);
const progress = { claim: 1, timeouts: 0, refusedBy: [], sends: {} };

/** The other owner has sent the event to `chat`, and still has it for `pager`. */
function answerAsks(bench, outputs) {
  const handlers = [
    { ...progress, handler: 'chat', state: 'accepted' },
    { ...progress, handler: 'pager', state: 'waiting' },
  ];
  return sends(outputs).flatMap(({ to, token, message }) => {
    if (message.kind !== 'ask') return [];
    const states = message.keys.map((key) =>
      to === B ? { key, state: 'waiting', rank: 1, handlers } : { key, state: 'unknown' },
    );
    return bench.step({
      kind: 'answer',
      from: to,
      token,
      message: { kind: 'states', states, registers: [], held: [] },
    });
  });
}

test("an owner that was restored from a backup doesn't complete an event for a handler that it has not got yet", () => {
  const bench = new Bench(A);
  bench.step({ kind: 'handlers', specs: [handler(topic, 'chat')] });
  bench.step({ kind: 'members', view: view() });
  answerAsks(bench, bench.step({ kind: 'publish', publication: publication({ topic, event: 'db' }) }));
  expect([bench.state.pending.size, bench.state.completed.size]).toEqual([1, 0]);

  bench.step({ kind: 'handlers', specs: [handler(topic, 'chat'), handler(topic, 'pager')] });
  expect(attempts(answerAsks(bench, bench.pass(2_100)))).toEqual(['pager db OK>CRITICAL']);
});
