/**
 * The fields of peer-to-peer messages, with their field numbers and allowed values. Incoming messages are validated, so
 * the core never gets an invalid one. If any part is invalid, the whole message is rejected. The error says which part
 * is invalid and what was expected.
 */
import { isUuid } from '../base/ids.ts';
import { err, ok, type Result } from '../base/result.ts';
import {
  flag,
  integer,
  list,
  matching,
  message,
  messageOneOf,
  messages,
  nullable,
  oneOf,
  record,
  shape,
  text,
  words,
  written,
  type Check,
} from '../base/shape.ts';
import type { Leap } from './age.ts';
import { isLevel } from './level.ts';
import type {
  AskedEvent,
  AskedState,
  Completion,
  CompletionsRequest,
  PeerAnswer,
  PeerRequest,
  PublicationCopy,
  SyncPosition,
  TopicDeletion,
  TopicDigest,
  WirePublication,
  WireRegister,
  WireSeries,
} from './messages.ts';
import type { Retry } from './state.ts';
import { fromWireValue, isInt64 } from './wire.ts';

/** Returns a peer's request, or the reason it is invalid. */
export function readPeerRequest(value: unknown): Result<PeerRequest, string> {
  const problem = oneOf(peerRequests)(value, 'request');
  // The checks above guarantee the type, but the compiler can't see that.
  return problem === null ? ok(value as PeerRequest) : err(problem);
}

/** Returns a peer's response, or the reason it is invalid. */
export function readPeerAnswer(value: unknown): Result<PeerAnswer, string> {
  const problem = peerAnswer(value, 'answer');
  return problem === null ? ok(value as PeerAnswer) : err(problem);
}

const number = written('double', (value, at) =>
  typeof value === 'number' && Number.isFinite(value) ? null : `${at}: expected a number`,
);
const int64 = written('int64', (value, at) => (isInt64(value) ? null : `${at}: expected a 64-bit integer as text`));
const member = matching(isUuid, 'a member ID');
const level = matching(isLevel, 'OK, INFO, WARNING or CRITICAL');
const data: Check = (value, at) => (fromWireValue(value) === undefined ? `${at}: expected a data value` : null);

const series = message<WireSeries>({
  name: [1, text],
  tags: [2, record(text)],
  columns: [3, list(text)],
  values: [4, list(written('json-list', list(data)))],
});
const publication = message<WirePublication>({
  topic: [1, text],
  event: [2, text],
  level: [3, level],
  timeNs: [4, int64],
  durationNs: [5, int64],
  message: [6, text],
  details: [7, text],
  series: [8, list(series)],
  name: [9, text],
  group: [10, text],
  tags: [11, record(text)],
  fields: [12, written('json-object', record(data))],
  task: [13, text],
  category: [14, text],
  recoverable: [15, flag],
  stateChangesOnly: [16, flag],
  stateChangesIntervalNs: [17, int64],
  replay: [18, nullable(text)],
});

/** An event's group. It is optional, because earlier versions neither send nor store it. */
const group = written({ optional: 'text' }, (value, at) => (value === undefined ? null : nullable(text)(value, at)));

const cause = words('first-owner', 'delay-ran-out', 'owner-failed', 'membership-change');
const copy = message<PublicationCopy>({
  key: [1, text],
  ordinal: [2, text],
  via: [3, list(text)],
  owners: [4, list(member)],
  ownersVersion: [5, number],
  publication: [6, publication],
  cause: [7, cause],
});

const register = message<WireRegister>({
  topic: [1, text],
  event: [2, text],
  level: [3, level],
  timeNs: [4, int64],
  durationNs: [5, int64],
  message: [6, text],
  details: [7, text],
  member: [8, text],
  key: [9, text],
  previousLevel: [10, level],
  updatedWallMs: [11, number],
  group: [12, group],
});

const rank = integer(0, 2 ** 32 - 1);
const completionFields = {
  key: [1, text],
  topic: [2, text],
  event: [3, text],
  level: [4, level],
  timeNs: [5, int64],
  by: [6, member],
  rank: [7, rank],
  outcome: [8, words('handled', 'no-change', 'late')],
  cause: [9, cause],
  atWallMs: [10, number],
  owners: [11, list(member)],
  group: [13, group],
} as const;
const completion = message<Completion>(completionFields);
const reported = message<CompletionsRequest['completions'][number]>({
  ...completionFields,
  register: [12, nullable(register)],
});
const topicDeletion = message<TopicDeletion>({ topic: [1, text], atWallMs: [2, number] });
const position = message<SyncPosition>({
  topic: [1, text],
  part: [2, words('registers', 'completions')],
  id: [3, text],
});
const topicDigest = message<TopicDigest>({ topic: [1, text], registers: [2, text], completions: [3, record(text)] });

/** The wire format of each request. A request's `kind` is not encoded, because each kind has its own RPC method. */
export const peerRequests = messages<PeerRequest>({
  publications: { sentWallMs: [1, number], copies: [2, list(copy)] },
  completions: { completions: [1, list(reported)] },
  ask: {
    keys: [1, list(text)],
    events: [2, list(message<AskedEvent>({ topic: [1, text], event: [2, text], group: [3, text] }))],
  },
  deletion: { deletion: [1, topicDeletion] },
  sync: {
    after: [1, nullable(text)],
    upTo: [2, nullable(text)],
    topics: [3, list(topicDigest)],
    deletions: [4, text],
    resume: [5, nullable(position)],
  },
});

const states = messageOneOf(
  messages<AskedState, 'state'>({
    complete: { key: [1, text], completion: [3, completion] },
    waiting: { key: [1, text], rank: [4, rank] },
    handling: { key: [1, text], rank: [4, rank] },
    unknown: { key: [1, text] },
  }),
  [2, 'state'],
);
/** The wire format of the response to any of the `peerRequests`. */
export const peerAnswer = messageOneOf(
  messages<PeerAnswer>({
    accepted: {},
    busy: {},
    states: { states: [2, list(states)], registers: [3, list(register)] },
    'sync-part': {
      registers: [3, list(register)],
      completions: [4, list(completion)],
      deletions: [5, list(topicDeletion)],
      next: [6, nullable(position)],
    },
  }),
);

/** A failed delivery, as it is stored until its next retry. */
type StoredRetry = Omit<Retry, 'id' | 'publication'> & { readonly publication: WirePublication };

const retry = shape({ publication, handler: text, previousLevel: level, untilWallMs: number, tries: number });
const leaps = list(shape({ fromWallMs: number, toWallMs: number }));

/** These validate rows read from the store. Rows in an older format are rejected. */
export const isStoredCompletion = (value: unknown): value is Completion => completion(value, 'row') === null;
export const isStoredRegister = (value: unknown): value is WireRegister => register(value, 'row') === null;
export const isStoredCopy = (value: unknown): value is PublicationCopy => copy(value, 'row') === null;
export const isStoredDeletion = (value: unknown): value is TopicDeletion => topicDeletion(value, 'row') === null;
export const areStoredLeaps = (value: unknown): value is readonly Leap[] => leaps(value, 'row') === null;
export const isStoredRetry = (value: unknown): value is StoredRetry => retry(value, 'row') === null;
