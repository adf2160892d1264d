/** The name in the header of a task's page, and its pencil. */
import { Pencil } from 'lucide-react';
import { useRef, useState, type ReactElement } from 'react';
import type { ProjectState } from '../../../../electron/contract/project.ts';
import { isFromChronograf } from '../../../../member/base/rules/rule-name.ts';
import { useUnreadCatalogs } from '../../../shared/api/catalog.ts';
import { useCanChange, useIsLab } from '../../../shared/app/lab-context.tsx';
import { taskFile, useProject } from '../../../shared/project/use-project.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { TextField } from '../../../ui/fields.tsx';
import { loadSource, type HealthRow } from '../health/health-rows.ts';
import { renameRule } from '../change-rule/rename-rule.ts';
import { useRuleCluster } from '../change-rule/rule-cluster.ts';
import { nameProblem } from './task-content.ts';
import type { TaskDraft } from './use-task-draft.ts';

const titleLook = 'min-w-8 text-lg font-semibold tracking-[-.016em]';

function RenameButton({
  whyOff = null,
  onClick,
}: {
  readonly whyOff?: string | null;
  readonly onClick: () => void;
}): ReactElement {
  return (
    <Button
      needs="change"
      look="ghost"
      bare
      icon={Pencil}
      iconSize={14}
      aria-label="Rename"
      title={whyOff ?? 'Rename'}
      isOff={whyOff !== null}
      className="-ml-2"
      onClick={onClick}
    />
  );
}

/** The name of a new task is a field, until a member has the task. */
export function NewName({
  draft,
  problem,
}: {
  readonly draft: TaskDraft;
  readonly problem: string | null;
}): ReactElement {
  const input = useRef<HTMLInputElement>(null);
  const isOnSomeMember = draft.form.changes !== null;

  const selectName = (): void => {
    input.current?.focus();
    input.current?.select();
  };

  return (
    <>
      <input
        ref={input}
        aria-label={draft.content.isTemplate === true ? 'Template name' : 'Task name'}
        aria-invalid={problem !== null || undefined}
        aria-describedby={problem === null ? undefined : 'name-problem'}
        value={draft.content.id}
        readOnly={isOnSomeMember}
        spellCheck={false}
        autoComplete="off"
        onChange={(event) => draft.change({ name: event.target.value })}
        className={classes(
          titleLook,
          '-ml-2 field-sizing-content h-7 rounded-sm bg-transparent px-2 text-ellipsis outline-none hover:shadow-line-ctl',
          'focus:shadow-[inset_0_0_0_1px_var(--kl-focus)] aria-invalid:shadow-[inset_0_0_0_1px_var(--kl-dead)]',
        )}
      />
      {!isOnSomeMember && <RenameButton onClick={selectName} />}
      {problem !== null && (
        <span id="name-problem" className="line-clamp-3 text-xs text-dead">
          {problem}
        </span>
      )}
    </>
  );
}

interface SavedNameProps {
  readonly id: string;
  /** Undefined for a template. */
  readonly task: HealthRow | undefined;
  readonly rows: readonly HealthRow[];
  readonly isEdited: boolean;
}

export function SavedName({ id, task, rows, isEdited }: SavedNameProps): ReactElement {
  const [isOpen, setOpen] = useState(false);
  const canChange = useCanChange();
  const [unreadMember] = useUnreadCatalogs();
  const whyOff = unreadMember === undefined ? null : `The tasks of ${unreadMember} are still being read.`;

  return (
    <>
      <span aria-hidden="true" title={id} className={classes(titleLook, 'truncate select-text')}>
        {task?.facts.name ?? id}
      </span>
      {task !== undefined && canChange && (
        <RenameButton
          whyOff={isEdited ? 'Save or discard your changes first.' : whyOff}
          onClick={() => setOpen(true)}
        />
      )}
      {task !== undefined && isOpen && <RenameDialog task={task} rows={rows} onClose={() => setOpen(false)} />}
    </>
  );
}

/** If something else defines the task, such as a file, says where to rename it instead. Null for any other task. */
function renamedElsewhere({ id, model, source }: HealthRow, project: ProjectState | null | undefined): string | null {
  const file = taskFile(project, id);
  if (file !== undefined) return `It comes from ${file.path} in this lab’s folder. Rename that file.`;
  if (source === loadSource) return 'It comes from the [load] folder. Rename its file there.';
  if (isFromChronograf(id)) return 'Chronograf has made this rule. Rename it there.';
  return model.members?.length ? 'A project has placed it on certain members. Rename its file there.' : null;
}

function RenameDialog({
  task,
  rows,
  onClose,
}: {
  readonly task: HealthRow;
  readonly rows: readonly HealthRow[];
  readonly onClose: () => void;
}): ReactElement {
  const cluster = useRuleCluster();
  const isLab = useIsLab();
  const [name, setName] = useState(task.id);
  const elsewhere = renamedElsewhere(task, useProject());
  const problem = nameProblem(name, rows);

  const rename = (): Promise<void> => {
    onClose();
    return renameRule(cluster, task, name);
  };

  return (
    <Dialog
      label={`Rename ${task.facts.name}`}
      isOpen
      onClose={onClose}
      confirm={{ children: 'Rename', isOff: problem !== null || elsewhere !== null, onClick: rename }}
    >
      <div className="grid gap-2 px-[22px] pb-4">
        {elsewhere ?? (
          <TextField
            label="New name"
            value={name}
            onChange={setName}
            onFocus={(event) => event.target.select()}
            error={name === task.id ? null : problem}
            hint="Its handler and its silences follow. Its windows start empty."
          />
        )}
        {elsewhere === null && !isLab && (
          <p className="text-xs text-ink-2">
            If a project or a [load] folder defines this task, rename its file instead, or the old name can come back.
          </p>
        )}
      </div>
    </Dialog>
  );
}
