import { expect, test } from 'vitest';
import { A, B, Bench, handler, sends, topicOwnedBy } from './testing/bench.ts';
import { publication } from './testing/publications.ts';

function joined(self, topic) {
  const bench = new Bench(self);
  bench.step({ kind: 'handlers', specs: [handler(topic, 'h')] });
  bench.join();
  return bench;
}

const publish = (bench, topic, event) => bench.step({ kind: 'publish', publication: publication({ topic, event }) });
const completionsFor = (to, outputs) =>
  sends(outputs).filter((call) => call.to === to && call.message.kind === 'completions');

test('one call carries all that was completed during the call before', () => {
  const topic = topicOwnedBy(A, B);
  const bench = joined(A, topic);
  const outputs = Array.from({ length: 1_000 }, (_, host) => {
    publish(bench, topic, `h${host}`);
    return bench.endAttempts();
  });
  const [first, ...others] = completionsFor(B, outputs.flat());
  expect([first.message.completions.length, others.length]).toEqual([1, 0]);
  const [second] = completionsFor(
    B,
    bench.step({ kind: 'answer', from: B, token: first.token, message: { kind: 'accepted' } }),
  );
  expect(second.message.completions.length).toBe(999);
});

test('a completion that is known already does not make the waiting events look passed over', () => {
  const topic = topicOwnedBy(B, A);
  const [owner, bench] = [joined(B, topic), joined(A, topic)];
  publish(owner, topic, 'first');
  const [{ message }] = completionsFor(A, owner.endAttempts());
  for (const event of ['first', 'second']) publish(bench, topic, event);
  const outputs = [1, 2, 3].flatMap((token) => [
    ...bench.step({ kind: 'request', from: B, token, message }),
    ...bench.pass(900),
  ]);
  const asks = (all) => sends(all).filter((call) => call.message.kind === 'ask');
  expect(asks(outputs)).toEqual([]);
  expect(asks(bench.pass(200)).length).toBe(1);
});
