/** Reads the members' silences, and carries out the steps of a plan for them. */
import type { ApiClient } from '../../../member/api/client.ts';
import { createSilence, endSilence, listSilences } from '../../../member/api/routes/alerts.ts';
import type { ChangeRequest } from '../../../member/api/routes/route.ts';
import type { SilenceView } from '../../../member/api/silences.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { ReachedMember } from '../server/reached-member.ts';
import { failureCause } from '../server/read-failure.ts';
import type { SilenceGroup, SilenceStep } from './silence-plan.ts';

/** Lists a server's silences. Null if it doesn't support any, like an original. */
async function fetchSilences(api: ApiClient): Promise<Result<readonly SilenceView[] | null, string>> {
  const list = await api.send(listSilences);
  if (list.ok) return ok(list.value.silences);

  const { error } = list;
  if (error.code === 'not-found') return ok(null);
  if (error.code === 'unreachable') return err(error.message);
  return err(`${api.shown} does not list its silences: ${failureCause(error)}`);
}

/** Fetches a server's silences, and adds them to what has been read from it. */
export async function withSilences<T extends object>(
  read: Result<T, string>,
  api: ApiClient,
): Promise<Result<T & { readonly silences: readonly SilenceView[] }, string>> {
  if (!read.ok) return read;

  const silences = await fetchSilences(api);
  return silences.ok ? ok({ ...read.value, silences: silences.value ?? [] }) : silences;
}

/** Fetches the silences of all members: one group for a cluster, and otherwise one for each server. */
export async function fetchSilenceGroups(
  reached: readonly ReachedMember[],
  isCluster: boolean,
): Promise<Result<readonly SilenceGroup[], string>> {
  const groups: SilenceGroup[] = [];

  for (const { name, api } of reached) {
    const silences = await fetchSilences(api);
    if (!silences.ok) return silences;
    groups.push({ members: [name], silences: silences.value });
  }

  return ok(isCluster ? [mergeGroups(groups)] : groups);
}

function mergeGroups(groups: readonly SilenceGroup[]): SilenceGroup {
  const members = groups.flatMap((group) => group.members);
  if (groups.some(({ silences }) => silences === null)) return { members, silences: null };

  // A member may not have heard of a change yet. A silence that any member has ended is ended.
  const byId = new Map<string, SilenceView>();
  for (const silence of groups.flatMap(({ silences }) => silences ?? [])) {
    if (byId.get(silence.id)?.status !== 'ended') byId.set(silence.id, silence);
  }

  return { members, silences: [...byId.values()] };
}

/** Makes the step's new silence, if it has one, and ends the old ones. */
export async function takeSilenceStep(
  { author, members, had, wanted }: SilenceStep,
  reached: readonly ReachedMember[],
): Promise<Result<void, string>> {
  const apis = reached.filter(({ name }) => members.includes(name)).map(({ api }) => api);

  if (wanted !== null) {
    const { name: _name, ...silence } = wanted;
    const made = await sendToMemberThatKnows(apis, createSilence({ ...silence, author, replaces: had[0]?.id }));
    if (!made.ok) return made;
  }

  const unreplaced = wanted === null ? had : had.slice(1);
  for (const silence of unreplaced) {
    const ended = await sendToMemberThatKnows(apis, endSilence(silence.id, silence.author));
    if (!ended.ok) return ended;
  }

  return ok(undefined);
}

/** Tries the members in turn. One that has not heard of a silence yet answers 404, and changes nothing. */
async function sendToMemberThatKnows(
  apis: readonly ApiClient[],
  request: ChangeRequest,
): Promise<Result<void, string>> {
  let problem = 'no member is responding';

  for (const api of apis) {
    const answer = await api.send(request);
    if (answer.ok) return ok(undefined);

    problem = answer.error.message;
    if (answer.error.code !== 'not-found') break;
  }

  return err(problem);
}
