import { expect, test } from 'vitest';
import { failureHeadline } from '../../../shared/sight/sight-words.ts';
import { groupRows, levelsHeadline, rowWords } from './group-rows.ts';

const crit = { level: 'CRITICAL', value: 92, isAbove: true };
const group = (host, value) => ({
  id: `cpu:${host}`,
  key: `host=${host}`,
  name: host,
  tags: { host },
  value,
  isRaised: value > 92,
  standing: { kind: value > 92 ? 'beyond' : 'near', ...crit, distance: Math.abs(value - 92), heldBy: null },
  spells: [],
  savedSpells: [],
  change: null,
});
const sightOf = (...groups) => ({
  groups,
  groupCount: groups.length,
  groupTags: ['host'],
  thresholds: [crit],
  events: [],
  toMs: 840_000,
  fromMs: 0,
});
const alert = (host, more = { tags: { host, cpu: 'all' } }) => ({
  id: `cpu:${host}`,
  level: 'CRITICAL',
  sinceMs: 0,
  ...more,
});

function headline(sight, open) {
  const { title, text } = levelsHeadline({ sight, rows: groupRows(sight, open), hasRecord: true, isLive: true });
  return `${title} ${text}`.trim();
}

test.for([alert('a'), alert('a', {})])('says what fires, and what is next', (open) => {
  const sight = sightOf(group('a', 97), group('b', 91), group('c', 70), group('d', 60));

  expect(headline(sight, [open])).toBe(
    'a is above the threshold of 92. b is next, at 91. The other 2 hosts are at 70 or less.',
  );
  expect(rowWords(groupRows(sight, [open])[0], sight, false)).toMatchObject({
    strong: '5 above crit',
    text: ', for 14 min',
  });
});

test('the levels are the members’, also where the replay disagrees', () => {
  expect(headline(sightOf(group('a', 97)), [])).toBe(
    'a is above the threshold of 92, but the members have no alert for it.',
  );
  expect(headline(sightOf(group('a', 50)), [alert('a')])).toMatch(
    /^a is critical since .*; the replay doesn’t show this\.$/,
  );
});

test('an open alert always has a row', () => {
  expect(groupRows(sightOf(group('a', 50)), [alert('gone')]).map(({ name }) => name)).toEqual(['gone', 'a']);
  expect(groupRows(undefined, [alert('gone')])).toMatchObject([{ name: 'gone', level: 'CRITICAL' }]);
});

test('says that InfluxDB has no points', () => {
  const sight = {
    error: null,
    hasPoints: false,
    stop: null,
    steps: [],
    measurements: ['cpu'],
    fromMs: 0,
    toMs: 3_600_000,
  };
  expect(failureHeadline(sight, 'InfluxDB', true).title).toBe('InfluxDB has no cpu points in the last hour.');
});
