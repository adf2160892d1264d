/** The fields of the history's notes and of a search, in messages between members and in the store. */
import { historyActs, historyOutcomes } from '../../base/history-words.ts';
import { flag, integer, list, message, messageOneOf, nullable, record, shape, text, words } from '../../base/shape.ts';
import { added, int64, level, match, number, reportedAlert } from '../wire/field-checks.ts';
import type { Copy } from './copying.ts';
import type { BlockSummary } from './log.ts';
import type { Act, Change, GroupAlert, HandlerResult, Hold, Note, RepeatCount } from '../model/notes.ts';
import type { StoredOpen } from './open-changes.ts';
import type { Position } from './position.ts';
import type { Found, Search } from './search.ts';

const count = integer(0, 2 ** 32 - 1);
const outcome = words(...historyOutcomes);
const hold = message<Hold>({
  kind: [1, words('silence', 'acknowledgement', 'inhibitor')],
  id: [2, text],
  by: [3, text],
  reason: [4, text],
});
const result = message<HandlerResult>({
  handler: [1, text],
  kind: [2, text],
  outcome: [3, outcome],
  ms: [4, number],
  member: [5, text],
  error: [6, added(nullable(text))],
  reason: [7, added(nullable(text))],
  hold: [8, added(nullable(hold))],
  group: [9, added(nullable(message<GroupAlert>({ topic: [1, text], id: [2, text] })))],
});
const repeatCount = message<RepeatCount>({ member: [1, text], passed: [2, count], held: [3, count] });
const change = message<Omit<Change, 'kind'>>({
  ms: [2, number],
  member: [3, text],
  topic: [4, text],
  event: [5, text],
  task: [6, text],
  tags: [7, record(text)],
  level: [8, level],
  previous: [9, level],
  placeNs: [10, int64],
  timeNs: [11, int64],
  message: [12, text],
  isHeld: [13, flag],
  handlerCount: [14, count],
  results: [15, list(result)],
  counts: [16, added(list(repeatCount))],
  lastedMs: [30, added(nullable(number))],
  reported: [40, added(list(reportedAlert))],
});
const act = message<Omit<Act, 'kind'>>({
  ms: [2, number],
  member: [3, text],
  match: [17, match],
  login: [18, text],
  author: [19, text],
  subject: [20, text],
  reason: [21, text],
  untilMs: [41, added(nullable(number))],
});

export const note = messageOneOf({ change, ...Object.fromEntries(historyActs.map((kind) => [kind, act])) });

const position = message<Position>({ ms: [1, number], placeNs: [2, int64], hash: [3, count] });

export const searchRequest = message<Omit<Search, 'kind'>>({
  match: [1, match],
  outcome: [2, nullable(outcome)],
  fromMs: [3, number],
  before: [4, position],
  among: [5, added(list(message<{ event: string; hash: number }>({ event: [1, text], hash: [2, count] })))],
});
export const searchAnswer = message<Omit<Found, 'kind'>>({
  notes: [1, list(note)],
  reached: [2, nullable(position)],
  oldestMs: [3, nullable(number)],
  completeFromMs: [4, added(nullable(number))],
});

const summary = shape({
  number: count,
  oldestMs: number,
  newestMs: number,
  bytes: number,
  terms: text,
  hasSilence: flag,
});
const open = shape({
  change,
  passed: count,
  held: count,
  countedNs: int64,
  earlier: added(message<Pick<Change, 'previous' | 'results'>>({ previous: [1, level], results: [2, list(result)] })),
});

export const areNotes = (value: unknown): value is readonly Note[] => list(note)(value, 'row') === null;
export const isBlockSummary = (value: unknown): value is BlockSummary => summary(value, 'row') === null;
export const isStoredOpen = (value: unknown): value is StoredOpen => open(value, 'row') === null;

export const isCopy = (value: unknown): value is Copy =>
  shape({ joinedMs: number, reached: nullable(position) })(value, 'row') === null;
