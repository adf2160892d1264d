import { expect, test } from 'vitest';
import { randomBelow, seededRandom } from '../../base/cores/random.ts';
import { historySnapshot } from '../ownership/delivery-history.ts';
import { Outgoing } from '../step/outgoing.ts';
import { packMatch } from '../matchers/packed-match.ts';
import { readTagTerms } from '../matchers/tag-terms.ts';
import { emptyState } from '../state.ts';
import { fromStoredBlock, toStoredBlock } from './block.ts';
import { noteFilter } from './filter.ts';
import { startOf } from './position.ts';
import { searchHistory } from './search.ts';
import { namesFilter, namesOf } from './terms.ts';

const matchOf = (...tags) => ({ topic: '', id: '', task: '', ...readTagTerms(tags).value });
const result = {
  handler: 'pager',
  kind: 'post',
  outcome: 'accepted',
  ms: 9,
  member: 'm1',
  error: null,
  reason: null,
  hold: null,
};
const change = {
  kind: 'change',
  ms: 5,
  topic: 't',
  event: 'a',
  task: 'k',
  tags: { host: 'a' },
  level: 'CRITICAL',
  previous: 'OK',
  placeNs: '2',
  timeNs: '2',
  message: 'down',
  lastedMs: null,
  member: '',
  isHeld: false,
  handlerCount: 2,
  results: [result],
  counts: [],
};
const silenced = (match) => ({
  kind: 'silenced',
  ms: 1,
  member: 'm1',
  login: 'ada',
  author: '',
  match: packMatch(match),
  subject: 's',
  reason: 'r',
});

test('a stored block gives back every field', () => {
  const hold = { kind: 'silence', id: 's', by: 'ada', reason: 'r' };
  const results = [
    { ...result, member: 'm2', error: 'no', reason: 'why' },
    { ...result, hold },
    { ...result, group: { topic: 'racks', id: 't:g' } },
  ];
  const other = {
    ...change,
    timeNs: '1',
    member: 'm2',
    isHeld: true,
    lastedMs: 7,
    reported: [{ key: 'k', level: 'OK', fromMs: 1, toMs: 2 }],
    results,
    counts: [{ member: 'm1', passed: 1, held: 2 }],
  };
  const tested = [
    { name: 'used', value: 93.4, isBoolean: false },
    { name: 'up', value: 0, isBoolean: true },
  ];
  const notes = [change, other, { ...change, tested }, { ...other, tested }, silenced(matchOf('host=a'))];
  expect(fromStoredBlock(JSON.parse(JSON.stringify(toStoredBlock(notes))))).toEqual(notes);
});

test.for([
  [['host=web-*'], ['host=web-17'], true],
  [['host=web-17'], ['host=web-*'], true],
  [['host=a', 'host=b'], ['host=b'], true],
  [['host!=a'], ['host=b'], true],
  [['host!=a'], ['host=a'], false],
  [['host=a', 'dc=x'], ['host=a'], true],
  [['host=a', 'dc=x'], ['host=a', 'dc=y'], false],
  [['dc=x'], ['host=a'], false],
  [['dc=x'], [], true],
])('a silence for %j is found by a search for %j: %s', ([silence, search, isFound]) => {
  expect(noteFilter(matchOf(...search))(silenced(matchOf(...silence)))).toBe(isFound);
});

/** 40,000 changes, several in each millisecond. The pager's results come late, and so lie in other blocks. */
function filledLog() {
  const state = emptyState({ self: 'm1' });
  const [random, out, late] = [seededRandom(1), new Outgoing(), []];
  const all = Array.from({ length: 40_000 }, (_, index) => {
    const host = `h${randomBelow(random, 2_000)}`;
    const one = { ...change, ms: index >> 3, placeNs: `${index}`, event: host, tags: { host } };
    const outcome = randomBelow(random, 200) === 0 ? 'refused' : 'accepted';
    state.history.log.append(out, { ...one, results: [{ ...result, handler: 'chat' }] });
    if (late.push({ ...one, results: [{ ...result, outcome }] }) > 150) state.history.log.append(out, late.shift());
    return { ...one, outcome };
  });
  for (const note of late) state.history.log.append(out, note);
  const [{ batch }] = out.finish();
  return { state, all, rows: new Map(batch.writes.map(({ table, key, value }) => [`${table}/${key}`, value])) };
}

function reader({ state, rows }) {
  return (filter) => {
    const [found, blocks] = [[], []];
    for (let before = startOf(1e9); before !== null;) {
      const search = { match: matchOf(), outcome: null, fromMs: 0, ...filter, before };
      const row = (table, key) => (table === 'history-blocks' && blocks.push(key), rows.get(`${table}/${key}`));
      const { notes, reached } = searchHistory(state, historySnapshot(state, search), search, row);
      found.push(...notes.map(({ placeNs, results }) => `${placeNs} ${results.length}`));
      before = reached;
    }
    return { found: found.toReversed(), blocks };
  };
}

const filled = filledLog();

test('a search finds each change once, whole and in order, and reads few blocks for one host', () => {
  const [{ all }, read] = [filled, reader(filled)];
  const where = (isWanted) => all.filter(isWanted).map(({ placeNs }) => `${placeNs} 2`);
  const host = read({ match: matchOf('host=h7') });
  expect(host.found).toEqual(where(({ event }) => event === 'h7'));
  expect(host.blocks.length).toBeLessThan(2 * host.found.length + 10);
  expect(read({ outcome: 'refused' }).found).toEqual(where(({ outcome }) => outcome === 'refused'));
  expect(read({ match: matchOf('host=*99') }).found).toEqual(where(({ event }) => event.endsWith('99')));
  expect(read({ fromMs: 4_900 }).found).toEqual(where(({ ms }) => ms >= 4_900));
});

test('a search for a pattern reads only the blocks that have an answer, or that have no list of names', () => {
  const log = { ...filled, rows: new Map(filled.rows) };
  const read = reader(log);
  const word = (id) => read({ match: { ...matchOf(), id } });
  const wanted = log.all.filter(({ event }) => event.includes('1234')).map(({ placeNs }) => `${placeNs} 2`);
  expect(wanted.length).toBeGreaterThan(5);
  expect(word('*1234*').found).toEqual(wanted);
  expect(word('*1234*').blocks.length).toBeLessThanOrEqual(2 * wanted.length);
  for (const id of ['*db*', '*1*h*', '1*']) expect(word(id)).toEqual({ found: [], blocks: [] });
  expect(read({ match: matchOf('rack=*') })).toEqual({ found: [], blocks: [] });
  for (const key of log.rows.keys()) if (key.startsWith('history-names/')) log.rows.delete(key);
  expect(word('*1234*').found).toEqual(wanted);
});

test.for(['*a|b*', 'a|*', '*|b', 'a*b'])('the pattern %s finds a name with the separator in it', (source) => {
  expect(namesFilter('id', source)(namesOf([change, { ...change, event: 'a|b' }]))).toBe(true);
});
