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
