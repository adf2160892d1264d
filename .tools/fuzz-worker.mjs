// Runs the cases for fuzz.mjs in a separate process, so that a case that never finishes can be stopped.
import { Session } from 'node:inspector/promises';
import { caseSeed } from '../member/pipeline/testing/fuzz/draw.ts';
import { randomCase } from '../member/pipeline/testing/fuzz/fuzz-case.ts';
import { nodesOf } from '../member/pipeline/testing/fuzz/fuzz-script.ts';
import { playFuzzCase } from '../member/pipeline/testing/fuzz/play-fuzz-case.ts';

/** Identifies a failure by its source location and its message, ignoring any numbers in the message. */
function signatureOf(error) {
  const place = /\n\s+at (?:assert|present)?.*?\n?\s+at ([^\n]*)/.exec(error.stack ?? '')?.[1] ?? '';
  return `${String(error.message ?? error)
    .replace(/\d+/g, 'N')
    .slice(0, 120)} at ${place.replace(/:\d+:\d+|\(.*\//g, '')}`;
}

function play(fuzzCase, sweeps = false) {
  try {
    return { result: playFuzzCase(fuzzCase, sweeps) };
  } catch (error) {
    return { failure: { signature: signatureOf(error), stack: error.stack ?? String(error) } };
  }
}

const session = new Session();
session.connect();

/**
 * Frees as much memory as possible. `gc()` is not enough, because it doesn't evict anything from V8's cache of compiled
 * code. Every lambda's code would stay there, and the heap would appear to grow.
 */
function collect() {
  return session.post('HeapProfiler.collectGarbage');
}

async function runCases({ seed, from, count, checkEvery }) {
  const nodes = {};
  const totals = { cases: 0, points: 0, refused: 0, 'not started': 0, ended: 0, ran: 0 };
  const failures = [];
  for (let index = from; index < from + count; index++) {
    process.send({ kind: 'case', index });
    const fuzzCase = randomCase(seed, index);
    const { result, failure } = play(fuzzCase);
    totals.cases++;
    if (failure !== undefined) failures.push({ index, ...failure });
    else {
      totals[result.outcome]++;
      totals.points += result.points;
      if (result.outcome === 'ran' || result.outcome === 'ended')
        for (const name of nodesOf(fuzzCase.script)) nodes[name] = (nodes[name] ?? 0) + 1;
      const again = caseSeed(seed, index) % checkEvery === 0 ? play(randomCase(seed, index), true).result : result;
      if (again?.digest !== result.digest)
        failures.push({
          index,
          signature: 'not deterministic',
          stack: 'played again with sweeps, the case ends differently',
        });
    }
  }
  await collect();
  const { rss, heapUsed } = process.memoryUsage();
  process.send({ kind: 'done', totals, nodes, failures, memory: { rss, heapUsed } });
}

process.on('message', (message) => {
  if (message.kind === 'run') void runCases(message);
  else process.send({ kind: 'played', ...play(message.fuzzCase) });
});
process.on('disconnect', () => process.exit(0));
