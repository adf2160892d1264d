/**
 * The screen's task actions, applied on every member that has the task. Disabling and deleting can be undone for ten
 * seconds.
 */
import { CircleX, Pause, Play, RotateCw, Trash2 } from 'lucide-react';
import type { HostError } from '../../../electron/contract/requests.ts';
import type { Result } from '../../../member/base/result.ts';
import { isCancelled, useMemberApi, type MemberApi } from '../../shared/api/member-api.ts';
import { taskDetail, taskPath } from '../../shared/api/tasks.ts';
import { contentOf, useTaskChanges, type TaskChanges } from '../../shared/tasks/task-changes.ts';
import { inWords } from '../../state/selectors/words.ts';
import { showNote } from '../../ui/toasts.tsx';
import type { TaskRow, TemplateRow } from './task-rows.ts';

export interface TaskActions {
  readonly enable: (row: TaskRow) => Promise<void>;
  readonly disable: (row: TaskRow) => Promise<void>;
  readonly reload: (row: TaskRow) => Promise<void>;
  readonly remove: (row: TaskRow) => Promise<void>;
  readonly removeTemplate: (row: TemplateRow) => Promise<void>;
}

const shortNoteMs = 4_000;

export function useTaskActions(): TaskActions {
  const api = useMemberApi();
  const changes = useTaskChanges();
  const enableOn = (id: string, members: readonly string[]): Promise<readonly string[]> =>
    onEach(members, `Could not enable ${id} on some members.`, (member) => changes.setStatus(member, id, 'enabled'));
  return {
    async enable({ id, holders }) {
      const done = await enableOn(id, holders);
      if (done.length > 0)
        showNote({ title: `${id} is running on ${placeOf(done)}.`, icon: Play, durationMs: shortNoteMs });
    },
    async disable({ id, holders, enabledOn }) {
      const done = await onEach(holders, `Could not disable ${id} on some members.`, (member) =>
        changes.setStatus(member, id, 'disabled'),
      );
      if (done.length === 0) return;
      const stopped = done.filter((member) => enabledOn.includes(member));
      showNote({
        title: `${id} is disabled on ${placeOf(done)}.`,
        icon: Pause,
        actions: [{ label: 'Undo', run: () => void enableOn(id, stopped) }],
      });
    },
    async reload({ id, enabledOn }) {
      const done = await onEach(enabledOn, `Could not reload ${id} on some members.`, (member) =>
        changes.reload(member, id),
      );
      if (done.length > 0)
        showNote({ title: `${id} was reloaded on ${placeOf(done)}.`, icon: RotateCw, durationMs: shortNoteMs });
    },
    remove: (row) => remove(row, api, changes),
    removeTemplate: (row) => removeTemplate(row, changes),
  };
}

/** Deletes the task. Members may have different versions of it, so Undo restores each member's own version. */
async function remove({ id, holders }: TaskRow, api: MemberApi, changes: TaskChanges): Promise<void> {
  const kept = new Map(
    await Promise.all(
      holders.map(async (member) => [member, await api.read(member, taskPath(id), taskDetail)] as const),
    ),
  );
  const done = await onEach(holders, `Could not delete ${id} from some members.`, async (member) => {
    const known = kept.get(member);
    return known?.ok === false ? known : changes.remove(member, id);
  });
  if (done.length === 0) return;
  const restore = (): Promise<readonly string[]> =>
    onEach(done, `Could not restore ${id} on some members.`, async (member) => {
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

async function removeTemplate({ id, model, holders }: TemplateRow, changes: TaskChanges): Promise<void> {
  const done = await onEach(holders, `Could not delete ${id} from some members.`, (member) =>
    changes.removeTemplate(member, id),
  );
  if (done.length === 0) return;
  const content = { id, isTemplate: true, script: model.script, templateId: '', dbrps: [], vars: {} };
  const restore = (): Promise<readonly string[]> =>
    onEach(done, `Could not restore ${id} on some members.`, (member) => changes.define(member, content, 'disabled'));
  showNote({
    title: `The template ${id} was deleted from ${placeOf(done)}.`,
    text: 'Tasks based on it keep running, but can no longer be edited.',
    icon: Trash2,
    actions: [{ label: 'Undo', run: () => void restore() }],
  });
}

/** Returns the members on which the action succeeded. Any failures are listed in a toast, with their errors. */
async function onEach(
  members: readonly string[],
  failure: string,
  change: (member: string) => Promise<Result<unknown, HostError>>,
): Promise<readonly string[]> {
  const answers = await Promise.all(members.map(async (member) => ({ member, answer: await change(member) })));
  const failed = answers.flatMap(({ member, answer }) =>
    answer.ok || isCancelled(answer) ? [] : [`${member}: ${answer.error.message}`],
  );
  if (failed.length > 0)
    showNote({
      title: failure,
      original: failed.join('\n'),
      text: 'Start the member if it is down, then try again.',
      icon: CircleX,
      tone: 'bad',
      durationMs: 20_000,
    });
  return answers.filter(({ answer }) => answer.ok).map(({ member }) => member);
}

function placeOf(members: readonly string[]): string {
  return members.length === 1 ? (members[0] ?? '') : `${inWords(members.length)} members`;
}
