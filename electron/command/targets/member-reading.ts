/** What a command reads from the members beside their state: the names of rules, and what was taken away. */
import { parseResponse, type ApiResult } from '../../../member/api/client.ts';
import { listMemberEvents } from '../../../member/api/routes/cluster.ts';
import type { ReadRequest } from '../../../member/api/routes/route.ts';
import { listTasks } from '../../../member/api/routes/tasks.ts';
import { err } from '../../../member/base/errors/result.ts';
import { mentionsRule, ruleNameOf, withRuleNames } from '../../../member/base/rules/rule-name.ts';
import type { RemoteCluster } from '../../connections/remote-cluster.ts';
import { losses, type ChangeLine } from '../../contract/change-lines.ts';
import type { LabMember } from '../../contract/state.ts';
import type { ControlClient } from '../../host/control/control-client.ts';
import { readWithRetry } from '../../watch/api-transport.ts';

/** Sends a request that only reads to the member with this name. */
export type ReadMember = <T>(member: string, request: ReadRequest<T>) => Promise<ApiResult<T>>;

/** Reads from a lab's members, through the process that runs the lab. */
export function labReader({ bridge }: Pick<ControlClient, 'bridge'>): ReadMember {
  return async (member, request) => {
    const answer = await bridge.request('api.read', { member, path: request.path });
    return answer.ok ? parseResponse(request, answer.value) : unreachable(answer.error.message);
  };
}

/** Reads from the members of a watched cluster. */
export function clusterReader(remote: Pick<RemoteCluster, 'endpoint'>): ReadMember {
  return async (member, request) => {
    const client = remote.endpoint(member)?.api;
    if (!client) return unreachable('it has not been reached');
    return readWithRetry(() => client.send(request, { timeoutMs: 20_000 }));
  };
}

function unreachable(message: string): ApiResult<never> {
  return err({ code: 'unreachable', message, status: null, details: null });
}

/** Returns a function that calls the rules in these texts by their names. One whose script can't be read keeps its ID. */
export async function fetchRuleNamer(
  texts: readonly string[],
  members: readonly LabMember[],
  read: ReadMember,
): Promise<(text: string) => string> {
  const surveyedTasks = members.flatMap(({ survey }) => survey?.tasks ?? []);
  const names = new Map(surveyedTasks.map(({ id, name }) => [id, name]));
  const named = (text: string): string => withRuleNames(text, (id) => names.get(id));

  for (const { name, process, survey } of members) {
    if (process !== 'running' || survey !== undefined) continue;
    const lacksName = texts.map(named).some(mentionsRule);
    if (!lacksName) break;

    const rules = await read(name, listTasks({ pattern: 'chronograf-v1-*', fields: ['script'] }));
    if (!rules.ok) continue;
    for (const { id, script } of rules.value.tasks) names.set(id, ruleNameOf(id, script));
  }
  return named;
}

/** The recent changes that have removed something, such as a deleted or disabled task. */
export interface TakenAway {
  readonly lines: readonly ChangeLine[];
  /** The responding members that keep changes, and whose list could not be read. */
  readonly unread: readonly string[];
}

/** Asks each member that keeps a list of its changes what was taken away in the last day. */
export async function readTakenAway(members: readonly LabMember[], read: ReadMember): Promise<TakenAway> {
  const keepers = members.filter(({ process, report }) => process === 'running' && report?.tasks);
  const lists = await Promise.all(
    keepers.map(async ({ name }) => {
      const answer = await read(name, listMemberEvents(losses.query));
      return { name, changes: answer.ok ? answer.value.changes : undefined };
    }),
  );

  const readable = lists.flatMap(({ name, changes }) => (changes ? [[name, changes] as const] : []));
  const unread = lists.filter(({ changes }) => !changes).map(({ name }) => name);
  return { lines: losses.in(new Map(readable)), unread };
}
