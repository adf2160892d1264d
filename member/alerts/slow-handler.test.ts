import { expect, test } from 'vitest';
import { A, attempts, B, Bench, handler, topicOwnedBy } from './testing/bench.ts';
import { publication } from './testing/publications.ts';

const topic = topicOwnedBy(A, B);

/** `chat` answers at once. `pager` does so until it is made slow, and again when it catches up. */
function twoHandlers() {
  const bench = new Bench(A);
  bench.step({ kind: 'handlers', specs: [handler(topic, 'chat'), handler(topic, 'pager')] });
  bench.join();
  const told = [];
  let unanswered = null;
  const answer = ({ attempt }) => take(bench.step({ kind: 'attempted', attempt, failure: null, durationMs: 1 }));
  const take = (outputs) => {
    told.push(...attempts(outputs));
    for (const one of outputs.filter(({ kind }) => kind === 'attempt'))
      if (one.handler.id === 'pager' && unanswered !== null) unanswered.push(one);
      else answer(one);
  };
  return {
    change: (event, level, second) => {
      const timeNs = (1_700_000_000n + BigInt(second)) * 1_000_000_000n;
      take(bench.step({ kind: 'publish', publication: publication({ topic, event, level, timeNs, kind: 'change' }) }));
    },
    slowDown: () => (unanswered = []),
    catchUp: () => {
      const waiting = unanswered;
      unanswered = null;
      for (const one of waiting) answer(one);
    },
    levels: (id) => told.filter((line) => line.startsWith(`${id} db`)).map((line) => line.split('>')[1]),
  };
}

test.each(['the last recovery', 'another alert'])(
  'a handler that is busy with %s drops a repeated OK from a clock that is ahead, as the other has',
  (busyWith) => {
    const { change, slowDown, catchUp, levels } = twoHandlers();
    change('db', 'CRITICAL', 1);
    if (busyWith === 'the last recovery') slowDown();
    change('db', 'OK', 2);
    if (busyWith === 'another alert') slowDown();
    change('web', 'CRITICAL', 2);
    change('db', 'OK', 100);
    change('db', 'CRITICAL', 3);
    catchUp();
    const right = ['CRITICAL', 'OK', 'CRITICAL'];
    expect([levels('chat'), levels('pager')]).toEqual([right, right]);
  },
);
