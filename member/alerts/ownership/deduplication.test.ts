/** Tries every combination against the table of rule D16, which is read from the manual. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { verdictOn } from './deduplication.ts';

const minuteNs = 60_000_000_000n;
const levels = ['OK', 'WARNING', 'CRITICAL'];
const kinds = {
  point: ['point'],
  'passed-on event': ['forwarded', 'cleared', 'carried', 'resent'],
  clear: ['cleared'],
  summary: ['summary'],
  correction: ['correction'],
  change: ['change'],
  repeat: ['repeat'],
};
const either = ({ head, overtaker }, fits) => [head, overtaker].some((one) => one !== null && fits(one));
const conditions = {
  'it has waited longer than `keep-recovered`': (c) => c.isExpired,
  'a twin was sent': (c) => c.isTwinSent,
  'its node has `noRecoveries()`': (c) => !c.recoverable,
  'neither the head nor the overtaker is a minute or more after it': (c) =>
    !either(c, (one) => one.placeNs >= c.placeNs + minuteNs),
  'the head or the overtaker is after it, with another level': (c) =>
    either(c, (one) => one.placeNs > c.placeNs && one.level !== c.level),
  'the head or the overtaker is in its place, with a higher level': (c) =>
    either(c, (one) => one.placeNs === c.placeNs && levels.indexOf(one.level) > levels.indexOf(c.level)),
  'the head is an OK in its place': (c) => c.head?.level === 'OK' && c.head.placeNs === c.placeNs,
  'it is OK': (c) => c.level === 'OK',
  'the head is after it': (c) => c.head?.placeNs > c.placeNs,
  'the head is after it or in its place': (c) => c.head?.placeNs >= c.placeNs,
  'it has an overtaker': (c) => c.overtaker !== null,
  'a handler has begun with the same change in a later place': (c) => c.isBegunInLaterPlace,
  'it only moves the head': (c) => c.isStateOnly,
  "it has the head's level": (c) => c.head?.level === c.level,
  "it doesn't have the head's level": (c) => c.head?.level !== c.level,
  'the receiver can be on no other level': (c) => !c.mayHaveChanged,
  'a handler has begun with it': (c) => c.hasBegun,
  "the head is after its publisher's previous event": (c) => c.head?.placeNs > c.afterNs,
  otherwise: () => true,
};

function readTable() {
  const manual = readFileSync(new URL('../../../resources/docs/internals/delivery.md', import.meta.url), 'utf8');
  const lines = manual.slice(manual.indexOf('| the event | if | verdict |')).split(/\r?\n/);
  return lines.slice(2, lines.indexOf('')).map((line) => {
    const [events, condition, verdict] = line.slice(2, -2).split(' | ');
    return {
      line,
      kinds: events === 'any' ? Object.values(kinds).flat() : events.split(', ').flatMap((name) => kinds[name]),
      conditions: condition.split('; and ').map((words) => conditions[words]),
      verdict: { sent: 'send', late: 'late', 'no change': 'no-change' }[verdict],
    };
  });
}

function* combinations([[name, values], ...rest], given = {}) {
  for (const value of values) {
    const next = { ...given, [name]: value };
    if (rest.length === 0) yield next;
    else yield* combinations(rest, next);
  }
}

test('the verdict is that of the first row that fits, and each row decides some case', () => {
  const placed = (places) => [null, ...combinations(Object.entries({ level: levels, placeNs: places }))];
  const flags = ['isStateOnly', 'isExpired', 'isTwinSent', 'isBegunInLaterPlace', 'hasBegun', 'mayHaveChanged'];
  const choices = {
    kind: Object.values(kinds).flat(),
    level: levels,
    placeNs: [3n],
    afterNs: [1n],
    recoverable: [false, true],
    head: placed([1n, 2n, 3n, 4n, 3n + minuteNs]),
    overtaker: placed([3n, 4n]),
    ...Object.fromEntries(flags.map((flag) => [flag, [false, true]])),
  };
  const table = readTable();
  const [used, wrong] = [new Set(), []];
  for (const one of combinations(Object.entries(choices))) {
    const row = table.find((each) => each.kinds.includes(one.kind) && each.conditions.every((holds) => holds(one)));
    used.add(row);
    if (verdictOn(one, one.head, one) !== row.verdict) wrong.push({ ...one, row: row.line });
  }
  expect(wrong.slice(0, 3)).toEqual([]);
  expect(table.filter((row) => !used.has(row))).toEqual([]);
});
