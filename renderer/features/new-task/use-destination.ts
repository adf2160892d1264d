/** A rule's destination: what the members have, what the user has entered, and how that is saved. */
import { useMemo } from 'react';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { deleteHandler, saveHandler } from '../../../member/api/routes/topics.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { textOf } from '../../../member/handlers/json-parts.ts';
import { isCancelled, useMemberApi, type ApiChange, type MemberApi } from '../../shared/api/member-api.ts';
import { readHandlers, useHandlers } from '../../shared/api/topics.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { useHost, useIsLab } from '../../shared/app/lab-context.tsx';
import type { Destination, NewTask } from '../../shared/rules/new-task.ts';
import { unmasked } from '../../shared/services/entries.ts';
import { useServiceInput, type ServiceInput } from '../../shared/services/use-service-input.tsx';
import { kapacitorCommand } from '../../state/selectors/commands.ts';
import { destinationFields, destinationOf, handlerFor, handlerIdOf, isLocal, otherHandlers } from './destination.ts';

/** The error is null if the user has cancelled. */
type Saved = Result<void, string | null>;

export interface RuleDestination {
  readonly chosen: Destination;
  readonly handler: HandlerSpec | null;
  /** The options of the rule's handler on the members. */
  readonly savedOptions: HandlerSpec['options'];
  /** The topic's other handlers. Null until they have been read. */
  readonly others: readonly HandlerSpec[] | null;
  readonly service: ServiceInput;
  /** Why the rule can't be saved yet. */
  readonly problem: string | null;
  /** True if the user has entered an address that is not on this computer. */
  readonly isNewOutside: boolean;
  readonly saveHandler: () => Promise<Saved>;
  /** Deletes the rule's handler from a topic that the rule has left. */
  readonly leaveTopic: () => Promise<Saved>;
}

export function useDestination(task: NewTask, name: string, topic: string): RuleDestination {
  const [api, answering, isLab] = [useMemberApi(), useAnswering(), useIsLab()];
  const { inboxPort, keepsAlerts, catchesAlerts } = useHost((host) => host.lab.plan);
  const members = useHost((host) => host.members).filter((one) => answering.includes(one.name));
  const former = task.savedTopic ?? topic;
  const topics = useMemo(() => [...new Set([topic, former])].filter((one) => one !== ''), [topic, former]);
  const read = useHandlers(answering[0] ?? null, topics, { everyMs: 5_000 });
  const id = handlerIdOf(name);
  const saved = [former, topic].flatMap((one) => read.get(one)?.handlers ?? []).find((one) => one.id === id);
  const listed = topic === '' ? [] : (read.get(topic)?.handlers ?? null);
  const others = listed && otherHandlers(listed, name);
  const usual: Destination = { kind: isLab && topic !== '' && others?.length === 0 ? 'inbox' : '', options: {} };
  const chosen = task.destination ?? (saved === undefined ? usual : destinationOf(saved, inboxPort));
  const handler = handlerFor(chosen, { task: name, topic, inboxPort }, saved);
  const service = useServiceInput(handler, 'rule', true);
  const [first] = (destinationFields[chosen.kind] ?? []).filter(({ of }) => of === 'service');
  const url = chosen.kind === 'post' ? textOf(chosen.options['url']) : undefined;
  const problem = (): string | null => {
    const unread = [...read.values()].find(({ handlers }) => handlers === null);
    // Without them, Save could delete or double the rule's handler.
    if (unread !== undefined) return unread.error ?? 'The topic’s handlers are still being read.';
    if (handler !== null && topic === '') return 'Enter a topic under Message and more.';
    if (url === '' && chosen.options['endpoint'] === undefined) return 'Enter the address to send to.';
    if (url !== undefined && !unmasked(url, undefined).ok) return 'Enter the whole address, without the mask.';
    if (service.drafts !== undefined)
      return service.need === undefined ? 'The members’ configuration has not been read yet.' : null;
    // The inbox takes the alerts of a service that has no address yet.
    const isLacking = service.lacking.length > 0 && !(isLab && (keepsAlerts || catchesAlerts));
    return isLacking && first !== undefined ? `Fill in “${first.label}”.` : null;
  };
  const { drafts } = service;
  const address = url ?? drafts?.['url'] ?? drafts?.['channel-url'] ?? drafts?.['host'] ?? '';
  const isNew = url === undefined ? drafts !== undefined : url !== saved?.options?.['url'];
  return {
    chosen,
    handler,
    savedOptions: saved?.options ?? null,
    others,
    service,
    problem: problem(),
    isNewOutside: isNew && !isLocal(address),
    saveHandler: async () => (topic === '' ? ok(undefined) : putHandler(api, members, topic, id, handler)),
    leaveTopic: async () => ([topic, ''].includes(former) ? ok(undefined) : putHandler(api, members, former, id, null)),
  };
}

/**
 * Gives each member this handler, or with null none of that ID. The members of a cluster share their handlers, so the
 * others then find nothing to do. Originals, and members that have not joined, each have their own.
 */
async function putHandler(
  api: MemberApi,
  members: readonly { readonly name: string; readonly api: string }[],
  topic: string,
  id: string,
  handler: HandlerSpec | null,
): Promise<Saved> {
  const textFor = (one: HandlerSpec | null | undefined): string =>
    JSON.stringify(one ? [one.kind, one.match, Object.entries(one.options ?? {}).toSorted(byKey)] : null);
  for (const member of members) {
    const failed = (why: string): Saved => err(`The handler ${id} was not saved on ${member.name}: ${why}`);
    const read = await readHandlers(api, member.name, topic);
    if (!read.ok) return failed(read.error.message);
    const had = read.value.find((one) => one.id === id);
    if (textFor(had) === textFor(handler)) continue;
    const change: ApiChange =
      handler === null
        ? {
            ...deleteHandler(topic, id),
            command: kapacitorCommand(member, 'delete', 'topic-handlers', topic, id),
          }
        : {
            ...saveHandler(topic, had?.id, { id, kind: handler.kind, options: handler.options, match: handler.match }),
            command: kapacitorCommand(member, 'define-topic-handler', `${id}.yaml`),
          };
    const done = await api.change(member.name, change);
    if (!done.ok) return isCancelled(done) ? err(null) : failed(done.error.message);
  }
  return ok(undefined);
}

const byKey = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number => a.localeCompare(b);
