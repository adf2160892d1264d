/**
 * Replays the cases recorded with Kapacitor 1.5.4 (`e2e/recordings`) in-process. Compares only what the pipeline itself
 * determines: POST requests, `httpOut` results, counters and errors. The conformance runner replays all cases against a
 * complete member.
 */
import { describe, expect, test } from 'vitest';
import { readAmended } from '../../e2e/recordings/intended-differences.ts';
import { difference } from '../../e2e/recordings/play/difference.ts';
import { needsMore, playCase } from './testing/play-case.ts';
import type { CaseSpec, Recording } from './testing/play-case.ts';

const groups = [
  'from',
  'where',
  'eval',
  'window',
  'httpout',
  'httppost',
  'influxql',
  'alert',
  'language',
  'transform',
  'state',
  'union',
  'join',
  'stream',
  'stats',
  'barrier',
];

interface Packed extends CaseSpec {
  readonly given: Readonly<Record<string, string>>;
  readonly expected: Recording;
}

function casesOf(group: string) {
  return Object.entries(readAmended<Packed>(`cases/${group}`)).map(([name, recording]) => ({
    name: `${group}/${name}`,
    recording,
  }));
}

/**
 * Returns the recorded results that the pipeline itself produces. Results from other parts of a member, such as the
 * formatted script, are left out.
 */
function wantedOf({ expected }: Packed): Recording {
  const { formatted: _formatted, dbrps: _dbrps, vars: _vars, dot, ...wanted } = expected;
  return wanted['taskError'] === undefined && dot !== undefined ? { ...wanted, dot } : wanted;
}

/** Cases in which the task is rejected by the member's own checks, outside the pipeline code. */
const refusedByMember = new Set(
  ['error-dbrp-none', 'error-dbrp-twice', 'error-empty-script'].map((name) => `language/${name}`),
);

const playable = groups
  .flatMap(casesOf)
  .filter(({ name, recording }) => needsMore(recording) === undefined && !refusedByMember.has(name));
const isFree = /\.(posts\.[^.[]*|series)$/;

describe('recorded cases', () => {
  test.each(playable)('$name', ({ recording }) => {
    const played = playCase({ spec: recording, read: (name) => recording.given[name] });
    const isUnordered = (path: string): boolean => recording['unordered'] === true && isFree.test(path);
    expect(difference(wantedOf(recording), played, { isUnordered }) ?? 'no difference').toBe('no difference');
  });
});
