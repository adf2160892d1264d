/** The header of a task's page, and the line below it that a new task has. */
import { ArrowLeft } from 'lucide-react';
import { useId, type ReactElement, type ReactNode } from 'react';
import { ruleFacts } from '../../../../electron/contract/shipped-rules.ts';
import { ruleNameOf } from '../../../../member/base/rules/rule-name.ts';
import { keyText } from '../../../shared/app/keys.ts';
import { useCanChange } from '../../../shared/app/lab-context.tsx';
import { openTaskList } from '../../../shared/rules/new-task.ts';
import { ScreenHeader } from '../../../shared/screen-parts/screen-header.tsx';
import { everywhere, useTaskSharing } from '../../../shared/tasks/task-sharing.ts';
import { listed } from '../../../state/selectors/words.ts';
import { Button, LinkButton } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { control } from '../../../ui/fields.tsx';
import { Segmented } from '../../../ui/segmented.tsx';
import { showNote } from '../../../ui/toasts.tsx';
import { useDataNames } from '../editor/use-data-names.ts';
import type { RuleDestination } from '../form/use-destination.ts';
import type { PageTab } from './page-state.ts';
import type { TaskSaving } from './use-save-task.tsx';
import type { TaskDraft } from './use-task-draft.ts';

interface PageHeaderProps {
  readonly draft: TaskDraft;
  readonly tab: PageTab;
  readonly onTab: (tab: PageTab) => void;
  /** Null if the task has a form. */
  readonly whyNoForm: string | null;
  readonly actions: ReactNode;
  /** The task's name. */
  readonly children: ReactNode;
}

export function PageHeader({ draft, tab, onTab, whyNoForm, actions, children }: PageHeaderProps): ReactElement {
  const { content, start, form, text } = draft;
  const newTitle = content.isTemplate === true ? 'New template' : 'New rule';
  const isNew = start !== null;
  const isShared = useTaskSharing().isShared(content) && !isNew;
  const keyHint = keyText('Ctrl E');

  const back = (): void => {
    openTaskList();
    const isUnsavedRule = start === 'rule' && !form.isSaved;
    if (!isUnsavedRule) return;

    showNote({
      title: `${content.id} is not saved.`,
      text: 'New rule offers your draft again.',
      actions: [{ label: 'Discard', run: draft.discardForm }],
    });
  };

  return (
    <ScreenHeader
      title={isNew ? newTitle : ruleNameOf(content.id, text.base)}
      isTitleHidden
      lead={
        <Button
          look="ghost"
          bare
          icon={ArrowLeft}
          iconSize={16}
          aria-label="Back to Tasks"
          className="-ml-1.5"
          onClick={back}
        />
      }
      choice={
        <>
          {children}
          <Segmented<PageTab>
            label="Edit as"
            areTabs
            value={tab}
            onChange={onTab}
            segments={[
              { value: 'form', label: 'Form', title: keyHint, whyOff: whyNoForm },
              { value: 'script', label: 'Script', title: keyHint },
            ]}
          />
        </>
      }
      facts={
        <>
          {text.isOutdated && <span className="text-suspect">changed since you began editing</span>}
          {isShared && <span title={everywhere}>shared</span>}
          {content.isTemplate === true && <span>template</span>}
          {content.templateId !== '' && <span>from {content.templateId}</span>}
        </>
      }
      actions={actions}
    />
  );
}

interface SaveButtonsProps {
  readonly draft: TaskDraft;
  readonly saving: TaskSaving;
  readonly isEdited: boolean;
  /** Null if the task can be saved. */
  readonly whyOff: string | null;
}

export function SaveButtons({ draft, saving, isEdited, whyOff }: SaveButtonsProps): ReactElement {
  const { members, isShared } = saving;
  // On a read-only connection, a draft only asks what would have happened.
  const canChange = useCanChange();
  const where = isShared ? everywhere : `Save on ${listed(members)} (${keyText('Ctrl S')})`;

  const discard = (): void => {
    draft.text.edit(null);
    draft.discardForm();
  };

  return (
    <>
      {isEdited && <Button onClick={discard}>Discard</Button>}
      {canChange && (
        <Button
          needs="change"
          look={isEdited ? 'primary' : 'plain'}
          isOff={whyOff !== null}
          title={whyOff ?? where}
          onClick={() => saving.save()}
        >
          {isShared ? 'Save on all' : 'Save'}
        </Button>
      )}
    </>
  );
}

interface StartLineProps {
  readonly draft: TaskDraft;
  readonly destination: RuleDestination;
  /** Null while the form is shown. */
  readonly onShowForm: (() => void) | null;
}

/** The line below a new task's header. It is as high as the status line, which takes its place after the first save. */
export function StartLine({ draft, destination, onShowForm }: StartLineProps): ReactElement {
  const summary = draft.start === 'shipped' ? ruleFacts(draft.content.script).summary : '';

  // The line repeats the destination, because *Send to* may be on the other tab, or at the end of a long form.
  const isInbox = destination.chosen.kind === 'inbox';
  const hasOwnHandler = destination.chosen.kind !== '';
  const isUnheard = destination.topic !== '' && !hasOwnHandler && destination.others?.length === 0;

  return (
    <div className="flex min-h-10 shrink-0 flex-wrap items-center gap-x-2.5 gap-y-1 border-b border-line-1 py-1 pr-4 pl-5 text-xs text-ink-2">
      <span className="mr-auto">
        <b className="text-sm font-[550] text-ink-1">Not saved yet.</b> {summary}{' '}
        {isInbox && <span>It sends to the lab’s inbox.</span>}
        {isUnheard && <span className="text-suspect">Its topic has no handler yet.</span>}{' '}
        {(isInbox || isUnheard) && onShowForm !== null && <LinkButton onClick={onShowForm}>Change</LinkButton>}
      </span>
      {draft.start === 'script' && <ScriptPlace draft={draft} />}
    </div>
  );
}

/** Where a new script reads its data. */
function ScriptPlace({ draft: { content, form, change } }: { readonly draft: TaskDraft }): ReactNode {
  const { databases, retentionPolicies } = useDataNames();
  const [place] = content.dbrps;
  if (content.isTemplate === true) return 'Declare what each task sets, as in: var crit float';
  if (place === undefined) return 'The databases are set in the script.';

  return (
    <>
      <PlaceField
        label="Database"
        value={place.db}
        suggestions={databases}
        onChange={(db) => change({ rule: { ...form.rule, db } })}
      />
      <PlaceField
        label="Retention policy"
        value={place.rp}
        suggestions={retentionPolicies}
        onChange={(rp) => change({ rule: { ...form.rule, rp } })}
      />
    </>
  );
}

interface PlaceProps {
  readonly label: string;
  readonly value: string;
  readonly suggestions: readonly string[];
  readonly onChange: (value: string) => void;
}

/** A field for the database or the retention policy. Any name is allowed, because the database may not exist yet. */
function PlaceField({ label, value, suggestions, onChange }: PlaceProps): ReactElement {
  const list = useId();
  return (
    <label className="flex items-center gap-1.5 whitespace-nowrap">
      {label}
      <input
        list={list}
        value={value}
        spellCheck={false}
        autoComplete="off"
        onChange={(event) => onChange(event.target.value)}
        className={classes(control, 'mono h-7 w-28! px-2')}
      />
      <datalist id={list}>
        {suggestions.map((name) => (
          <option key={name} value={name} />
        ))}
      </datalist>
    </label>
  );
}
