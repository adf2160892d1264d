import { expect, test } from 'vitest';
import { noOpinion, type OpinionsAnswer } from '../../alerts/publishing/opinions.ts';
import {
  answerQuestions,
  getArrivals,
  getBatchRuns,
  getCopyOffers,
  getCopyPage,
  getInputAges,
  getOpinionsAndWitnesses,
  getWatchedGroups,
  getWholeWrites,
  type Answerers,
  type PeerQuestion,
} from './questions.ts';

const group = { task: 'cpu', topic: 'ops', node: 0, group: 'host=a', event: 'a', time: 60 };
const writes = { task: 'cpu', writer: 'w', results: [{ group: 'host=a', time: 60, warmAt: 120 }] };
const witness = { group: 'g', topic: 'ops', event: 'a', level: 'CRITICAL', placeNs: '1', isHeld: false } as const;
const pageOf = { task: 'cpu', key: 'k', pass: 'p', page: 0, leastAgeMs: 0, groups: [], starts: [] };

const answerers: Answerers = {
  opinion: () => noOpinion,
  witnesses: () => [witness],
  arrival: () => ({ agoMs: 7 }),
  inputAgeMs: (task) => (task === 'cpu' ? 500 : null),
  watchedGroups: () => [],
  wholeWrites: () => ({ whole: [0], hasWritten: true }),
  batchRuns: () => [],
  copyOffer: () => ({ ageMs: 9 }),
  copyPage: () => 'page',
};

function ask<Answer>({ request, read }: PeerQuestion<Answer>): Answer {
  return read(answerQuestions(request, answerers));
}

// The simulator's seeds rarely ask these three, so its digests don't protect them.
test('asks for input ages, witnesses and whole writes in the fields that 0.9.0 reads', () => {
  const empty = { kind: 'opinions', questions: [], sources: [] };

  expect(getInputAges(['cpu']).request).toEqual({ ...empty, sources: [{ db: '', rp: 'cpu' }] });
  expect(getOpinionsAndWitnesses([group], true).request).toEqual({
    ...empty,
    questions: [group],
    wantsWitnesses: true,
  });
  expect(getWholeWrites(writes).request).toEqual({ ...empty, writes });
});

test('tells the input of a task from the arrivals of a database', () => {
  expect(ask(getInputAges(['cpu', 'idle']))).toEqual([500, null]);
  expect(ask(getArrivals([{ db: 'telegraf', rp: 'cpu' }]))).toEqual([{ agoMs: 7 }]);
});

test('gives witnesses only to a member that wants them', () => {
  expect(ask(getOpinionsAndWitnesses([group], true))).toEqual({ opinions: [noOpinion], witnesses: [witness] });
  expect(ask(getOpinionsAndWitnesses([group], false))).toEqual({ opinions: [noOpinion], witnesses: [] });
});

test('reads whole writes, offers and pages from their own fields', () => {
  expect(ask(getWholeWrites(writes))).toEqual({ whole: [0], hasWritten: true });
  expect(ask(getCopyOffers([{ task: 'cpu', key: 'k' }]))).toEqual([{ ageMs: 9 }]);
  expect(ask(getCopyPage(pageOf))).toBe('page');
});

test('reads the answer of a member that is too old for a question as empty', () => {
  const old: OpinionsAnswer = { kind: 'opinions', opinions: [], arrivals: [] };

  expect(getOpinionsAndWitnesses([], true).read(old).witnesses).toEqual([]);
  expect(getWatchedGroups({ task: 'cpu', lineage: 'l', from: 0 }).read(old)).toEqual([]);
  expect(getWholeWrites(writes).read(old)).toBeNull();
  expect(getBatchRuns(['cpu']).read(old)).toEqual([]);
  expect(getCopyOffers([{ task: 'cpu', key: 'k' }]).read(old)).toEqual([]);
  expect(getCopyPage(pageOf).read(old)).toBe('');
});
