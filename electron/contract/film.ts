/**
 * A film is a lab's past as text, with one JSON value per line: first a complete state, then the changes to it, along with the
 * members' observations and log lines. The lab's journal, the `film` stream and saved films all
 * use this format.
 */
import { z } from 'zod';
import { formatVersions } from '../../member/base/files/format-version.ts';
import type { Difference } from './difference.ts';
import type { LogLine } from './notices.ts';
import type { HostState } from './state.ts';

/** What the app was showing when the user shared this point in time, so that the recipient sees the same view. */
const sharedMoment = z.object({
  at: z.number(),
  screen: z.string(),
  alertKey: z.string().nullable(),
  selection: z.discriminatedUnion('kind', [
    z.object({ kind: z.literal('cluster') }),
    z.object({ kind: z.literal('member'), name: z.string() }),
    z.object({ kind: z.literal('link'), a: z.string(), b: z.string() }),
  ]),
});

/** The first line of a saved film (`.kapfilm`). */
export const filmTitle = z.object({
  kind: z.literal('film'),
  format: z.literal(formatVersions.film),
  name: z.string(),
  moment: sharedMoment.nullable(),
});

export type SharedMoment = z.infer<typeof sharedMoment>;
export type FilmTitle = z.infer<typeof filmTitle>;

export type FilmEntry = { readonly at: number } & (
  | { readonly kind: 'state'; readonly state: HostState }
  | { readonly kind: 'change'; readonly change: Difference }
  | { readonly kind: 'observation'; readonly member: string; readonly observation: Readonly<Record<string, unknown>> }
  | { readonly kind: 'log'; readonly line: LogLine }
  /** Start of the film. The film is resent after a reconnect. */
  | { readonly kind: 'past' }
  /** End of the film. Everything after this is live. */
  | { readonly kind: 'now' }
);

/** How far back the lab's film goes. */
export const filmMs = 3_600_000;

export function filmLine(entry: FilmEntry | FilmTitle): string {
  return `${JSON.stringify(entry)}\n`;
}
