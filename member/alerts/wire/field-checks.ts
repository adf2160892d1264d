/**
 * The kinds of field that several messages between members have in common. Each one both checks an incoming value and
 * says how the field is encoded.
 */
import { matching, message, record, text, written } from '../../base/values/shape.ts';
import type { Reported } from '../model/roster.ts';
import { isLevel } from '../model/level.ts';
import type { PackedMatch } from '../matchers/packed-match.ts';
import { isInt64 } from './events.ts';

export const number = written('double', (value, at) =>
  typeof value === 'number' && Number.isFinite(value) ? null : `${at}: expected a number`,
);
export const int64 = written('int64', (value, at) =>
  isInt64(value) ? null : `${at}: expected a 64-bit integer as text`,
);
export const level = matching(isLevel, 'OK, INFO, WARNING or CRITICAL');
export const match = message<PackedMatch>({
  topic: [1, text],
  id: [2, text],
  task: [3, text],
  tags: [4, record(text)],
});

export const reportedAlert = message<Reported>({
  key: [1, text],
  level: [2, level],
  fromMs: [3, number],
  toMs: [4, number],
});
