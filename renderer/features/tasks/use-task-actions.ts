/**
 * The screen's task actions, applied on every member that has the task, or once if it is shared. Disabling and deleting
 * can be undone for ten seconds.
 */
import { CircleX, Pause, Play, RotateCw, Trash2 } from 'lucide-react';
import type { HostError } from '../../../electron/contract/requests.ts';
import type { Result } from '../../../member/base/result.ts';
import { isCancelled, useMemberApi, type MemberApi } from '../../shared/api/member-api.ts';
import { getTaskDetail } from '../../shared/api/tasks.ts';
import { contentOf, useTaskChanges, type TaskChanges } from '../../shared/tasks/task-changes.ts';
import { inWords } from '../../state/selectors/words.ts';
import { showNote } from '../../ui/toasts.tsx';
import type { Row, TaskRow, TemplateRow } from './task-rows.ts';
import { useTaskSharing, type TaskSharing } from '../../shared/tasks/task-sharing.ts';

export interface TaskActions {
  readonly enable: (row: TaskRow) => Promise<void>;
  readonly disable: (row: TaskRow) => Promise<void>;
  readonly reload: (row: TaskRow) => Promise<void>;
  readonly remove: (row: TaskRow) => Promise<void>;
  readonly removeTemplate: (row: TemplateRow) => Promise<void>;
}

const shortNoteMs = 4_000;

/** The members that an action is sent to. */
interface Targets {
  readonly members: readonly string[];
  /** Where the change is in force afterwards. Null unless it is shared. */
  readonly sharedOn: string | null;
}

/** Any change shares the version of the member that takes it, so that must be the version on screen. */
function targetsOf(sharing: TaskSharing, row: Row<unknown>, members: readonly string[], isTemplate = false): Targets {
  const definition = { id: row.id, isTemplate };
  if (!sharing.isSavedOnce(definition)) return { members, sharedOn: null };
  const usual = members.filter((name) => sharing.isShared(definition) || !row.differing.includes(name));
  const writers = sharing.writersOf(definition, usual.length > 0 ? usual : members);
  return { members: writers, sharedOn: sharing.placeOf(writers[0] ?? '') };
}

export function useTaskActions(): TaskActions {
  const [api, changes, sharing] = [useMemberApi(), useTaskChanges(), useTaskSharing()];
  const enableOn = (id: string, on: Targets): Promise<Targets> =>
    onEach(on, `enable ${id}`, 'on', (member) => changes.setStatus(member, id, 'enabled'));
  return {
    async enable(row) {
      const done = await enableOn(row.id, targetsOf(sharing, row, row.holders));
      if (done.members.length > 0)
        showNote({ title: `${row.id} is running on ${placeOf(done)}.`, icon: Play, durationMs: shortNoteMs });
    },
    async disable(row) {
      const { id, holders, enabledOn } = row;
      const done = await onEach(targetsOf(sharing, row, holders), `disable ${id}`, 'on', (member) =>
        changes.setStatus(member, id, 'disabled'),
      );
      if (done.members.length === 0) return;
      const members = done.members.filter((member) => done.sharedOn !== null || enabledOn.includes(member));
      showNote({
        title: `${id} is disabled on ${placeOf(done)}.`,
        icon: Pause,
        actions: [{ label: 'Undo', run: () => void enableOn(id, { ...done, members }) }],
      });
    },
    async reload(row) {
      const done = await onEach(targetsOf(sharing, row, row.enabledOn), `reload ${row.id}`, 'on', (member) =>
        changes.reload(member, row.id),
      );
      if (done.members.length > 0)
        showNote({ title: `${row.id} was reloaded on ${placeOf(done)}.`, icon: RotateCw, durationMs: shortNoteMs });
    },
    remove: (row) => remove(row.id, targetsOf(sharing, row, row.holders), api, changes),
    removeTemplate: (row) => removeTemplate(row, targetsOf(sharing, row, row.holders, true), changes),
  };
}

/** Deletes the task. Members may have different versions of it, so Undo restores each member's own version. */
async function remove(id: string, from: Targets, api: MemberApi, changes: TaskChanges): Promise<void> {
  const kept = new Map(
    await Promise.all(from.members.map(async (member) => [member, await api.read(member, getTaskDetail(id))] as const)),
  );
  const done = await onEach(from, `delete ${id}`, 'from', async (member) => {
    const known = kept.get(member);
    return known?.ok === false ? known : changes.remove(member, id);
  });
  if (done.members.length === 0) return;
  const restore = (): Promise<Targets> =>
    onEach(done, `restore ${id}`, 'on', async (member) => {
      const known = kept.get(member);
      if (known?.ok !== true) throw new Error(`${id} was not backed up before ${member} deleted it`);
      return changes.define(member, contentOf(known.value), known.value.status);
    });
  showNote({
    title: `${id} was deleted from ${placeOf(done)}.`,
    icon: Trash2,
    actions: [{ label: 'Undo', run: () => void restore() }],
  });
}

async function removeTemplate({ id, model }: TemplateRow, from: Targets, changes: TaskChanges): Promise<void> {
  const done = await onEach(from, `delete ${id}`, 'from', (member) => changes.removeTemplate(member, id));
  if (done.members.length === 0) return;
  const content = { id, isTemplate: true, script: model.script, templateId: '', dbrps: [], vars: {} };
  const restore = (): Promise<Targets> =>
    onEach(done, `restore ${id}`, 'on', (member) => changes.define(member, content, 'disabled'));
  showNote({
    title: `The template ${id} was deleted from ${placeOf(done)}.`,
    text: 'Tasks based on it keep running, but can no longer be edited.',
    icon: Trash2,
    actions: [{ label: 'Undo', run: () => void restore() }],
  });
}

/** Returns the members on which the action succeeded. Any failures are listed in a toast, with their errors. */
async function onEach(
  { members, sharedOn }: Targets,
  deed: string,
  preposition: 'on' | 'from',
  change: (member: string) => Promise<Result<unknown, HostError>>,
): Promise<Targets> {
  const answers = await Promise.all(members.map(async (member) => ({ member, answer: await change(member) })));
  const failed = answers.flatMap(({ member, answer }) =>
    answer.ok || isCancelled(answer) ? [] : [`${member}: ${answer.error.message}`],
  );
  if (failed.length > 0)
    showNote({
      title: sharedOn !== null ? `Could not ${deed}.` : `Could not ${deed} ${preposition} some members.`,
      original: failed.join('\n'),
      ...(sharedOn === null && { text: 'Start the member if it is down, then try again.' }),
      icon: CircleX,
      tone: 'bad',
      durationMs: 20_000,
    });
  return { members: answers.filter(({ answer }) => answer.ok).map(({ member }) => member), sharedOn };
}

function placeOf({ members, sharedOn }: Targets): string {
  if (sharedOn !== null) return sharedOn;
  return members.length === 1 ? (members[0] ?? '') : `${inWords(members.length)} members`;
}
