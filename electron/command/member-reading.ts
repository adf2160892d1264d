/** What a command reads from the members beside their state: the names of rules, and what was taken away. */
import { z } from 'zod';
import { memberEvents } from '../../member/api/member-events.ts';
import { listMemberEvents } from '../../member/api/routes/cluster.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import { mentionsRule, ruleNameOf, withRuleNames } from '../../member/base/rule-name.ts';
import { parseJson } from '../../member/base/text-checks.ts';
import type { RemoteCluster } from '../connections/remote-cluster.ts';
import { losses, type ChangeLine } from '../contract/change-lines.ts';
import type { LabMember } from '../contract/state.ts';
import type { ControlClient } from '../host/control/control-client.ts';

export type ReadMember = (member: string, path: string) => Promise<Result<unknown, string>>;

export function labReader({ bridge }: Pick<ControlClient, 'bridge'>): ReadMember {
  return async (member, path) => {
    const answer = await bridge.request('api.read', { member, path });
    if (!answer.ok) return err(answer.error.message);
    const json = parseJson(answer.value.body);
    return answer.value.status === 200 && json.ok ? ok(json.value) : err(`status ${answer.value.status}`);
  };
}

export function clusterReader(remote: Pick<RemoteCluster, 'client'>): ReadMember {
  return async (member, path) => remote.client(member)?.call(path, { timeoutMs: 20_000 }) ?? err('it is not watched');
}

const rulesPath = '/tasks?pattern=chronograf-v1-*&limit=1000000&script-format=raw&fields=script';
const scripts = z.object({ tasks: z.array(z.object({ id: z.string(), script: z.string() })) });

/** Returns a function that calls the rules in these texts by their names. One whose script can't be read keeps its ID. */
export async function ruleNamer(
  texts: readonly string[],
  members: readonly LabMember[],
  read: ReadMember,
): Promise<(text: string) => string> {
  const names = new Map(
    members.flatMap(({ survey }) => survey?.tasks.map(({ id, name }) => [id, name] as const) ?? []),
  );
  const named = (text: string): string => withRuleNames(text, (id) => names.get(id));
  for (const { name, process, survey } of members) {
    if (process !== 'running' || survey !== undefined || !texts.map(named).some(mentionsRule)) continue;
    const answer = await read(name, rulesPath);
    for (const { id, script } of scripts.safeParse(answer.ok && answer.value).data?.tasks ?? [])
      names.set(id, ruleNameOf(id, script));
  }
  return named;
}

export interface TakenAway {
  readonly lines: readonly ChangeLine[];
  /** The responding members that keep changes, and whose list could not be read. */
  readonly unread: readonly string[];
}

export async function readTakenAway(members: readonly LabMember[], read: ReadMember): Promise<TakenAway> {
  const keepers = members.filter(({ process, report }) => process === 'running' && report?.tasks);
  const lists = await Promise.all(
    keepers.map(async ({ name }) => {
      const answer = await read(name, listMemberEvents(losses.query).path);
      return { name, changes: memberEvents.safeParse(answer.ok && answer.value).data?.changes };
    }),
  );
  return {
    lines: losses.in(new Map(lists.flatMap(({ name, changes }) => (changes ? [[name, changes]] : [])))),
    unread: lists.flatMap(({ name, changes }) => (changes ? [] : name)),
  };
}
