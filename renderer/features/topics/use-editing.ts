/** Tracks the selected handler and the user's edits to it, and saves them. */
import { Check, Trash2 } from 'lucide-react';
import { useState } from 'react';
import { isSameAddress } from '../../../member/health/routes/consequences.ts';
import { inSequence } from '../../../electron/contract/shell-word.ts';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { deleteHandler, saveHandler } from '../../../member/api/routes/topics.ts';
import { err, type Result } from '../../../member/base/errors/result.ts';
import { handlerKind } from '../../../member/handlers/registry.ts';
import { findMissingOption } from '../../../member/handlers/routes/needs.ts';
import { passesOn } from '../../../member/handlers/routes/routes.ts';
import { useRuleChanges } from '../../shared/tasks/task-changes.ts';
import { matcherOf } from '../../shared/alerts/handler-match.ts';
import { isCancelled, useMemberApi, type MemberApi } from '../../shared/api/member-api.ts';
import { draftSavedAs, useDraft } from '../../shared/app/drafts.ts';
import { useAddress } from '../../shared/app/lab-context.tsx';
import { openTask, useSession } from '../../shared/app/session.ts';
import { kapacitorCommand } from '../../state/selectors/commands.ts';
import { wallNow } from '../../ui/clock.ts';
import { showNote } from '../../ui/toasts.tsx';
import { useUnreadFields, type UnreadFields } from '../../ui/unread-fields.ts';
import { explainRefusal, type HandlerMistake } from './handler-mistake.ts';
import { defineCommand, handlerText, maskedOption, readHandler, type TextProblem } from './handler-text.ts';
import { readdress } from './readdress.ts';
import { useServiceSetup, type ServiceSetup } from './service-setup.tsx';
import type { TopicData } from './use-topic-data.ts';
import { publishLoop } from './who-gets-it.ts';

export interface Choice {
  readonly topic: string;
  /** Null for a handler that does not exist yet. */
  readonly id: string | null;
}

/** What the user has selected, and its `editorKey`. */
interface Wanted extends Choice {
  readonly editorKey: string;
}

/** Why a change was rejected. The message comes either from the member or from the app's own validation. */
export interface Refusal extends HandlerMistake {
  readonly did: 'saved' | 'deleted';
  readonly isOurs: boolean;
}

export interface Editing {
  /** The address of the member that changes are sent to. */
  readonly address: ReturnType<typeof useAddress>;
  readonly choice: Choice | null;
  /** Changes with the selection, but not when a save names the handler, so that the fields keep their focus. */
  readonly editorKey: string;
  /** The handler as saved on the members. Null if it is new. */
  readonly saved: HandlerSpec | null;
  readonly text: string;
  readonly savedText: string;
  readonly read: Result<HandlerSpec, TextProblem>;
  /** The last definition that could be parsed and has a valid `match`. */
  readonly valid: HandlerSpec | null;
  readonly service: Pick<ServiceSetup, 'fields' | 'dialog'>;
  readonly isEdited: boolean;
  readonly refusal: Refusal | null;
  readonly reportUnread: UnreadFields['report'];
  readonly choose: (handler: HandlerSpec) => void;
  readonly create: () => void;
  /** Selects no handler. Unsaved edits are kept. */
  readonly close: () => void;
  readonly setText: (text: string) => void;
  readonly discard: () => void;
  /** Saves the handler. Resolves to true once the members have stored it. */
  readonly save: () => Promise<boolean>;
  readonly remove: (handler: HandlerSpec) => Promise<void>;
}

/** `id` is null for a handler that does not exist yet. */
export function draftName(topic: string, id: string | null): string {
  return `handler ${JSON.stringify([topic, id])}`;
}

function newHandler(topic: string, others: readonly HandlerSpec[]): HandlerSpec {
  let number = 1;
  while (others.some(({ id }) => id === `handler-${number}`)) number++;
  return { id: `handler-${number}`, topic, kind: 'slack', options: null, match: '' };
}

/**
 * `topic` is the topic being shown. `show` is called with the topic of a new handler,
 * if the user has created it for another one.
 */
export function useEditing(data: TopicData, topic: string | null, show: (topic: string) => void): Editing {
  const { api, address, saveOn } = useWriting(data.member);
  const [wanted, setWanted] = useState<Wanted | null>(null);
  const cluster = useSession((state) => state.cluster);
  const { saved: live, choice, confirm } = useChosen(data, topic, wanted);
  const key = draftName(choice?.topic ?? '', choice?.id ?? null);
  const editorKey = wanted !== null && draftName(wanted.topic, wanted.id) === key ? wanted.editorKey : key;
  const savedText = live === null ? '' : handlerText(live);
  const { text, edit } = useDraft(key, savedText);
  const begun = useDraft(draftName(topic ?? '', null), '');
  const { read, valid, service } = useReading(key, text, live);
  const { refusal, refuse, clearRefusal } = useLastRefusal(key, text, live === null);
  const unread = useUnreadFields();
  // The error at the service's field replaces the one above the form.
  if (service.showsError && refusal !== null) clearRefusal();
  const save = async (): Promise<boolean> => {
    if (!read.ok || choice === null || data.member === null) return false;
    const problem = unread.problem === null ? problemOf(read.value, choice, data) : { message: unread.problem };
    if (problem !== null) return refuse('saved', problem, true);
    const setUp = await service.save();
    if (!setUp.ok) return setUp.error !== null && refuse('saved', { message: setUp.error }, true);
    const done = await saveOn(data.member, live, read.value);
    if (!done.ok) return done.error !== null && refuse('saved', explainRefusal(done.error, read.value, data.member));
    clearRefusal();
    confirm(read.value);
    const { id, topic: own } = read.value;
    draftSavedAs(cluster, { name: key, text }, { name: draftName(own, id), text: handlerText(read.value) });
    // The user may have selected another handler meanwhile.
    setWanted((now) => (now === wanted ? { topic: own, id, editorKey } : now));
    if (own !== choice.topic) show(own);
    if (live === null) sayCreated(read.value, data);
    return true;
  };

  return {
    address,
    choice,
    editorKey,
    saved: live,
    text,
    savedText,
    read,
    valid,
    service,
    isEdited: text !== savedText || service.isEdited,
    refusal,
    reportUnread: unread.report,
    choose: ({ topic: own, id }) => {
      if (wanted?.topic !== own || wanted.id !== id) setWanted({ topic: own, id, editorKey: draftName(own, id) });
    },
    close: () => setWanted(null),
    create: () => {
      if (topic === null) return;
      // If the user has already started a new handler, keep that draft.
      if (begun.text === '') begun.edit(handlerText(newHandler(topic, data.handlers.get(topic) ?? [])));
      if (choice?.id !== null) setWanted({ topic, id: null, editorKey: `new ${wallNow()}` });
    },
    setText: edit,
    discard: () => {
      edit(null);
      service.discard();
      clearRefusal();
      if (choice?.id === null) setWanted(null);
    },
    save,
    remove: async (handler) => {
      const problem = data.member === null ? null : await remove({ api, member: data.member, address }, handler);
      if (problem === null) clearRefusal();
      else if (draftName(handler.topic, handler.id) === key) refuse('deleted', { message: problem });
      else showNote({ title: `Could not delete ${handler.id}.`, original: problem, tone: 'bad' });
    },
  };
}

/** The way to the member that gets the changes. The error of `saveOn` is null if there is nothing to show. */
function useWriting(target: TopicData['member']) {
  const api = useMemberApi();
  const address = useAddress(target);
  const cluster = { name: useSession((state) => state.cluster), changes: useRuleChanges() };

  const saveOn = async (
    member: string,
    saved: HandlerSpec | null,
    handler: HandlerSpec,
  ): Promise<Result<unknown, string | null>> => {
    if (saved !== null && !passesOn(saved) && !isSameAddress(saved, handler))
      return readdress(cluster, member, saved, handler);

    const done = await define({ api, member, address }, saved, handler);
    return done.ok ? done : err(done.error.message);
  };
  return { api, address, saveOn };
}

/** The handler that the text describes, the last one that it described without a mistake, and their service. */
function useReading(key: string, text: string, saved: HandlerSpec | null) {
  const read = readHandler(text, saved);
  const valid = useValid(key, read);
  return { read, valid, service: useServiceSetup(read.ok ? read.value : valid, key) };
}

/** Why the last change to the handler with this key was rejected. An error at a field ends with the next edit. */
function useLastRefusal(key: string, text: string, isNew: boolean) {
  const [last, setLast] = useState<{ readonly key: string; readonly text: string; readonly refusal: Refusal } | null>(
    null,
  );

  const refuse = (did: Refusal['did'], { field, ...mistake }: HandlerMistake, isOurs = false): false => {
    // Only the form of a new handler has these two fields.
    const isInForm = isNew || (field !== 'id' && field !== 'topic');
    setLast({ key, text, refusal: { ...mistake, did, isOurs, field: isInForm ? field : undefined } });
    return false;
  };

  const isCurrent = last?.key === key && (last.refusal.field === undefined || last.text === text);
  return { refusal: isCurrent ? last.refusal : null, refuse, clearRefusal: () => setLast(null) };
}

/** The next step is to see a real alert arrive, and that starts at the task. */
function sayCreated({ id, topic }: HandlerSpec, { rows }: TopicData): void {
  const task = rows.find((row) => row.topic === topic)?.sources?.find(({ kind }) => kind === 'task')?.name;
  const actions = task === undefined ? [] : [{ label: `Open ${task}`, run: () => openTask(task) }];
  showNote({ title: `${id} now gets the alerts of ${topic}.`, icon: Check, actions });
}

/**
 * The selected handler as stored on the members. After a change, the submitted version is shown until the members have
 * been polled again.
 */
function useChosen(data: TopicData, topic: string | null, wanted: Choice | null) {
  const [sent, setSent] = useState<{ readonly handler: HandlerSpec; readonly at: number } | null>(null);
  const known = wanted?.topic === topic ? wanted : null;
  const place = known?.topic ?? topic ?? '';
  const state = data.rows.find((row) => row.topic === place)?.state;
  const handlers = state?.handlers ?? [];
  const isSent = sent !== null && (state?.readAt ?? 0) <= sent.at && sent.handler.topic === place;
  const found = handlers.find(({ id }) => id === known?.id);
  const own = isSent && sent.handler.id === known?.id ? sent.handler : found;
  const saved = known?.id === null ? null : (own ?? null);
  const choice: Choice | null = known?.id === null ? known : saved === null ? null : { topic: place, id: saved.id };
  return { saved, choice, confirm: (handler: HandlerSpec) => setSent({ handler, at: wallNow() }) };
}

/** Keeps the last valid definition while the text is incomplete. */
function useValid(key: string, read: Result<HandlerSpec, TextProblem>): HandlerSpec | null {
  const now = read.ok && matcherOf(read.value.match).ok ? read.value : null;
  const [last, setLast] = useState({ key, valid: now });
  const valid = now ?? (last.key === key ? last.valid : null);
  if (last.key !== key || JSON.stringify(last.valid) !== JSON.stringify(valid)) setLast({ key, valid });
  return valid;
}

/** Finds mistakes that would keep the handler from working, but that the members would not reject. */
function problemOf(handler: HandlerSpec, choice: Choice, { handlers }: TopicData): HandlerMistake | null {
  if (handler.topic.trim() === '')
    return { field: 'topic', message: 'Choose the topic whose alerts this handler should send.' };

  const missing = findMissingOption(handler);
  if (missing !== undefined)
    return {
      field: `options.${missing.name}`,
      message: `Enter the ${missing.what}. The handler can’t send without it.`,
    };

  const masked = maskedOption(handler);
  if (masked !== undefined) {
    const hasField = handlerKind(handler.kind)?.form.fields.some(({ name }) => name === masked);
    const message = `Enter the whole value of ${masked}. The dots only stand for a secret that stays as it is.`;
    return hasField ? { field: `options.${masked}`, message } : { message };
  }

  if (choice.id !== null && handler.topic !== choice.topic)
    return {
      message: `A handler can't be moved to another topic. Create a new one for ${handler.topic} and delete this one.`,
    };

  const others = (handlers.get(handler.topic) ?? []).filter(({ id }) => id !== choice.id);
  const loop = publishLoop(handler, new Map(handlers).set(handler.topic, others));
  if (loop === null) return null;

  return {
    field: handler.kind === 'publish' ? 'options.topics' : 'options.topic',
    message: `This handler would create a loop: ${loop.join(' → ')}. Publish to a topic outside this chain.`,
  };
}

interface Target extends Pick<Editing, 'address'> {
  readonly api: MemberApi;
  readonly member: string;
}

function define({ api, member, address }: Target, saved: HandlerSpec | null, handler: HandlerSpec) {
  const { topic, id, kind, options, match } = handler;
  // The UI shows the equivalent CLI command. The CLI can't rename a handler, so for a rename that command defines the
  // new handler and then deletes the old one.
  const cleanUp =
    saved === null || saved.id === id ? [] : [kapacitorCommand(address, 'delete', 'topic-handlers', topic, saved.id)];
  return api.change(member, {
    ...saveHandler(topic, saved?.id, { id, kind, options, match }),
    command: inSequence([defineCommand(handler, address), ...cleanUp]),
  });
}

/** Deletes the handler. Returns an error message, or null on success or if the user cancels. */
async function remove(target: Target, handler: HandlerSpec): Promise<string | null> {
  const { topic, id } = handler;
  const { api, member, address } = target;
  const command = kapacitorCommand(address, 'delete', 'topic-handlers', topic, id);
  const done = await api.change(member, { ...deleteHandler(topic, id), command });
  if (!done.ok) return isCancelled(done) ? null : explainRefusal(done.error.message, handler, member).message;
  const undo = async (): Promise<void> => {
    const back = await define(target, null, handler);
    if (!back.ok) showNote({ title: `Could not restore ${id}.`, original: back.error.message, tone: 'bad' });
  };
  showNote({ title: `${id} deleted.`, icon: Trash2, actions: [{ label: 'Undo', run: () => void undo() }] });
  return null;
}
