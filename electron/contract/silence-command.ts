import type { SilenceRequest } from '../../member/api/silences.ts';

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
    ...Object.entries(match.tags ?? {}).map(([name, value]) => ['tag', `${name}=${value}`]),
    ...tagFlags('=', match['tags-in']),
    ...tagFlags('!=', match['tags-not-in']),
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

function tagFlags(operator: string, lists: SilenceRequest['match']['tags-in'] = {}): readonly string[][] {
  return Object.entries(lists).flatMap(([name, values]) => values.map((value) => ['tag', name + operator + value]));
}
