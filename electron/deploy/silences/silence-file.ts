/** Writes a maintenance window as its file would have it. Equal windows get equal texts. Has no side effects. */
import { stringify } from 'yaml';
import type { ProjectSilence } from '../../../member/api/project.ts';
import type { SilenceView } from '../../../member/api/silences.ts';

type Window = Omit<ProjectSilence, 'name'>;

function shortTime(text: string | null): string | undefined {
  return text === null ? undefined : new Date(text).toISOString().replace('.000', '');
}

/** Sorts tags by their names. Undefined if there are none, so that the file leaves them out. */
function sorted(tags: object = {}): object | undefined {
  const entries = Object.entries(tags).sort(([a], [b]) => (a < b ? -1 : 1));
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

/** The YAML of a window's file. */
export function silenceText({ match, start, end, weekly, reason }: Window): string {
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
    start: shortTime(start),
    end: shortTime(end),
    reason,
  };

  // In YAML 1.1, which members read, 22:00 and `on` are no texts unless they are in quotes.
  return stringify(file, { lineWidth: 0, version: '1.1' });
}

/** How far a member's clock may be ahead. */
const clockSlackMs = 300_000;

/** Drops the start of a weekly window that has begun. A member fills in the time of creation if the file has none. */
export function withoutPastStart(view: SilenceView, nowMs: number): Window {
  const hasBegun = Date.parse(view.start) <= nowMs + clockSlackMs;
  return view.weekly !== null && hasBegun ? { ...view, start: null } : view;
}
