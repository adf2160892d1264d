/** Reads the members' silences, and carries out the steps of a plan for them. */
import { segmentOf, silencesPath } from '../../../member/api/paths.ts';
import { silenceList, type SilenceView } from '../../../member/api/silences.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import type { ApiAnswer, KapacitorApi } from '../server/kapacitor-api.ts';
import type { ReachedMember } from '../server/reached-member.ts';
import type { SilenceGroup, SilenceStep } from './silence-plan.ts';

/** Null if the server has no silences. */
async function readSilences(api: KapacitorApi): Promise<Result<readonly SilenceView[] | null, string>> {
  const answer = await api.call('GET', silencesPath);
  if (!answer.ok) return answer;
  const { status, body } = answer.value;
  if (status === 404) return ok(null);
  const { data } = silenceList.safeParse(body.ok ? body.value : null);
  return data ? ok(data.silences) : err(`${api.shown} does not list its silences: ${body.ok ? status : body.error}`);
}

export async function withSilences<T extends object>(
  read: Result<T, string>,
  api: KapacitorApi,
): Promise<Result<T & { readonly silences: readonly SilenceView[] }, string>> {
  if (!read.ok) return read;
  const silences = await readSilences(api);
  return silences.ok ? ok({ ...read.value, silences: silences.value ?? [] }) : silences;
}

export async function fetchSilenceGroups(
  reached: readonly ReachedMember[],
  isCluster: boolean,
): Promise<Result<readonly SilenceGroup[], string>> {
  const each: SilenceGroup[] = [];
  for (const { name, api } of reached) {
    const read = await readSilences(api);
    if (!read.ok) return read;
    each.push({ members: [name], silences: read.value });
  }
  if (!isCluster) return ok(each);
  // A member may not have heard of a change yet. A silence that one has ended is ended.
  const merged = new Map<string, SilenceView>();
  for (const one of each.flatMap(({ silences }) => silences ?? []))
    if (merged.get(one.id)?.status !== 'ended') merged.set(one.id, one);
  const silences = each.some((one) => one.silences === null) ? null : [...merged.values()];
  return ok([{ members: reached.map(({ name }) => name), silences }]);
}

export async function takeSilenceStep(
  { author, members, had, wanted }: SilenceStep,
  reached: readonly ReachedMember[],
): Promise<Result<void, string>> {
  const apis = reached.filter((member) => members.includes(member.name)).map(({ api }) => api);
  if (wanted !== null) {
    const { name: _name, ...request } = wanted;
    const json = { ...request, author, replaces: had[0]?.id };
    const made = await onMemberThatKnows(apis, (api) => api.call('POST', silencesPath, { json }));
    if (!made.ok) return made;
  }
  for (const { id, author: own } of had.slice(wanted === null ? 0 : 1)) {
    const path = `${silencesPath}/${segmentOf(id)}`;
    const ended = await onMemberThatKnows(apis, (api) => api.call('DELETE', path, { query: { author: own } }));
    if (!ended.ok) return ended;
  }
  return ok(undefined);
}

/** A member that has not heard of a silence yet answers 404, and changes nothing. */
async function onMemberThatKnows(
  apis: readonly KapacitorApi[],
  call: (api: KapacitorApi) => Promise<Result<ApiAnswer, string>>,
): Promise<Result<unknown, string>> {
  let last: Result<unknown, string> = err('no member is responding');
  for (const api of apis) {
    const answer = await call(api);
    last = answer.ok ? answer.value.body : answer;
    if (!answer.ok || answer.value.status !== 404) break;
  }
  return last;
}
