import { tagTermsOf } from '../../../member/alerts/matchers/tag-terms.ts';
import type { SilenceRequest } from '../../../member/api/silences.ts';

/** The arguments of the `kapacitor` command that makes the same silence. */
export function commandWords({
  match,
  start,
  end,
  for: length,
  weekly,
  reason,
  replaces,
}: SilenceRequest): readonly string[] {
  const flags = [
    ['topic', match.topic],
    ['id', match.id],
    ['task', match.task],
    ...tagTermsOf(match).map((term) => ['tag', term.join('')]),
    ['start', start],
    ['end', end],
    ['for', length],
    ['weekly', weekly && `${weekly.days.join(',')} ${weekly.from}-${weekly.to}`],
    ['zone', weekly?.zone],
    ['reason', reason],
    ['replaces', replaces],
  ];
  return ['silence', 'add', ...flags.flatMap(([name, value]) => (value ? [`-${name}`, value] : []))];
}
