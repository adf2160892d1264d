/** A task's one Save. It asks its questions first, then writes the service, and has the host write the rule. */
import { useEffect, useRef, useState } from 'react';
import type { IntentOf } from '../../../../electron/contract/rule-change.ts';
import { useMemberApi } from '../../../shared/api/member-api.ts';
import type { Dbrp, TaskContent } from '../../../shared/api/tasks.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useHost, useMemberNames } from '../../../shared/app/lab-context.tsx';
import { factsOf } from '../../../shared/tasks/task-facts.ts';
import { handlerReceiver } from '../form/receivers.ts';
import { canSendForReal, ReplaceAddressDialog, SendForRealDialog } from '../form/redirection.tsx';
import type { RuleDestination } from '../form/use-destination.ts';
import { editQuestion } from '../change-rule/edit-rule.ts';
import { ask } from '../../../shared/change-rule/questions.tsx';
import { useRuleCluster } from '../change-rule/rule-cluster.ts';
import type { TaskRow } from '../task-rows.ts';
import { askForMembers } from './members-dialog.tsx';
import { saveOnMembers, type SaveOrder } from './save-on-members.ts';
import type { TaskDraft } from './use-task-draft.ts';

export interface TaskSaving {
  /** Calls `next` once every member has the task, even if that takes another attempt. */
  readonly save: (next?: () => Promise<void>) => Promise<void>;
  /** Lets the user choose the members first. */
  readonly choose: () => void;
  readonly saveDatabases: (dbrps: readonly Dbrp[]) => Promise<void>;
  /** Saves an earlier version in the place of the present one. */
  readonly restore: (content: TaskContent) => Promise<void>;
  readonly members: readonly string[];
  /** True if a save reaches all members by itself. */
  readonly isShared: boolean;
  /** Why the service's settings were not saved. */
  readonly error: string | null;
}

/** The saved tasks that this content changes. */
function replacedTasks(
  content: TaskContent,
  rows: readonly TaskRow[],
  savedScript: string,
): IntentOf<'save'>['replaced'] {
  const isReplaced = (task: TaskRow['model']): boolean => {
    if (content.isTemplate !== true) return task.id === content.id;

    // An original doesn't list a task's template, but the task has a copy of its script.
    return task['template-id'] === undefined ? task.script === savedScript : task['template-id'] === content.id;
  };
  const tasks = rows.map(({ model }) => model).filter(isReplaced);
  return tasks.map(({ id, script, dbrps, vars }) => ({ id, script, dbrps, vars }));
}

export function useSaveTask(draft: TaskDraft, destination: RuleDestination, rows: readonly TaskRow[]): TaskSaving {
  const api = useMemberApi();
  const allMembers = useMemberNames();
  const cluster = useRuleCluster();
  const maySendForReal = useHost(canSendForReal);
  const [error, setError] = useState<string | null>(null);
  const isShared = cluster.sharing.isSavedOnce(draft.content);
  const members = useSaveMembers(draft, isShared);
  const marks = useSavedMarks(draft);
  const isSaving = useRef(false);

  const orderFor = (
    content: TaskContent,
    next?: () => Promise<void>,
    handlers = enteredHandlers(destination),
  ): SaveOrder => {
    const rule = { replaced: replacedTasks(content, rows, draft.text.base), ...handlers };

    const prepare = async (): Promise<boolean> => {
      const service = await saveService(cluster.name, content.id, destination, maySendForReal);
      setError(service.kind === 'failed' ? service.error : null);
      return service.kind === 'ready';
    };

    const isNew = draft.start !== null;
    const base = isNew ? undefined : draft.text.base;
    const status = draft.saved?.status ?? 'enabled';

    return {
      content,
      status,
      base,
      rule,
      holders: draft.holders,
      dialogue: { ask: editQuestion(cluster, { content, ...handlers }), prepare },
      next,
      onSaved: marks.onSaved,
      onDefined: marks.onDefined,
    };
  };

  const saveOn = (chosen: readonly string[], order: SaveOrder): Promise<void> =>
    saveOnMembers(cluster, api, order, chosen.length > 0 ? chosen : allMembers);

  const saveUnlessSaving = async (order: SaveOrder): Promise<void> => {
    if (isSaving.current) return;

    isSaving.current = true;
    await saveOn(members, order).finally(() => (isSaving.current = false));
  };

  const chooseAndSave = async (order: SaveOrder): Promise<void> => {
    const question = { content: order.content, ticked: members, outcomes: new Map(), left: [] };
    const chosen = await askForMembers(cluster, question);
    if (chosen !== null) await saveOn(chosen, order);
  };

  return {
    members,
    isShared,
    error,
    save: (next) => saveUnlessSaving(orderFor(draft.content, next)),
    choose: () => void chooseAndSave(orderFor(draft.content)),
    saveDatabases: (dbrps) => saveUnlessSaving(orderFor({ ...draft.content, dbrps })),
    restore: (content) => saveUnlessSaving(orderFor(content, undefined, followingHandlers(destination, content))),
  };
}

/** The members that Save writes to, unless the user chooses others. */
function useSaveMembers({ start, holders, form }: TaskDraft, isShared: boolean): readonly string[] {
  const members = useMemberNames();
  const answering = useAnswering();

  const isNew = start !== null;
  if (!isNew) return holders;

  // Only the rule's form lets the user leave members out, so only it includes those that don't respond.
  const candidates = start === 'rule' ? members : answering;
  return candidates.filter((name) => isShared || !form.leftOut.includes(name));
}

/** Records in the draft how far a save has got: `onDefined` once a member has the task, and `onSaved` once all have it. */
function useSavedMarks({ start, form, content, text, change, discardForm }: TaskDraft) {
  // In the callbacks below, `form` is the form as it was when the save began. The user may go on typing meanwhile.
  const latestForm = useRef(form);
  useEffect(() => {
    latestForm.current = form;
  });

  const isNew = start !== null;

  return {
    // Once one member has a new task, its name is fixed, and further attempts change that task.
    onDefined: () => (isNew ? change({ name: content.id, changes: content.id }) : text.onSaved(content.script)),
    onSaved: () => {
      // What the user has entered during the save stays a draft.
      const isFormUnchanged = latestForm.current === form;
      if (isNew) change({ isSaved: true });
      else if (isFormUnchanged) discardForm();
    },
  };
}

/** The rule's handler before and after. Both are missing if it stays as it is. */
type Handlers = Pick<IntentOf<'save'>, 'oldHandler' | 'newHandler'>;

function enteredHandlers({ changesHandler, saved, handler }: RuleDestination): Handlers {
  return changesHandler ? { oldHandler: saved, newHandler: handler ?? undefined } : {};
}

/** If an earlier version has another topic, the rule's handler goes there too, or nobody would be paged. */
function followingHandlers({ saved, isLocked }: RuleDestination, content: TaskContent): Handlers {
  const { topics } = factsOf(content);
  const [topic] = topics;
  const stays = saved === undefined || isLocked || topic === undefined || topics.includes(saved.topic);
  return stays ? {} : { oldHandler: saved, newHandler: { ...saved, topic } };
}

type ServiceOutcome =
  | { readonly kind: 'ready' | 'cancelled' }
  | { readonly kind: 'failed'; readonly error: string | null };

/**
 * Asks about the receiver's service, and saves its settings. `maySendForReal` is true if the lab may be switched to
 * real alerts.
 */
async function saveService(
  cluster: string,
  task: string,
  destination: RuleDestination,
  maySendForReal: boolean,
): Promise<ServiceOutcome> {
  const { handler, service, changesService, isNewOutside } = destination;
  if (handler === null) return { kind: 'ready' };

  const replacesSettings = changesService && service.need?.isOn === true;
  if (replacesSettings) {
    const choice = await ask<'yes' | 'no'>(cluster, (answer) => (
      <ReplaceAddressDialog handler={handler} task={task} onClose={answer} />
    ));
    if (choice === 'no') return { kind: 'cancelled' };
  }

  if (changesService) {
    const saved = await service.save();
    if (!saved.ok) return { kind: 'failed', error: saved.error };
  }

  // The dialog itself switches the lab, which must happen before the rule's first alert.
  const added = handlerReceiver(handler, [task]);
  if (maySendForReal && isNewOutside)
    await ask<'yes' | 'no'>(cluster, (answer) => <SendForRealDialog added={added} onClose={answer} />);
  return { kind: 'ready' };
}
