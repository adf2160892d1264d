/** What is firing, and the ways to keep it quiet (http-api.md#firing and #silences). */
import type { Matched } from '../../alerts/matchers/matching.ts';
import type { Person } from '../../alerts/model/notes.ts';
import type { Silence } from '../../alerts/model/silence.ts';
import type { firingList, FiringAlert, RefusedRecoveries } from '../../api/firing.ts';
import type { OperationError } from '../../api/operation-error.ts';
import { acknowledgementsPath, basePath, firingPath, silencesPath } from '../../api/paths.ts';
import type { Sent, SentFields } from '../../api/routes/route.ts';
import type { acknowledgementList, savedSilence, silenceList, GroupOutlook, SilenceView } from '../../api/silences.ts';
import type { Steps } from '../../base/cores/steps.ts';
import type { Result } from '../../base/errors/result.ts';
import { unknownTaskWarnings, type NamedTask } from '../../base/rules/rule-name.ts';
import { LazyList } from '../../base/values/lazy-list.ts';
import { list, text } from '../../base/values/shape.ts';
import { plainJson } from '../../base/values/wire-value.ts';
import { inTurnsUnless } from '../../io/clock/in-turns.ts';
import { authorCheck, exactly, lengthOf, optional, readSilence } from '../../services/silences/silence-request.ts';
import { withoutSecrets } from '../../services/users/without-secrets.ts';
import {
  clientHasLeft,
  failure,
  personOf,
  quickJson,
  quickList,
  replyOf,
  type Exchange,
  type PlainReply,
} from '../exchange.ts';
import { readJson } from '../json-body.ts';
import type { Route } from '../router.ts';

type Alerts = readonly { readonly topic: string; readonly id: string }[];

export interface SilenceRoutesApi {
  wallMs(): number;
  list(): readonly SilenceView[];
  add(silence: Silence, person: Person, replaces?: string): Promise<Result<SilenceView, OperationError>>;
  acknowledge(alerts: Alerts, person: Person, forMs?: number): Promise<readonly string[]>;
  end(id: string, kind: 'silence' | 'acknowledgement', person: Person): Promise<Result<void, OperationError>>;
}

export interface FiringRoutesApi {
  firing(): readonly FiringAlert[];
  firingInSteps(): Steps<readonly FiringAlert[]>;
  refusedRecoveries(): readonly RefusedRecoveries[];
  groupsOf(alerts: Alerts): readonly GroupOutlook[];
}

export function silenceRoutes(
  api: SilenceRoutesApi,
  topics: FiringRoutesApi,
  listTasks: () => readonly NamedTask[],
): readonly Route[] {
  const ending = (path: string, kind: 'silence' | 'acknowledgement'): Route => ({
    method: 'DELETE',
    pattern: `${basePath}${path}/`,
    handle: async (exchange) =>
      replyOf(await api.end(exchange.path.slice(basePath.length + path.length + 1), kind, personOf(exchange))),
  });
  return [
    {
      method: 'GET',
      pattern: basePath + firingPath,
      async handle({ hidesSecrets, hasLeft }) {
        const alerts = await inTurnsUnless(hasLeft, topics.firingInSteps());
        if (alerts === null) return clientHasLeft;
        const recoveries = topics.refusedRecoveries();
        const list: SentFields<typeof firingList> = {
          alerts: LazyList.of(alerts, (one) => one),
          'refused-recoveries': recoveries.length > 0 ? recoveries : undefined,
        };
        return quickList(hidesSecrets === true ? withoutSecrets(list) : list);
      },
    },
    {
      method: 'GET',
      pattern: basePath + silencesPath,
      handle: () => quickList({ silences: api.list(), warnings: [] } satisfies Sent<typeof silenceList>),
    },
    { method: 'POST', pattern: basePath + silencesPath, handle: (exchange) => add(exchange, api, topics, listTasks()) },
    ending(silencesPath, 'silence'),
    {
      method: 'POST',
      pattern: basePath + acknowledgementsPath,
      handle: (exchange) => acknowledge(exchange, api, topics),
    },
    ending(acknowledgementsPath, 'acknowledgement'),
  ];
}

async function add(
  exchange: Exchange,
  api: SilenceRoutesApi,
  topics: FiringRoutesApi,
  tasks: readonly NamedTask[],
): Promise<PlainReply> {
  const body = await readJson(exchange);
  if (!body.ok) return failure(400, `invalid JSON: ${body.error}`);
  let alerts: readonly Matched[] | undefined;
  const matched = () =>
    (alerts ??= topics.firing().map(({ topic, id, task = '', tags = {} }) => ({ topic, id, task, tags })));
  const read = readSilence(plainJson(body.value), api.wallMs(), matched, tasks);
  if (!read.ok) return failure(400, read.error);
  return replyOf(
    await api.add(read.value.silence, { ...personOf(exchange), author: read.value.author }, read.value.replaces),
    (made) =>
      quickJson({
        ...made,
        warnings: unknownTaskWarnings(made.match.task, tasks),
      } satisfies Sent<typeof savedSilence>),
  );
}

const acknowledgement = exactly({
  alerts: list(exactly({ topic: text, id: text }), 50_000),
  author: authorCheck,
  for: optional(text),
});
const [secondNs, longestNs] = [1_000_000_000n, 366n * 86_400_000_000_000n];

async function acknowledge(exchange: Exchange, api: SilenceRoutesApi, topics: FiringRoutesApi): Promise<PlainReply> {
  const body = await readJson(exchange);
  if (!body.ok) return failure(400, `invalid JSON: ${body.error}`);
  const given: unknown = plainJson(body.value);
  const problem = acknowledgement(given, 'acknowledgement');
  if (problem !== null) return failure(400, problem);
  // The check above guarantees the type.
  const { alerts, author, for: length = null } = given as { alerts: Alerts; author: string; for?: string | null };
  const forNs = length === null ? null : (lengthOf(length) ?? 0n);
  if (forNs !== null && (forNs < secondNs || forNs > longestNs))
    return failure(400, `invalid for ${JSON.stringify(length)}: it must be like 2h or 2d, from a second to a year`);
  const forMs = forNs === null ? undefined : Number(forNs / 1_000_000n);
  const ids = await api.acknowledge(alerts, { ...personOf(exchange), author }, forMs);
  if (ids.length === 0) return failure(404, 'no such alert is firing');
  return quickJson({ acknowledgements: ids.map((id) => ({ id })), groups: topics.groupsOf(alerts) } satisfies Sent<
    typeof acknowledgementList
  >);
}
