import { expect, test } from 'vitest';
import { withDeployedDatabases, withGuessedDatabases } from './guessed-databases.ts';

const authored = { id: 'cpu', dbrps: [{ db: 'telegraf', rp: 'autogen' }] };
const [read, unused] = ['good', 'unknown'].map((result) => ({ of: 'database', result, text: result }));
const skipped = (cause, more = {}) => ({ of: 'data', result: 'unknown', text: cause, skipped: { cause, ...more } });
const missing = skipped('it failed (database not found: telegraf)');

test.each([
  ['InfluxDB lacks it', 'new', [read, missing], /^true .*will read telegraf.autogen. InfluxDB has no such/],
  ["InfluxDB can't be asked", 'new', [unused, skipped('no address')], /^true .*Nothing shows/],
  ['the cluster reads it', 'new', [read, skipped('no address')], /^undefined good/],
  ['InfluxDB only lacks its points', 'new', [unused, skipped('no points', { lacksData: true })], /^undefined unknown/],
  ['the task is deployed', 'changed', [unused, missing], /^undefined unknown/],
])('judges a guessed database if %s', (_name, state, checks, expected) => {
  const source = { entries: [{ authored, guessesDatabase: true }] };
  const [change] = withGuessedDatabases([{ id: 'cpu', state, authored, checks }], source);
  const { isWarning, text } = change.checks.find(({ of }) => of === 'database');
  expect(`${isWarning} ${text}`).toMatch(expected);
});

test.for([
  [['sensors'], true, []],
  [['sensors', 'other'], true, [expect.stringContaining('the deployed task reads only other.year')]],
  [[], true, ['reads only telegraf.autogen']],
  [['sensors'], false, ['reads only telegraf.autogen']],
])('judges a from() by the deployed databases %j if the files name none: %s', ([databases, guessesDatabase, texts]) => {
  const finding = { path: 'a.tick', text: 'reads only telegraf.autogen', asksFor: { db: 'sensors', rp: '' } };
  const entries = [{ authored: { id: 'a' }, paths: ['a.tick'], guessesDatabase }];
  const members = databases.map((db) => ({ before: { tasks: [{ id: 'a', dbrps: [{ db, rp: 'year' }] }] } }));
  expect(withDeployedDatabases([finding], entries, members).map(({ text }) => text)).toEqual(texts);
});
