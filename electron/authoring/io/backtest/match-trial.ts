/** Tries the old and the new `match` of a handler on the tags of recent points, for a plan. */
import { levels } from '../../../../member/alerts/model/publication.ts';
import type { TrialJob, TrialResult } from '../../../contract/jobs/trial.ts';
import { listed } from '../../../../member/base/text/few-names.ts';
import { utc } from '../../../../member/base/time/time-zone.ts';
import { MatchOutcome } from '../../../../member/handlers/check/match-outcome.ts';
import { compileMatch } from '../../../../member/handlers/match.ts';
import type { Tags } from '../../alert-drill/real-series.ts';
import type { RecentPoints } from './recent-points.ts';
import { noRecentData } from './trial-results.ts';

type Matches = TrialJob['matches'][number];
type Series = { readonly name: string; readonly tags: Tags };

const runtime = { nowMs: () => 0, wallNs: () => 0n, zone: utc };
const mostNamed = 5;

const namesIn = (texts: Matches): readonly string[] => [
  ...new Set(texts.flatMap((one) => new MatchOutcome(one).conditions.flatMap(({ references }) => references))),
];

/** It gives no warning, because narrowing a `match` is routine, and `--strict` would then never let one through. */
export async function tryMatch(texts: Matches, places: TrialJob['places'], recent: RecentPoints): Promise<TrialResult> {
  const names = namesIn(texts);
  let series: readonly Series[] = [];
  for (const place of places)
    for (const stored of await recent.described(place, ''))
      if (names.every((name) => stored.tags.includes(name)))
        series = series.concat((await recent.series(stored)).map((tags) => ({ name: stored.name, tags })));
  if (series.length === 0)
    return noRecentData(`no recent point has ${names.map((name) => `the tag "${name}"`).join(' and ')}`);
  const lost = lostSeries(texts, series);
  if (lost.length === 0) return { result: 'good', text: `Its match was tried on ${series.length} recent series.` };
  const lostNames = listed(lost, { most: mostNamed, separator: '; ', beforeLast: '; ', beforeMore: ' and ' });
  const text = `It no longer gets the alerts of ${lostNames}, which the recent points have.`;
  return { result: 'note', text };
}

/** The tags, such as `host=db-02`, for which only the old `match` selects an alert at some level. */
export function lostSeries(texts: Matches, series: readonly Series[]): readonly string[] {
  const names = namesIn(texts);
  const [before, after] = texts.map((one) => compileMatch(one === '' ? 'TRUE' : one, runtime));
  const selects = (matcher: typeof before, one: Series): boolean =>
    levels.some((_, level) => {
      const event = { ...one, level, changed: true, taskName: '', durationNs: 0n, fields: {} };
      const result = matcher?.ok === true ? matcher.value(event) : undefined;
      return level > 0 && result?.ok === true && result.value;
    });
  const lost = (names.length > 0 ? series : []).filter(
    (one) => names.every((name) => Object.hasOwn(one.tags, name)) && selects(before, one) && !selects(after, one),
  );
  return [...new Set(lost.map(({ tags }) => names.map((name) => `${name}=${tags[name] ?? ''}`).join()))].sort();
}
