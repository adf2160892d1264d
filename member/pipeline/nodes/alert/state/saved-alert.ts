/** What a task remembers of a group across restarts and edits (rule D32). It is stored, so its field names must stay. */
import { flag, integer, matching, shape, text } from '../../../../base/values/shape.ts';
import { critical, type LevelRank } from '../definition/levels.ts';

/** What a task remembers of an open alert, or of one whose place is ahead of its data. Times are nanoseconds. */
export type SavedAlert = {
  readonly id: string;
  readonly name: string;
  /** The name of the node that a deadman watched when it rendered the ID. */
  readonly watched: string;
  readonly level: LevelRank;
  readonly sent: LevelRank;
  readonly wasInhibited: boolean;
  readonly first: string;
  readonly last: string;
  /** The place of the last event. */
  readonly sentAt: string;
  /** The seconds between the group's points. Releases before 0.6.0 don't save it. */
  readonly interval?: number;
  /** The node's `.topic()`, whose handlers have got `sent`. Releases before 0.10.0 don't save it. */
  readonly topic?: string;
};

const rank = integer(0, critical);
const time = matching((value) => /^-?\d+$/.test(value), 'a time');
const savedAlert = shape({
  id: text,
  name: text,
  watched: text,
  level: rank,
  sent: rank,
  wasInhibited: flag,
  first: time,
  last: time,
  sentAt: time,
});

export const isSavedAlert = (value: unknown): value is SavedAlert => savedAlert(value, 'row') === null;
