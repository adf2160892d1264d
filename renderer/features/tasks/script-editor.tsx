import { ChevronDown, Undo2, WandSparkles } from 'lucide-react';
import type { ComponentProps, ReactElement, ReactNode } from 'react';
import { ruleNameOf } from '../../../member/base/rule-name.ts';
import { hasMod, keyText } from '../../shared/app/keys.ts';
import { useCanChange } from '../../shared/app/lab-context.tsx';
import { LoadNotice } from './load-notice.tsx';
import type { TaskContent } from '../../shared/api/tasks.ts';
import { useDefine } from '../../shared/tasks/use-define.tsx';
import { TickEditor } from '../../shared/tickscript/tick-editor.tsx';
import { formatScript } from '../../shared/tickscript/tickscript.ts';
import { Button } from '../../ui/button.tsx';
import { Chip, Kbd } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import type { DraftState } from '../../shared/app/drafts.ts';
import { useUnreadCatalogs } from '../../shared/api/catalog.ts';
import { everywhere } from '../../shared/tasks/task-sharing.ts';

type Figures = Pick<ComponentProps<typeof TickEditor>, 'notes' | 'marked' | 'vars' | 'isTemplate' | 'isReadOnly'>;

interface ScriptEditorProps extends Figures, Omit<DraftState, 'text'> {
  /** The definition to send to the members when the user saves the script. */
  readonly content: TaskContent;
  /** The task's initial status on members that do not have it yet. */
  readonly status: 'enabled' | 'disabled';
  /** The script as saved on the members. */
  readonly saved: string;
  readonly holders: readonly string[];
  readonly chips?: ReactNode;
  readonly menu: ReactNode;
  /** Shown above the script. */
  readonly notice?: ReactNode;
  /** The last control in the editor's bar. */
  readonly last?: ReactNode;
  readonly isBeside?: boolean;
  /** Shown below the editor, or beside it if `isBeside` is true. */
  readonly children?: ReactNode;
}

/**
 * The editor for a task's or template's script. Its button sends the edited script to the members that already have the
 * task or template.
 */
export function ScriptEditor(props: ScriptEditorProps): ReactElement {
  const { content, status, saved, holders, edit, onSaved, base, isOutdated, ...rest } = props;
  const { chips, menu, notice, last, isBeside = false, children, ...figures } = rest;
  const { id, script } = content;
  const name = ruleNameOf(id, saved);
  const canChange = useCanChange();
  const define = useDefine();
  const order = { content, status, base, onDefined: () => onSaved(script) };
  const [unread] = useUnreadCatalogs();
  const isOnce = define.isSavedOnce(content);
  const isKnown = unread === undefined || isOnce;
  const run = async (): Promise<void> => (isKnown ? define.run(order, holders) : define.choose(order, holders));
  const where = isOnce ? 'all members' : holders.length === 1 ? (holders[0] ?? '') : `${holders.length} members`;
  const label = isKnown ? `Save on ${where}` : `Reading ${unread}…`;
  const look = script === saved ? 'plain' : 'primary';
  return (
    <section
      aria-label={`Script of ${name}`}
      className="@container flex min-h-0 min-w-0 flex-1 flex-col"
      onKeyDown={(event) => {
        if (!canChange || !hasMod(event)) return;
        const key = event.key.toLowerCase();
        if (key !== 's' && !(key === 'f' && event.shiftKey)) return;
        event.preventDefault();
        if (key === 's') void run();
        else edit(formatScript(script));
      }}
    >
      <div className="flex h-11 shrink-0 items-center gap-2 border-b border-line-1 pr-3.5 pl-5">
        {/* In a narrow pane, the databases appear below the name instead of beside it. */}
        <span className="flex min-w-0 items-center gap-2 @max-[700px]:flex-col @max-[700px]:items-start @max-[700px]:gap-0">
          <span
            title={id}
            className="max-w-full overflow-hidden text-md leading-5 font-semibold text-ellipsis whitespace-nowrap"
          >
            {name}
          </span>
          <span className="flex max-w-full min-w-0 gap-1 @max-[700px]:[&>*]:h-4 @max-[700px]:[&>*]:px-0 @max-[700px]:[&>*]:shadow-none">
            {chips}
          </span>
        </span>
        {script !== saved && (
          <>
            <Chip tone={isOutdated ? 'suspect' : 'focus'}>
              {isOutdated ? 'changed since you began editing' : 'edited'}
            </Chip>
            <Button look="ghost" bare icon={Undo2} aria-label="Discard changes" onClick={() => edit(null)} />
          </>
        )}
        {canChange && (
          <span className="ml-auto flex items-center gap-1.5">
            <Button
              look="ghost"
              icon={WandSparkles}
              spokenName="Format"
              title={`Format (${keyText('Ctrl Shift F')})`}
              onClick={() => edit(formatScript(script))}
            >
              <span className="@max-[700px]:hidden">Format</span>
            </Button>
            {menu}
            <span className="flex gap-px">
              <Button
                needs="change"
                look={look}
                spokenName={label}
                isOff={!isKnown}
                title={isOnce ? everywhere : undefined}
                onClick={run}
                className={classes(!isOnce && 'rounded-r-none')}
              >
                {label}
                <span className="inline-flex @max-[640px]:hidden">
                  <Kbd isHint>{keyText('Ctrl S')}</Kbd>
                </span>
              </Button>
              {!isOnce && (
                <Button
                  needs="change"
                  look={look}
                  bare
                  icon={ChevronDown}
                  aria-label="Choose members"
                  onClick={() => define.choose(order, holders)}
                  className="rounded-l-none"
                />
              )}
            </span>
          </span>
        )}
        <span className={classes('flex empty:hidden', !canChange && 'ml-auto')}>{last}</span>
      </div>
      {notice}
      {isOnce && script !== saved && (
        <p className="shrink-0 border-b border-line-1 px-5 py-1.5 text-xs text-ink-2">{everywhere}</p>
      )}
      <LoadNotice content={content} holders={holders} isEdited={script !== saved} />
      <div className={classes('flex min-h-0 flex-1', !isBeside && 'flex-col')}>
        <TickEditor
          label={`TICKscript of ${name}`}
          value={script}
          onChange={edit}
          className="flex-1 bg-sunken"
          {...figures}
          isReadOnly={!canChange || figures.isReadOnly === true}
        />
        {children}
      </div>
      {define.dialog}
    </section>
  );
}
