/** The page of one task or template, whether it is new or saved. */
import { useEffect, useLayoutEffect, type ReactElement } from 'react';
import { commandLine } from '../../../../electron/contract/shell-word.ts';
import { useUnreadCatalogs } from '../../../shared/api/catalog.ts';
import type { ListedTemplate } from '../../../shared/api/tasks.ts';
import { changeDraft } from '../../../shared/app/drafts.ts';
import { hasMod } from '../../../shared/app/keys.ts';
import { useCanChange } from '../../../shared/app/lab-context.tsx';
import { templateKey } from '../../../shared/app/session.ts';
import { everywhere } from '../../../shared/tasks/task-sharing.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { OfferCommand } from '../../../ui/command-offer.tsx';
import { formatScript } from '../editor/tickscript.ts';
import { useDestination } from '../form/use-destination.ts';
import type { HealthRow } from '../health/use-health.ts';
import { useMemberCounters } from '../use-pipeline.ts';
import { Diagnoses } from './diagnoses.tsx';
import { LoadNotice } from './load-notice.tsx';
import { FireButton, FiringNote, useFiring } from './make-it-fire.tsx';
import { PageBody } from './page-body.tsx';
import { PageHeader, SaveButtons, StartLine } from './page-header.tsx';
import { StatusLine } from './status-line.tsx';
import { contentProblem, nameProblem, whyNoForm } from './task-content.ts';
import { TaskMenu } from './task-menu.tsx';
import { NewName, SavedName } from './task-name.tsx';
import { usePageTab } from './use-page-tab.ts';
import { useSaveTask } from './use-save-task.tsx';
import { useTaskDraft, type PageSubject, type TaskDraft } from './use-task-draft.ts';

interface TaskPageProps extends PageSubject {
  readonly rows: readonly HealthRow[];
  readonly templates: readonly ListedTemplate[];
  /** Called when the members list the new task, with its key. */
  readonly onCreated: (key: string) => void;
}

export function TaskPage(props: TaskPageProps): ReactElement {
  const { task, template, rows, templates } = props;
  const canChange = useCanChange();
  const [wantedTab, setTab] = usePageTab();

  const counters = useMemberCounters(task);
  const draft = useTaskDraft(props, counters.templateId ?? '', templates);
  const destination = useDestination(draft);
  const saving = useSaveTask(draft, destination, rows);
  const firing = useFiring(draft.content.id, draft.content.script);
  useHandOver(draft, props);

  const { content, start, setScript } = draft;
  // Without variables, a script's form has only its destination.
  const formLack = destination.isOffered ? null : whyNoForm(draft);
  const isScriptFirst = draft.formKind === null || (start === 'script' && draft.formKind === 'vars');
  const tab = formLack === null ? (wantedTab ?? (isScriptFirst ? 'script' : 'form')) : 'script';
  const isEdited = draft.isEdited || destination.changesHandler || destination.changesService;
  const isTemplate = content.isTemplate === true;

  const [unread] = useUnreadCatalogs();
  const isNameFree = start !== null && draft.form.changes === null;
  const badName = isNameFree
    ? nameProblem(content.id, isTemplate ? templates : rows, isTemplate ? 'template' : 'task')
    : null;
  const problems = [
    badName,
    contentProblem(draft),
    destination.problem,
    unread !== undefined && !saving.isShared && `The tasks of ${unread} are still being read.`,
    counters.templateId === undefined && 'The task is still being read.',
    saving.members.length === 0 && 'There is no member to save it on.',
  ];
  const whyOff = problems.find((problem) => typeof problem === 'string') ?? null;

  const format = setScript && (() => setScript(formatScript(content.script)));
  usePageKeys({
    s: whyOff === null && canChange ? () => void saving.save() : null,
    e: () => setTab(tab === 'form' ? 'script' : 'form'),
    F: format,
  });

  const actions = (
    <>
      {!isTemplate && (
        <FireButton
          of={firing}
          whyOff={isEdited ? whyOff : null}
          fire={() => (isEdited ? saving.save(firing.fire) : firing.fire())}
        />
      )}
      <TaskMenu
        {...{ task, template, content, saving, format, isEdited }}
        canSave={contentProblem(draft) === null && badName === null && destination.problem === null}
      />
      <SaveButtons {...{ draft, saving, isEdited, whyOff }} />
    </>
  );

  return (
    <div className="flex min-h-0 flex-1 flex-col">
      <PageHeader {...{ draft, tab, actions }} whyNoForm={formLack} onTab={setTab}>
        {start === null ? (
          <SavedName {...{ task, rows, isEdited }} id={content.id} />
        ) : (
          <NewName draft={draft} problem={badName} />
        )}
      </PageHeader>
      {start !== null && (
        <StartLine
          draft={draft}
          destination={destination}
          onShowForm={tab === 'script' && formLack === null ? () => setTab('form') : null}
        />
      )}
      {task !== undefined && <StatusLine row={task} content={content} destination={destination} />}
      {task !== undefined && <Diagnoses row={task} />}
      <FiringNote of={firing} className={noticeLine} />
      {saving.isShared && isEdited && start === null && (
        <p className={classes(noticeLine, 'text-ink-2')}>{everywhere}</p>
      )}
      {start === null && <LoadNotice content={content} holders={draft.holders} isEdited={draft.isEdited} />}
      {saving.error !== null && (destination.service.refused === null || tab === 'script') && (
        <p
          role="alert"
          className={classes(noticeLine, 'flex items-center justify-between gap-2 bg-dead-soft whitespace-pre-line')}
        >
          {saving.error} <Button onClick={() => saving.save()}>Try again</Button>
        </p>
      )}
      <PageBody {...{ draft, task, destination, counters, tab }} onEditScript={() => setTab('script')} />
      {task !== undefined && <OfferCommand line={commandLine('kapacitor', 'show', task.id)} />}
      {saving.dialogs}
    </div>
  );
}

const noticeLine = 'shrink-0 border-b border-line-1 py-1.5 pr-4 pl-5 text-xs';

/** Once the members list the new task, its page shows the saved one. A script that was edited meanwhile stays a draft. */
function useHandOver(
  { start, form, content, setScript }: TaskDraft,
  { rows, templates, onCreated }: TaskPageProps,
): void {
  useLayoutEffect(() => {
    if (start === null || !form.isSaved) return;

    const isTemplate = content.isTemplate === true;
    const created = (isTemplate ? templates : rows.map(({ model }) => model)).find(({ id }) => id === content.id);
    if (created === undefined) return;

    const key = isTemplate ? templateKey(content.id) : content.id;
    if (setScript !== null) changeDraft(key, created.script, () => content.script, true);
    onCreated(key);
  });
}

/** Keys with Ctrl, wherever the focus is outside a dialog or a terminal. A capital letter needs Shift. */
function usePageKeys(actions: Readonly<Record<string, (() => void) | null>>): void {
  useEffect(() => {
    const onKey = (event: globalThis.KeyboardEvent): void => {
      const action = actions[event.shiftKey ? event.key.toUpperCase() : event.key.toLowerCase()];
      const isElsewhere = event.target instanceof Element && event.target.closest('[aria-modal], .xterm') !== null;
      if (!hasMod(event) || action === undefined || isElsewhere) return;

      event.preventDefault();
      action?.();
    };

    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  });
}
