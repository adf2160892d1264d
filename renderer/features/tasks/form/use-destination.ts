/** A rule's destination: what the members have, and what the user has entered. */
import { isSameReceiver } from '../../../../electron/contract/rule-handler.ts';
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import { textOf } from '../../../../member/handlers/json-parts.ts';
import type { Outline } from '../../../../member/health/routes/outline.ts';
import { useHost, useIsLab } from '../../../shared/app/lab-context.tsx';
import { serviceFormName, type Destination } from '../../../shared/rules/new-task.ts';
import { useServiceInput, type ServiceInput } from '../../../shared/services/use-service-input.tsx';
import type { TaskDraft } from '../page/use-task-draft.ts';
import { findInputProblem } from './destination-problems.ts';
import {
  completed,
  destinationOf,
  handlerFor,
  isLocal,
  withoutForeignCredentials,
  withoutReplacedEndpoint,
} from './destination.ts';
import { useSavedHandlers, type SavedHandlers } from './use-saved-handlers.ts';

export interface RuleDestination {
  /** True if the page has *Send to*. That takes the rule's form, or a script with one topic. */
  readonly isOffered: boolean;
  /** True if other rules may reach the handler that has this rule's name. The page then leaves it alone. */
  readonly isLocked: boolean;
  readonly outline: Outline;
  /** What *Send to* shows. */
  readonly chosen: Destination;
  /** Null goes back to the saved destination. */
  readonly choose: (destination: Destination | null) => void;
  /** The topic that has the rule's handler after a save. Empty if the script has none. */
  readonly topic: string;
  /** The rule's handler after a save. Null if it needs none. */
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

  // `entered` is null until the user has chosen a destination.
  const entered = isOffered && !isLocked ? draft.form.destination : null;
  const chosen =
    entered === null ? presetDestination(onMembers, { mayUseInbox, inboxPort }) : completed(entered, saved);

  const place = { task: draft.content.id, topic, inboxPort };
  const toSave = withoutReplacedEndpoint(withoutForeignCredentials(chosen, saved), saved);
  const chosenHandler = handlerFor(toSave, place, saved);
  const service = useServiceInput(chosenHandler, serviceFormName(draft.key), { canReplace: true });

  // Teams has no workspaces, so a further address goes into the handler. The draft is stored on disk, so it has only an
  // empty text there, and the address itself is among the service's typed texts.
  const isTypingTeamsAddress = entered !== null && chosen.options['channel-url'] === '';
  const handler = isTypingTeamsAddress ? withTypedTeamsAddress(chosenHandler, service) : chosenHandler;

  const changesService = service.drafts !== undefined && !isTypingTeamsAddress;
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
  { saved, topic, others }: SavedHandlers,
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

/** Whether the entered address is on another computer. A field that the user has left alone counts with its saved value. */
function isEnteredOutside({ kind, options }: HandlerSpec, { drafts, need }: ServiceInput): boolean {
  if (kind === 'post') return !isLocal(textOf(options?.['url']));
  if (drafts === undefined) return false;

  const addresses = ['url', 'channel-url', 'host'].map((key) => drafts[key] ?? need?.held[key]);
  return !addresses.some((address) => typeof address === 'string' && isLocal(address));
}
