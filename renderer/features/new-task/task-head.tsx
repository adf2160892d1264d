/** The header for a new task, with the button that defines it. */
import { ArrowLeft, ChevronDown, Pencil } from 'lucide-react';
import { useEffect, useMemo, useRef, type ReactElement } from 'react';
import { listTaskIds, type TaskContent } from '../../shared/api/tasks.ts';
import { useAnswering, useLive } from '../../shared/api/use-live.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { changeDraft } from '../../shared/app/drafts.ts';
import { hasMod, keyText } from '../../shared/app/keys.ts';
import { useCanChange } from '../../shared/app/lab-context.tsx';
import { changeNewTask, discardNewTask, type NewTask } from '../../shared/rules/new-task.ts';
import { ScreenHeader } from '../../shared/screen/screen-header.tsx';
import { openTask, templateKey } from '../../shared/app/session.ts';
import { useDefine } from '../../shared/tasks/use-define.tsx';
import { counted } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Kbd } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { Segmented } from '../../ui/segmented.tsx';
import { useCatalog } from '../../shared/api/catalog.ts';
import { everywhere } from '../../shared/tasks/task-sharing.ts';

/** Validates the task name. Returns an error message, or null if the name can be used. */
export function useNameProblem({ changes, isTemplate }: NewTask, name: string): string | null {
  const [member = null] = useAnswering();
  const tasks = useLive(isTemplate ? null : member, listTaskIds).value?.tasks;
  const templates = useCatalog(isTemplate ? member : null)?.templates;
  const isTaken = useMemo(() => (tasks ?? templates)?.some(({ id }) => id === name) === true, [tasks, templates, name]);
  if (!/^[\w.-]+$/.test(name)) return 'Use only letters, digits, hyphens, dots and underscores.';
  return isTaken && name !== changes ? `There is already a ${isTemplate ? 'template' : 'task'} named ${name}.` : null;
}

interface TaskNameProps {
  readonly name: string;
  readonly problem: string | null;
  /** True for an existing task, whose name can't be changed here. */
  readonly isFixed: boolean;
  readonly what?: 'Task' | 'Template';
  /** True if the name is the page's title. */
  readonly isTitle?: boolean;
}

/** The input field for the task's name, shown above the script, with any validation error next to it. */
export function TaskName({ name, problem, isFixed, what = 'Task', isTitle = false }: TaskNameProps): ReactElement {
  const input = useRef<HTMLInputElement>(null);
  const rename = (): void => {
    input.current?.focus();
    input.current?.select();
  };
  return (
    <>
      <span aria-hidden="true" hidden={isTitle} className="text-xs whitespace-nowrap text-ink-2">
        {what} name
      </span>
      <input
        ref={input}
        aria-label={`${what} name`}
        aria-invalid={problem !== null || undefined}
        aria-describedby={problem === null ? undefined : 'name-problem'}
        value={name}
        readOnly={isFixed}
        spellCheck={false}
        autoComplete="off"
        onChange={(event) => changeNewTask({ name: event.target.value })}
        className={classes(
          'h-7 max-w-[45%] min-w-24 rounded-sm bg-transparent px-2 font-semibold outline-none',
          isTitle ? '-mx-2 text-lg tracking-[-.016em] text-ellipsis' : 'text-md',
          '[field-sizing:content] focus:shadow-[inset_0_0_0_1px_var(--kl-focus)]',
          'aria-invalid:shadow-[inset_0_0_0_1px_var(--kl-dead)]',
          !isFixed && (isTitle ? 'hover:shadow-line-ctl' : 'shadow-line-ctl'),
        )}
      />
      {!isFixed && (
        <Button
          look="ghost"
          bare
          icon={Pencil}
          iconSize={13}
          aria-label="Rename"
          title="Rename"
          className="-ml-1"
          onClick={rename}
        />
      )}
      {problem !== null && (
        <span id="name-problem" className="text-xs text-dead">
          {problem}
        </span>
      )}
    </>
  );
}

/** Ctrl S saves, wherever the focus is. `save` is null while that is not possible. */
export function useSaveKey(save: (() => Promise<void>) | null): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (!hasMod(event) || event.shiftKey || event.key.toLowerCase() !== 's') return;
      event.preventDefault();
      void save?.();
    };
    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  });
}

interface TaskHeadProps {
  readonly task: NewTask;
  readonly content: TaskContent;
  /** Disables the Save button because something is missing or invalid. The screen explains the problem. */
  readonly isOff: boolean;
  readonly whyOff?: string | undefined;
}

export function TaskHead({ task, content, isOff, whyOff }: TaskHeadProps): ReactElement {
  const members = useAnswering();
  const { isNarrow } = useFrame();
  const canChange = useCanChange();
  const define = useDefine();
  const defined = useRef<ReadonlySet<string>>(new Set());
  const finish = (names: readonly string[], wanted: readonly string[]): void => {
    defined.current = new Set([...defined.current, ...names]);
    if (!wanted.every((name) => defined.current.has(name))) return;
    discardNewTask();
    const key = content.isTemplate === true ? templateKey(content.id) : content.id;
    // The user may have typed on while the members were answering.
    const { script } = latest.current;
    if (script !== content.script && content.templateId === '') changeDraft(key, content.script, () => script, true);
    openTask(key);
  };
  const order = {
    content,
    status: 'enabled' as const,
    onDefined: (names: readonly string[]) => finish(names, members),
  };
  const run = (): Promise<void> => define.run(order, members);
  const latest = useRef(content);
  useEffect(() => {
    latest.current = content;
  });
  useSaveKey(isOff || !canChange ? null : run);
  const isOnce = define.isSavedOnce(content);
  const where = isOnce ? 'all members' : members.length === 1 ? (members[0] ?? '') : counted(members.length, 'member');
  return (
    <>
      <ScreenHeader
        title={task.changes ?? (task.isTemplate ? 'New template' : 'New task')}
        lead={
          <Button
            look="ghost"
            bare
            icon={ArrowLeft}
            iconSize={16}
            aria-label="Back to Tasks"
            className="-ml-2"
            onClick={() => changeNewTask({ isShown: false })}
          />
        }
        choice={
          <Segmented
            label="Start from"
            isTight={isNarrow}
            value={task.from}
            segments={[
              { value: 'shipped', label: 'Ready-made' },
              { value: 'rule', label: 'Rule' },
              { value: 'template', label: 'Template' },
              { value: 'script', label: 'Empty script' },
            ]}
            onChange={(from) => changeNewTask({ from, isTemplate: false })}
          />
        }
        actions={
          <>
            <Button look="ghost" onClick={() => discardNewTask()}>
              Discard
            </Button>
            {canChange && (
              <span className="flex gap-px">
                <Button
                  needs="change"
                  look="primary"
                  isOff={isOff}
                  title={whyOff ?? (isOnce ? everywhere : undefined)}
                  spokenName={`Save on ${where}`}
                  onClick={run}
                  className={classes(!isOnce && 'rounded-r-none')}
                >
                  Save on {where}
                  {!isNarrow && <Kbd isHint>{keyText('Ctrl S')}</Kbd>}
                </Button>
                {!isOnce && (
                  <Button
                    needs="change"
                    look="primary"
                    bare
                    isOff={isOff}
                    icon={ChevronDown}
                    aria-label="Choose members"
                    onClick={() => define.choose(order, members)}
                    className="rounded-l-none"
                  />
                )}
              </span>
            )}
          </>
        }
      />
      {define.dialog}
    </>
  );
}
