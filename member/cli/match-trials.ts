/** Tries the old and the new `match` of handlers on the tags of recent points, for a plan. */
import { levels } from '../alerts/model/publication.ts';
import { utc } from '../base/time-zone.ts';
import { MatchOutcome } from '../handlers/check/match-outcome.ts';
import { compileMatch } from '../handlers/match.ts';
import { scanLine } from '../influx/line-protocol/scan-line.ts';

export interface MatchTrials {
  /** Line protocol. */
  readonly points: string;
  readonly matches: readonly (readonly [before: string, after: string])[];
}

const runtime = { nowMs: () => 0, wallNs: () => 0n, zone: utc };

/** For each pair, the tags, such as `host=db-02`, for which only the old `match` selects an alert at some level. */
export function lostByMatches({ points, matches }: MatchTrials): readonly (readonly string[])[] {
  const keys = new Set(points.split('\n').map((line) => /^(?:[^ \\]|\\.)*/.exec(line)?.[0] ?? ''));
  const series = [...keys].flatMap((key) => {
    const scanned = scanLine(new TextEncoder().encode(`${key} v=1`), 'n');
    if (!scanned.ok) return [];
    const { measurement: name, tagKeys, tagValues } = scanned.value;
    return [{ name, tags: Object.fromEntries(tagKeys.map((tag, at) => [tag, tagValues[at] ?? ''])) }];
  });
  return matches.map((texts) => {
    const names = [
      ...new Set(texts.flatMap((one) => new MatchOutcome(one).conditions.flatMap(({ references }) => references))),
    ];
    const [before, after] = texts.map((one) => compileMatch(one === '' ? 'TRUE' : one, runtime));
    const selects = (matcher: typeof before, one: (typeof series)[number]): boolean =>
      levels.some((_, level) => {
        const event = { ...one, level, changed: true, taskName: '', durationNs: 0n, fields: {} };
        const result = matcher?.ok === true ? matcher.value(event) : undefined;
        return level > 0 && result?.ok === true && result.value;
      });
    // Points don't say which task would raise their alert, or how long that would last.
    const isTold = names.length > 0 && !/taskName|uration\(/.test(texts.join());
    const lost = (isTold ? series : []).filter(
      (one) => names.every((name) => Object.hasOwn(one.tags, name)) && selects(before, one) && !selects(after, one),
    );
    return [...new Set(lost.map(({ tags }) => names.map((name) => `${name}=${tags[name] ?? ''}`).join()))].sort();
  });
}
