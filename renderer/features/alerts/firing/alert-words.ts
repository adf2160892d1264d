/** The short forms of an alert's ID and message, for a row. This module has no side effects. */
import type { LabMember } from '../../../../electron/contract/state.ts';
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import type { Firing } from '../../../../member/api/firing-account.ts';
import { handlerKind } from '../../../../member/handlers/registry.ts';
import { kindTitle } from '../../../shared/alerts/receiver-words.ts';
import { memberOf } from '../../../state/selectors/names.ts';

/**
 * The values of the alert's tags, or else its ID. Those that the ID names come first, in its order. The members' own
 * statistics are tagged with IDs, which give way to the member's name.
 */
export function alertTitle(
  { id, tags = {} }: Pick<Firing, 'id' | 'tags'>,
  members: readonly LabMember[],
): readonly string[] {
  const { server_id: server, cluster_id: cluster, ...others } = tags;
  const isOfMember = server !== undefined && cluster !== undefined;
  const shown = isOfMember ? { ...others, host: memberOf(members, server)?.name ?? others['host'] ?? server } : tags;

  const values = Object.values(shown).filter((value) => value !== '');
  if (values.length === 0) return [id];

  const position = (value: string): number => (id.includes(value) ? id.lastIndexOf(value) : id.length);
  return values.sort((a, b) => position(a) - position(b)).map((value) => withMemberNames(value, members));
}

export function withMemberNames(text: string, members: readonly LabMember[]): string {
  return text.replaceAll(/\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b/g, (id) => memberOf(members, id)?.name ?? id);
}

/** Leaves out an exact leading `ID is LEVEL:`, which the row shows already, and splits off a closing `(limit 95)`. */
export function shortMessage({ id, level, message }: Pick<Firing, 'id' | 'level' | 'message'>): {
  readonly text: string;
  readonly limit: string;
} {
  const lead = `${id} is ${level}:`;
  const rest = message.startsWith(lead) ? message.slice(lead.length).trimStart() : message;
  const [limit = ''] = / \(limit [^()]*\)$/.exec(rest) ?? [];

  return { text: rest.slice(0, rest.length - limit.length), limit };
}

/** A service's name, such as `PagerDuty`. The handler's ID if that name would not say which receiver is meant. */
export function receiverLabel(id: string, handlers: readonly Pick<HandlerSpec, 'id' | 'kind'>[]): string {
  const kind = handlers.find((handler) => handler.id === id)?.kind;
  if (kind === undefined || kind === 'post' || handlerKind(kind)?.service === undefined) return id;

  const sameKind = handlers.filter((handler) => handler.kind === kind);
  return sameKind.length === 1 ? kindTitle(kind) : id;
}
