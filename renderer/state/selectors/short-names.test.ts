import { expect, test } from 'vitest';
import { shortName, shownName, withShownNames } from './short-names.ts';

test.each([
  [
    ['127.0.0.1', '127.0.0.1:20776 #2', '127.0.0.1:24870 #3'],
    ['127.0.0.1', '127.…:20776 #2', '127.…:24870 #3'],
  ],
  [
    ['kapacitor-production-1', 'kapacitor-production-2'],
    ['kapacitor-p…-1', 'kapacitor-p…-2'],
  ],
  [
    ['a-very-long-name-indeed', 'other'],
    ['a-very-long-n…', 'other'],
  ],
])('keeps what tells %j apart', (names, shown) => {
  expect(names.map((name) => shortName(name, names, 14))).toEqual(shown);
});

const oneHost = { '127.0.0.1': 'http://127.0.0.1:9092', '127.0.0.1:9093 #2': 'http://127.0.0.1:9093' };
const membersAt = (apis) => Object.entries(apis).map(([name, api]) => ({ name, api }));

test.each([
  [oneHost, ['127.0.0.1:9092', '127.0.0.1:9093']],
  [{ 'kap-1': 'https://kap-1.eu', 'kap-1.eu #2': 'https://kap-1.eu:9093' }, ['kap-1:443', 'kap-1:9093']],
  [{ 'kap-1': 'http://kap-1.eu:9092', 'kap-2': 'http://kap-2.eu:9092' }, ['kap-1', 'kap-2']],
  [{ 'proxy #1': 'http://proxy/a', 'proxy:80 #2': 'http://proxy/b' }, ['proxy #1', 'proxy:80 #2']],
])('shows the members %j as %j', (apis, shown) => {
  expect(Object.keys(apis).map((name) => shownName(name, membersAt(apis)))).toEqual(shown);
});

test('drops the number from a member’s name in a sentence, and no other number', () => {
  expect(withShownNames('127.0.0.1:9093 #2 sent job 12:30 #2.', membersAt(oneHost))).toBe(
    '127.0.0.1:9093 sent job 12:30 #2.',
  );
});
