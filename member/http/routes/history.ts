/** What has happened to alerts and to members, and the way to send an alert again (http-api.md#history). */
import { readPosition, startOf } from '../../alerts/history/position.ts';
import type { Search } from '../../alerts/history/search.ts';
import type { Focus } from '../../alerts/history/steps.ts';
import { packMatch } from '../../alerts/matchers/packed-match.ts';
import { readTagTerms } from '../../alerts/matchers/tag-terms.ts';
import type { Person } from '../../alerts/model/notes.ts';
import type { HistorySummary } from '../../api/history-summary.ts';
import type { HistoryPage, SentAgain } from '../../api/history.ts';
import type { MemberChange, MemberEvents } from '../../api/member-events.ts';
import type { OperationError } from '../../api/operation-error.ts';
import { basePath, eventsPath, historyPath, sendAgainPath, summaryPath } from '../../api/paths.ts';
import type { resendResult } from '../../api/routes/alerts.ts';
import type { Sent } from '../../api/routes/route.ts';
import { historyOutcomes } from '../../base/alerts/history-words.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { parseRfc3339 } from '../../base/time/rfc3339.ts';
import { resolveTaskName, unknownTaskWarnings, type NamedTask } from '../../base/rules/rule-name.ts';
import { flag, text } from '../../base/values/shape.ts';
import { plainJson } from '../../base/values/wire-value.ts';
import type { Query } from '../../io/network/query.ts';
import { authorCheck, exactly, lengthOf, optional } from '../../services/silences/silence-request.ts';
import { withoutSecrets } from '../../services/users/without-secrets.ts';
import { clientHasLeft, failure, quickJson, quickList, replyOf, type Exchange, type PlainReply } from '../exchange.ts';
import { readJson } from '../json-body.ts';
import type { Route } from '../router.ts';

export interface HistoryRoutesApi {
  wallMs(): number;
  /** Null if the search has stopped because nobody waits for it. */
  page(search: Search, hasLeft: () => boolean): Promise<HistoryPage | null>;
  summary(search: Search, hasLeft: () => boolean, focus: Focus): Promise<HistorySummary | null>;
  sendAgain(
    resend: { readonly topic: string; readonly event: string; readonly handler: string },
    person: Person,
  ): Result<void, OperationError>;
  sendRefused(
    refusals: { readonly topic: string; readonly event?: string | undefined; readonly handler: string },
    person: Person,
  ): Promise<Result<SentAgain, OperationError>>;
}

export function historyRoutes(
  api: HistoryRoutesApi,
  members: { events(fromMs: number, untilMs: number): MemberEvents },
  listTasks: () => readonly NamedTask[],
): readonly Route[] {
  const tasksFor = (query: Query) => (query.get('task') === '' ? [] : listTasks());

  return [
    {
      method: 'GET',
      pattern: basePath + historyPath,
      async handle({ query, hidesSecrets, hasLeft }) {
        const tasks = tasksFor(query);
        const search = readSearch(query, api.wallMs(), ofPage, tasks);
        if (!search.ok) return failure(400, search.error);
        const page = await api.page(search.value, hasLeft);
        if (page === null) return clientHasLeft;
        const answer = withTaskWarning(page, search.value, tasks);
        return quickList(hidesSecrets === true ? withoutSecrets(answer) : answer);
      },
    },
    {
      method: 'GET',
      pattern: basePath + summaryPath,
      async handle({ query, hasLeft }) {
        const tasks = tasksFor(query);
        const search = readSearch(query, api.wallMs(), ofSummary, tasks);
        if (!search.ok) return failure(400, search.error);
        const focus = { handler: query.get('handler') || undefined, by: query.get('by') || undefined };
        const summary = await api.summary(search.value, hasLeft, focus);
        if (summary === null) return clientHasLeft;
        return quickList(withTaskWarning(summary, search.value, tasks));
      },
    },
    {
      method: 'GET',
      pattern: basePath + eventsPath,
      handle({ query, hidesSecrets }) {
        const search = readSearch(query, api.wallMs(), ofEvents, []);
        if (!search.ok) return failure(400, search.error);
        const page = members.events(search.value.fromMs, search.value.before.ms);
        return quickList(hidesSecrets === true ? { ...page, changes: page.changes.map(withoutUsers) } : page);
      },
    },
    { method: 'POST', pattern: basePath + sendAgainPath, handle: (exchange) => sendAgain(exchange, api) },
  ];
}

function withTaskWarning<T extends HistoryPage | HistorySummary>(
  answer: T,
  { match }: Search,
  tasks: readonly NamedTask[],
): T {
  const warnings = unknownTaskWarnings(match.task, tasks);
  return warnings.length === 0 ? answer : { ...answer, warnings };
}

/** The names of users need the permission that the log needs. */
function withoutUsers({ user: _hidden, ...change }: MemberChange): MemberChange {
  return change.kind === 'user' ? { ...change, subject: '' } : change;
}

/** What a route takes, and what it searches if it is given no times. */
interface Form {
  readonly filters: readonly string[];
  readonly others: readonly string[];
  readonly sinceMs: (untilMs: number) => number;
  readonly untilMs: (wallMs: number) => number;
}

const filters = ['since', 'until', 'topic', 'id', 'task', 'tag'];
const login = ['u', 'p'];
const weekMs = 7 * 86_400_000;
const ofPage: Form = {
  filters: [...filters, 'outcome'],
  others: ['before', ...login],
  sinceMs: () => 0,
  untilMs: () => Number.MAX_SAFE_INTEGER,
};
const ofEvents: Form = { ...ofPage, filters: ['since', 'until'], others: login };
const ofSummary: Form = {
  filters: [...filters, 'handler', 'by'],
  others: login,
  sinceMs: (untilMs) => untilMs - weekMs,
  untilMs: (wallMs) => wallMs + 1,
};

/** A filter that is ignored would give an answer that looks right, so anything doubtful is refused. */
function readSearch(query: Query, wallMs: number, form: Form, tasks: readonly NamedTask[]): Result<Search, string> {
  for (const [name] of query.entries()) {
    if (!form.filters.includes(name) && !form.others.includes(name))
      return err(`unknown parameter ${JSON.stringify(name)}; the filters are ${form.filters.join(', ')}`);
    if (name !== 'tag' && query.all(name).length > 1) return err(`${name} is given more than once; only tag may be`);
  }
  const tags = readTagTerms(query.all('tag'));
  if (!tags.ok) return err(`invalid tag ${JSON.stringify(tags.error)}: it must be like host=web-01 or host!=web-01`);
  const outcome = historyOutcomes.find((one) => one === query.get('outcome')) ?? null;
  if (outcome === null && query.get('outcome') !== '')
    return err(
      `invalid outcome ${JSON.stringify(query.get('outcome'))}: it must be one of ${historyOutcomes.join(', ')}`,
    );
  const until = readTime(query, 'until', wallMs, form.untilMs(wallMs));
  if (!until.ok) return until;
  const since = readTime(query, 'since', wallMs, form.sinceMs(until.value));
  if (!since.ok) return since;
  if (since.value >= until.value) return err('since must be earlier than until');
  const before = query.get('before') === '' ? startOf(until.value) : readPosition(query.get('before'));
  if (before === undefined) return err('invalid before: it must be the "next" of an earlier response');
  const task = resolveTaskName(query.get('task'), tasks);
  if (!task.ok) return task;
  const match = packMatch({ topic: query.get('topic'), id: query.get('id'), task: task.value, ...tags.value });
  return ok({ kind: 'history', match, outcome, fromMs: since.value, before });
}

function readTime(query: Query, name: string, wallMs: number, otherwise: number): Result<number, string> {
  const given = query.get(name);
  if (given === '') return ok(otherwise);
  const [timeNs, agoNs] = [parseRfc3339(given), lengthOf(given)];
  if (timeNs !== undefined) return ok(Number(timeNs / 1_000_000n));
  if (agoNs !== undefined && agoNs >= 0n) return ok(wallMs - Number(agoNs / 1_000_000n));
  return err(
    `invalid ${name} ${JSON.stringify(given)}: it must be a time like 2027-01-31T22:00:00Z, or like 12h or 2d for that long ago`,
  );
}

const resend = exactly({
  topic: text,
  id: optional(text),
  refused: optional(flag),
  handler: text,
  author: optional(authorCheck),
});

async function sendAgain(exchange: Exchange, api: HistoryRoutesApi): Promise<PlainReply> {
  const body = await readJson(exchange);
  if (!body.ok) return failure(400, `invalid JSON: ${body.error}`);
  const given: unknown = plainJson(body.value);
  const problem = resend(given, 'request');
  if (problem !== null) return failure(400, problem);
  // The check above guarantees the type.
  const {
    topic,
    id = null,
    refused,
    handler,
    author,
  } = given as Record<'topic' | 'handler', string> & {
    id?: string | null;
    refused?: boolean | null;
    author?: string | null;
  };
  const person = { login: exchange.login ?? '', author: author ?? '' };
  if ((id === null) !== (refused === true))
    return failure(400, 'give either the "id" of one alert, or "refused": true');
  if (id === null)
    return replyOf(await api.sendRefused({ topic, handler }, person), (result) =>
      quickJson(result satisfies Sent<typeof resendResult>),
    );
  if (exchange.hidesSecrets !== true) return replyOf(api.sendAgain({ topic, event: id, handler }, person));
  // The person on call may only repeat what has not arrived.
  const sent = await api.sendRefused({ topic, event: id, handler }, person);
  if (!sent.ok || sent.value.queued.length > 0) return replyOf(sent.ok ? ok(undefined) : sent);
  const [skipped] = sent.value.skipped;
  if (skipped !== undefined) return failure(409, skipped.reason);
  return failure(
    403,
    `the login ${JSON.stringify(person.login)} may only send again what a handler has refused or given up on, so nothing was sent`,
  );
}
