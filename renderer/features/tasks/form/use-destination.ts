/** A rule's destination: what the members have, and what the user has entered. */
import { useMemo } from 'react';
import { handlerIdOf, isSameReceiver } from '../../../../electron/contract/rule-handler.ts';
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import { chosenEntry } from '../../../../member/handlers/assumed-services.ts';
import { textOf } from '../../../../member/handlers/json-parts.ts';
import { topicsIn, type Outline } from '../../../../member/health/routes/outline.ts';
import { outlineOfTask } from '../../../../member/tasks/outline-task.ts';
import { plainFailure } from '../../../shared/api/plain-failure.ts';
import { useHandlers } from '../../../shared/api/topics.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useHost, useIsLab } from '../../../shared/app/lab-context.tsx';
import { serviceFormName, type Destination } from '../../../shared/rules/new-task.ts';
import { fieldsOf, unmasked, valueOf } from '../../../shared/services/entries.ts';
import { useServiceInput, type ServiceInput } from '../../../shared/services/use-service-input.tsx';
import { factsOf } from '../../../shared/tasks/task-facts.ts';
import { useStable } from '../../../ui/use-stable.ts';
import type { TaskDraft } from '../page/use-task-draft.ts';
import {
  addressProblem,
  completed,
  destinationFields,
  destinationOf,
  handlerFor,
  isLocal,
  isOnlyFor,
  otherHandlers,
  topicProblem,
  withoutForeignCredentials,
  type DestinationField,
} from './destination.ts';

export interface RuleDestination {
  /** True if the page has *Send to*. That takes the rule's form, or a script with one topic. */
  readonly isOffered: boolean;
  /** True if other rules may reach the handler that has this rule's name. The page then leaves it alone. */
  readonly isLocked: boolean;
  readonly outline: Outline;
  readonly chosen: Destination;
  /** Null goes back to the saved destination. */
  readonly choose: (destination: Destination | null) => void;
  /** The topic that has the rule's handler after a save. Empty if the script has none. */
  readonly topic: string;
  readonly handler: HandlerSpec | null;
  /** The rule's handler on the members. */
  readonly saved: HandlerSpec | undefined;
  /** The topic's other handlers. Null until they have been read. */
  readonly others: readonly HandlerSpec[] | null;
  readonly service: ServiceInput;
  /** True if Save writes the service's settings. */
  readonly changesService: boolean;
  /** True if Save writes, moves or deletes the rule's handler. */
  readonly changesHandler: boolean;
  /** Why the rule can't be saved yet. */
  readonly problem: string | null;
  /** True if the user has entered an address that is not on this computer. */
  readonly isNewOutside: boolean;
}

export function useDestination(draft: TaskDraft): RuleDestination {
  const isLab = useIsLab();
  const { inboxPort, keepsAlerts, catchesAlerts } = useHost((host) => host.lab.plan);
  const onMembers = useSavedHandlers(draft);
  const { outline, topic, hasOneTopic, saved, isLocked, others, whyUnread, isMoved } = onMembers;

  const isOffered = draft.rule !== null || hasOneTopic;
  const isNewInLab = draft.start !== null && isLab;
  const mayUseInbox = isNewInLab && isOffered && !hasScriptHandlers(outline);

  const entered = isOffered && !isLocked ? draft.form.destination : null;
  const chosen =
    entered === null ? presetDestination(onMembers, { mayUseInbox, inboxPort }) : completed(entered, saved);

  const place = { task: draft.content.id, topic, inboxPort };
  const chosenHandler = handlerFor(withoutForeignCredentials(chosen, saved), place, saved);
  const service = useServiceInput(chosenHandler, serviceFormName(draft.key), { canReplace: true });

  // Teams has no workspaces, so a further address goes into the handler. The stored draft has only an empty text for it.
  const hasOwnAddress = entered !== null && chosen.options['channel-url'] === '';
  const handler = hasOwnAddress ? withTypedTeamsAddress(chosenHandler, service) : chosenHandler;

  const changesService = service.drafts !== undefined && !hasOwnAddress;
  const changesHandler = !isSameReceiver(handler, saved) || handler?.topic !== saved?.topic;
  const writesReceiver = (changesHandler || changesService) && handler !== null;

  // Without the saved handlers, Save could delete or double the rule's own.
  const needsHandlers = draft.start === 'rule' || mayUseInbox || isMoved || entered !== null;
  const hasInbox = isLab && (keepsAlerts || catchesAlerts);
  const inputProblem = writesReceiver ? findInputProblem(handler, service, hasInbox) : null;

  return {
    isOffered,
    isLocked,
    outline,
    chosen,
    topic,
    handler,
    saved,
    others,
    service,
    changesService,
    changesHandler,
    choose: (destination) => draft.change({ destination }),
    problem: (needsHandlers ? whyUnread : null) ?? inputProblem,
    isNewOutside: writesReceiver && isEnteredOutside(handler, service),
  };
}

function hasScriptHandlers(outline: Outline): boolean {
  return outline.known !== 'nothing' && outline.alerts.some(({ handlers }) => handlers.length > 0);
}

/** The destination until the user enters one: the saved one, or the inbox if nobody else would hear the rule. */
function presetDestination(
  { saved, topic, others }: ReturnType<typeof useSavedHandlers>,
  { mayUseInbox, inboxPort }: { readonly mayUseInbox: boolean; readonly inboxPort: number },
): Destination {
  const noHandler = { kind: '', options: {} };
  if (topic === '') return noHandler;
  if (saved !== undefined) return destinationOf(saved, inboxPort);

  const isUnheard = others?.length === 0;
  return mayUseInbox && isUnheard ? { kind: 'inbox', options: {} } : noHandler;
}

function withTypedTeamsAddress(handler: HandlerSpec | null, { drafts }: ServiceInput): HandlerSpec | null {
  return handler && { ...handler, options: { 'channel-url': drafts?.['channel-url'] ?? '' } };
}

/** Reads the handlers of the topics that the task has before and after the edit, and picks the rule's own. */
function useSavedHandlers({ content, saved: task, holders }: TaskDraft) {
  const answering = useAnswering();
  const member = answering.find((name) => holders.includes(name)) ?? answering[0] ?? null;

  const oldTopics = task === undefined ? [] : factsOf(task).topics;
  const outline = useMemo(() => outlineOfTask(content), [content]);

  // A half-typed script says nothing about its topics, and a template has no handler.
  const keepsTopics = outline.known === 'nothing' || content.isTemplate === true;
  const newTopics = keepsTopics ? oldTopics : topicsIn(outline);
  const topics = useStable([...new Set([...oldTopics, ...newTopics])]);
  const read = useHandlers(member, topics, { everyMs: 5_000 * topics.length });

  // The handler with the rule's name is the rule's own (`saved`), unless other rules may reach it too.
  const namesake = [...read.values()]
    .flatMap(({ handlers }) => handlers ?? [])
    .find(({ id }) => id === handlerIdOf(content.id));
  const isLocked = namesake !== undefined && !isOnlyFor(namesake, content.id);
  const saved = isLocked ? undefined : namesake;

  // The rule's handler stays in its topic if the script still has that. `topicHandlers` is null until it has been read.
  const topic = newTopics.find((name) => name === saved?.topic) ?? newTopics[0] ?? '';
  const topicHandlers = topic === '' ? [] : (read.get(topic)?.handlers ?? null);

  const unread = [...read.values()].find(({ handlers }) => handlers === null);
  const unreadWords = unread?.error
    ? `could not be read from ${member}: ${plainFailure(unread.error)}`
    : 'are still being read';

  return {
    outline,
    topic,
    hasOneTopic: newTopics.length === 1 && content.isTemplate !== true && topicProblem(topic) === null,
    saved,
    isLocked,
    others: topicHandlers && otherHandlers(topicHandlers, content.id),
    whyUnread: unread === undefined ? null : `The topic’s handlers ${unreadWords}.`,
    isMoved: oldTopics.some((name) => !newTopics.includes(name)),
  };
}

/**
 * What is wrong with the text in one of the service's fields. `drafts` are the typed texts, and `need` is the
 * service's entry on the members, with its present values in `held`.
 */
export function serviceFieldProblem(
  { need, drafts }: ServiceInput,
  { key, isWebhook }: DestinationField,
): string | null {
  const text = drafts?.[key];
  const option = need && fieldsOf(need.change.section)[key];
  if (option === undefined || typeof text !== 'string') return null;
  if (isWebhook === true) return addressProblem(text);

  const read = valueOf(option, text, need?.held[key]);
  return read.ok ? null : read.error;
}

/** What the user must still enter or correct before the handler can be saved. Null if nothing. */
function findInputProblem(handler: HandlerSpec, service: ServiceInput, hasInbox: boolean): string | null {
  if (handler.topic === '') return 'Enter a topic under Message and more.';
  if (topicProblem(handler.topic) !== null) return 'Correct the topic under Message and more.';

  const needsUrl = handler.kind === 'post' && chosenEntry(handler) === '';
  return needsUrl ? findUrlProblem(textOf(handler.options?.['url'])) : findServiceProblem(handler, service, hasInbox);
}

function findUrlProblem(url: string): string | null {
  if (url === '') return 'Enter the address to send to.';

  const hasMask = !unmasked(url, undefined).ok;
  return hasMask ? 'Enter the whole address, without the mask.' : addressProblem(url);
}

function findServiceProblem(handler: HandlerSpec, service: ServiceInput, hasInbox: boolean): string | null {
  // A lone workspace counts as the default one only until there is a second.
  const hasDefault = service.entries.some(({ name, options }) => name === '' || options['default'] === true);
  const addsEntry = service.need?.change.kind === 'add';
  if (addsEntry && service.entries.length > 0 && !hasDefault)
    return 'In Configuration, first make a saved workspace the default, so that other rules keep their address.';

  const fields = (destinationFields[handler.kind] ?? []).filter(({ of }) => of === 'service');
  const wrong = fields.find((field) => serviceFieldProblem(service, field) !== null);
  if (wrong !== undefined) return `Correct “${wrong.label}”.`;

  const hasTyped = service.drafts !== undefined;
  const isConfigurationRead = service.need !== undefined;
  if (hasTyped) return isConfigurationRead ? null : 'The members’ configuration has not been read yet.';

  const lacksTeamsAddress = handler.options?.['channel-url'] === '';
  if (addsEntry || lacksTeamsAddress) return 'Enter the new address.';

  // The inbox takes the alerts of a service that has no address yet.
  const [first] = fields;
  return service.lacking.length > 0 && !hasInbox && first !== undefined ? `Fill in “${first.label}”.` : null;
}

/** Whether the entered address is on another computer. A field that the user has left alone counts with its saved value. */
function isEnteredOutside({ kind, options }: HandlerSpec, { drafts, need }: ServiceInput): boolean {
  if (kind === 'post') return !isLocal(textOf(options?.['url']));
  if (drafts === undefined) return false;

  const addresses = ['url', 'channel-url', 'host'].map((key) => drafts[key] ?? need?.held[key]);
  return !addresses.some((address) => typeof address === 'string' && isLocal(address));
}
