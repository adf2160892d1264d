/** The parts of a status sentence, shared by the rules in story.ts and alert-story.ts. */
import type { ConnectionSettings } from '../../../electron/contract/connections.ts';
import type { Stoppage } from '../../../electron/contract/stoppage.ts';
import type { MapStatus } from './members.ts';

/** Plain text, or a bold part. */
export type StoryPart = string | { readonly strong: string };

export interface Story {
  readonly tone: 'calm' | 'wrong';
  readonly glyph: MapStatus | 'failing' | 'stopped' | 'took-over' | 'undelivered';
  readonly parts: readonly StoryPart[];
  /** What the user can do about it with one click. */
  readonly remedy?: Remedy | undefined;
}

export type Remedy =
  | Stoppage
  | { readonly cause: 'no-handler'; readonly topic: string }
  | { readonly cause: 'login'; readonly settings: ConnectionSettings };

export const strong = (text: string): StoryPart => ({ strong: text });

export function wrong(glyph: Story['glyph'], parts: readonly StoryPart[]): Story {
  return { tone: 'wrong', glyph, parts };
}
