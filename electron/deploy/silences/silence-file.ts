/** Writes a maintenance window as its file would have it. Equal windows get equal texts. Has no side effects. */
import { stringify } from 'yaml';
import type { ProjectSilence } from '../../../member/api/project.ts';
import type { SilenceView } from '../../../member/api/silences.ts';

type Window = Omit<ProjectSilence, 'name'>;

export function silenceText({ match, start, end, weekly, reason }: Window): string {
  const time = (text: string | null) => (text === null ? undefined : new Date(text).toISOString().replace('.000', ''));
  const sorted = (tags: object = {}) =>
    Object.keys(tags).length === 0
      ? undefined
      : Object.fromEntries(Object.entries(tags).sort(([a], [b]) => (a < b ? -1 : 1)));
  const file = {
    match: {
      topic: match.topic || undefined,
      id: match.id || undefined,
      task: match.task || undefined,
      tags: sorted(match.tags),
      'tags-in': sorted(match['tags-in']),
      'tags-not-in': sorted(match['tags-not-in']),
    },
    weekly: weekly === null ? undefined : { days: weekly.days, from: weekly.from, to: weekly.to, zone: weekly.zone },
    start: time(start),
    end: time(end),
    reason,
  };
  // In YAML 1.1, which members read, 22:00 and `on` are no texts unless they are in quotes.
  return stringify(file, { lineWidth: 0, version: '1.1' });
}

/** A member gives a weekly window without a start the time at which it was made. Its clock may be a little ahead. */
export function withoutPastStart(view: SilenceView, nowMs: number): Window {
  return view.weekly !== null && Date.parse(view.start) <= nowMs + clockSlackMs ? { ...view, start: null } : view;
}

const clockSlackMs = 300_000;
