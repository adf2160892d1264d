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
import { UnreadFieldsContext, useUnreadFields } from '../../../ui/unread-fields.ts';
import { formatScript } from '../editor/tickscript.ts';
import { useDestination } from '../form/use-destination.ts';
import type { HealthRow } from '../health/health-rows.ts';
import { useMemberCounters } from '../use-pipeline.ts';
import { Diagnoses } from './diagnoses.tsx';
import { LoadNotice } from './load-notice.tsx';
import { FireButton, SimulationNote, useSimulation } from './make-it-fire.tsx';
import { PageBody } from './page-body.tsx';
import { PageHeader, SaveButtons, StartLine } from './page-header.tsx';
import { pageState } from './page-state.ts';
import { StatusLine } from './status-line.tsx';
import { TaskMenu } from './task-menu.tsx';
import { NewName, SavedName } from './task-name.tsx';
import { usePageTab } from './use-page-tab.ts';
import { useSaveTask, type TaskSaving } from './use-save-task.tsx';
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
  const [unreadMember] = useUnreadCatalogs();
  const { problem: fieldProblem, report } = useUnreadFields();

  const counters = useMemberCounters(task);
  const draft = useTaskDraft(props, counters.templateId ?? '', templates);
  const destination = useDestination(draft);
  const saving = useSaveTask(draft, destination, rows);
  const simulation = useSimulation(draft.content.id, draft.content.script);
  useSwitchToSavedTask(draft, props);

  const { content, setScript } = draft;
  const isNew = draft.start !== null;

  // An original names a task's template only in the details that come with its counters.
  const isTaskRead = counters.templateId !== undefined;
  const known = { tasks: rows, templates, unreadMember, isTaskRead };
  const page = pageState({ draft, destination, saving, fieldProblem, wantedTab, ...known });
  const { tab, isEdited, whyNoSave } = page;

  const format = setScript === null ? null : () => setScript(formatScript(content.script));

  // These are Ctrl S, Ctrl E and Ctrl Shift F.
  usePageKeys({
    s: whyNoSave === null && canChange ? () => void saving.save() : null,
    e: () => setTab(tab === 'form' ? 'script' : 'form'),
    F: format,
  });

  const saveAndFire = () => (isEdited ? saving.save(simulation.fire) : simulation.fire());

  const actions = (
    <>
      {content.isTemplate !== true && (
        <FireButton simulation={simulation} whyOff={isEdited ? whyNoSave : null} onFire={saveAndFire} />
      )}
      <TaskMenu {...{ task, template, templates, content, saving, format, isEdited }} canSave={page.isValid} />
      <SaveButtons {...{ draft, saving, isEdited }} whyOff={whyNoSave} />
    </>
  );

  const showForm = tab === 'script' && page.whyNoForm === null ? () => setTab('form') : null;

  // The form shows a refused setting at its field.
  const isErrorInForm = tab === 'form' && destination.service.refused !== null;

  return (
    <div className="flex min-h-0 flex-1 flex-col">
      <PageHeader {...{ draft, tab, actions }} whyNoForm={page.whyNoForm} onTab={setTab}>
        {isNew ? (
          <NewName draft={draft} problem={page.nameProblem} />
        ) : (
          <SavedName {...{ task, rows, isEdited }} id={content.id} />
        )}
      </PageHeader>
      {isNew && <StartLine draft={draft} destination={destination} onShowForm={showForm} />}
      {task !== undefined && (
        <>
          <StatusLine row={task} content={content} destination={destination} />
          <Diagnoses row={task} />
        </>
      )}
      <SimulationNote simulation={simulation} saved={task?.model} className={noticeLine} />
      {!isNew && (
        <>
          {saving.isShared && isEdited && <p className={classes(noticeLine, 'text-ink-2')}>{everywhere}</p>}
          <LoadNotice content={content} holders={draft.holders} isEdited={draft.isEdited} />
        </>
      )}
      {!isErrorInForm && <SaveError saving={saving} />}
      <UnreadFieldsContext value={report}>
        <PageBody {...{ draft, task, destination, counters, tab }} onEditScript={() => setTab('script')} />
      </UnreadFieldsContext>
      {task !== undefined && <OfferCommand line={commandLine('kapacitor', 'show', task.id)} />}
      {destination.service.dialog}
    </div>
  );
}

function SaveError({ saving }: { readonly saving: TaskSaving }): ReactElement | null {
  if (saving.error === null) return null;

  return (
    <p
      role="alert"
      className={classes(noticeLine, 'flex items-center justify-between gap-2 bg-dead-soft whitespace-pre-line')}
    >
      {saving.error} <Button onClick={() => saving.save()}>Try again</Button>
    </p>
  );
}

const noticeLine = 'shrink-0 border-b border-line-1 py-1.5 pr-4 pl-5 text-xs';

/** Once the members list the new task, its page shows the saved one. A script that was edited meanwhile stays a draft. */
function useSwitchToSavedTask(
  { start, form, content, setScript }: TaskDraft,
  { rows, templates, onCreated }: TaskPageProps,
): void {
  useLayoutEffect(() => {
    if (start === null || !form.isSaved) return;

    const isTemplate = content.isTemplate === true;
    const created = (isTemplate ? templates : rows.map(({ model }) => model)).find(({ id }) => id === content.id);
    if (created === undefined) return;

    const key = isTemplate ? templateKey(content.id) : content.id;
    if (setScript !== null) changeDraft(key, created.script, () => content.script, { isKept: true });
    onCreated(key);
  });
}

/**
 * Keys with Ctrl, wherever the focus is outside a dialog or a terminal. A capital letter needs Shift. A null action
 * does nothing, but still keeps the key from the browser.
 */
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
