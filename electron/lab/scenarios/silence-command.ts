import type { SilenceRequest } from '../../../member/api/silences.ts';
import { shellWord } from '../../contract/shell-word.ts';

/** The command line that creates this silence. The lab records it when a scenario does that. */
export function silenceCommand({ match, end, for: lasts, weekly, reason }: SilenceRequest): string {
  const flags: string[] = [];
  const add = (flag: string, value: string | null | undefined): void => {
    if (value) flags.push(`-${flag} ${shellWord(value)}`);
  };

  add('topic', match.topic);
  add('id', match.id);
  add('task', match.task);
  add('end', end);
  add('for', lasts);
  add('zone', weekly?.zone);
  add('reason', reason);
  if (weekly) add('weekly', `${weekly.days.join()} ${weekly.from}-${weekly.to}`);

  for (const [name, value] of Object.entries(match.tags ?? {})) add('tag', `${name}=${value}`);
  for (const [name, values] of Object.entries(match['tags-in'] ?? {})) {
    for (const value of values) add('tag', `${name}=${value}`);
  }
  for (const [name, values] of Object.entries(match['tags-not-in'] ?? {})) {
    for (const value of values) add('tag', `${name}!=${value}`);
  }

  return `kapacitor silence add ${flags.join(' ')}`;
}
