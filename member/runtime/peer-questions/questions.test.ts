import { expect, test } from 'vitest';
import { noOpinion } from '../../alerts/publishing/opinions.ts';
import {
  answerQuestions,
  getArrivals,
  getCopyOffers,
  getCopyPage,
  getInputAges,
  getWholeWrites,
  type Answerers,
  type PeerQuestion,
} from './questions.ts';

const writes = { task: 'cpu', writer: 'w', results: [{ group: 'host=a', time: 60, warmAt: 120 }] };
const pageOf = { task: 'cpu', key: 'k', pass: 'p', page: 0, leastAgeMs: 0, groups: [], starts: [] };

const answerers: Answerers = {
  opinion: () => noOpinion,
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

// The simulator's seeds rarely ask these two, so its digests don't protect them.
test('asks for input ages and whole writes in the fields that 0.10.0 reads', () => {
  const empty = { kind: 'opinions', questions: [], sources: [] };

  expect(getInputAges(['cpu']).request).toEqual({ ...empty, sources: [{ db: '', rp: 'cpu' }] });
  expect(getWholeWrites(writes).request).toEqual({ ...empty, writes });
});

test('tells the input of a task from the arrivals of a database', () => {
  expect(ask(getInputAges(['cpu', 'idle']))).toEqual([500, null]);
  expect(ask(getArrivals([{ db: 'telegraf', rp: 'cpu' }]))).toEqual([{ agoMs: 7 }]);
});

test('reads whole writes, offers and pages from their own fields', () => {
  expect(ask(getWholeWrites(writes))).toEqual({ whole: [0], hasWritten: true });
  expect(ask(getCopyOffers([{ task: 'cpu', key: 'k' }]))).toEqual([{ ageMs: 9 }]);
  expect(ask(getCopyPage(pageOf))).toBe('page');
});
