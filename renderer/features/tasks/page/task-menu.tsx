/** The menu in the header of a task's page, with all that can be done to the task beside saving it. */
import {
  Database,
  Ellipsis,
  GitCompare,
  GitPullRequestArrow,
  History,
  ListChecks,
  Pause,
  Play,
  RotateCw,
  Save,
  Trash2,
  WandSparkles,
  type LucideIcon,
} from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { scriptWithDatabases } from '../../../../member/base/rules/dbrp-statement.ts';
import { useUnreadCatalogs } from '../../../shared/api/catalog.ts';
import type { Dbrp, ListedTemplate, TaskContent } from '../../../shared/api/tasks.ts';
import { keyText } from '../../../shared/app/keys.ts';
import { useAddress, useCanChange, useIsLab } from '../../../shared/app/lab-context.tsx';
import { openBacktest } from '../../../shared/backtest/backtest-run.ts';
import { download } from '../../../shared/files/download.ts';
import { kapacitorCommand } from '../../../state/selectors/commands.ts';
import { Button } from '../../../ui/button.tsx';
import { ButtonMenu, type MenuItem } from '../../../ui/menu.tsx';
import { useTaskActions } from '../change-rule/use-task-actions.ts';
import { VersionsDialog } from '../versions/versions-dialog.tsx';
import { DeployDialog } from './deploy-dialog.tsx';
import { DatabasesDialog } from './task-databases.tsx';
import type { TaskSaving } from './use-save-task.tsx';
import type { PageSubject } from './use-task-draft.ts';

interface TaskMenuProps extends PageSubject {
  readonly content: TaskContent;
  readonly templates: readonly ListedTemplate[];
  readonly saving: TaskSaving;
  /** Null if the script can't be edited. */
  readonly format: (() => void) | null;
  readonly isEdited: boolean;
  readonly canSave: boolean;
}

export function TaskMenu({
  task,
  template,
  templates,
  content,
  saving,
  format,
  isEdited,
  canSave,
}: TaskMenuProps): ReactElement {
  const { id } = content;
  const actions = useTaskActions();
  const canChange = useCanChange();
  const isLoading = useUnreadCatalogs().length > 0;
  const isLab = useIsLab();
  const [dialog, setDialog] = useState<'databases' | 'versions' | 'deploy' | null>(null);
  const close = (): void => setDialog(null);

  // The commands for the other members would differ only in the address.
  const address = useAddress(saving.members[0] ?? null);

  const commandItem = (
    name: string,
    icon: LucideIcon,
    words: readonly string[],
    run: () => Promise<void>,
  ): MenuItem => ({
    name,
    icon,
    needs: 'change',
    isOff: isLoading,
    command: kapacitorCommand(address, ...words, id),
    run: () => void run(),
  });

  const isEnabledSomewhere = task !== undefined && task.enabledOn.length > 0;
  const isDisabledSomewhere = task !== undefined && task.enabledOn.length < task.holders.length;
  const databasesObstacle = whyNoDatabases(content, isEdited);

  const groups: readonly (readonly (MenuItem | false | null | undefined)[])[] = [
    [
      isDisabledSomewhere && commandItem('Enable', Play, ['enable'], () => actions.enable(task)),
      isEnabledSomewhere && commandItem('Disable', Pause, ['disable'], () => actions.disable(task)),
      isEnabledSomewhere && commandItem('Reload', RotateCw, ['reload'], () => actions.reload(task)),
    ],
    [
      format && { name: 'Format', icon: WandSparkles, detail: keyText('Ctrl Shift F'), run: format },
      task && {
        name: 'Databases',
        icon: Database,
        needs: 'change',
        detail: databasesObstacle ?? '',
        isOff: isLoading || databasesObstacle !== null,
        run: () => setDialog('databases'),
      },
      !saving.isShared && {
        name: 'Choose members',
        icon: ListChecks,
        needs: 'change',
        isOff: !canSave,
        run: saving.choose,
      },
      task && { name: 'Versions', icon: GitCompare, run: () => setDialog('versions') },
      isLab &&
        task && {
          name: 'Deploy to…',
          icon: GitPullRequestArrow,
          detail: isEdited ? 'save first' : '',
          isOff: isEdited,
          run: () => setDialog('deploy'),
        },
      task && { name: 'Backtest', icon: History, run: () => openBacktest({ subject: id }) },
      { name: 'Save as file', icon: Save, isOff: content.script === '', run: () => saveAsFile(content) },
    ],
    [
      task && commandItem('Delete', Trash2, ['delete', 'tasks'], () => actions.remove(task)),
      template && commandItem('Delete', Trash2, ['delete', 'templates'], () => actions.removeTemplate(template)),
    ],
  ];

  // A read-only connection gets only the items that need no permission.
  const isAllowed = ({ needs }: MenuItem): boolean => canChange || needs === undefined;
  const offered = groups.map((group) => group.flatMap((item) => item || []).filter(isAllowed));

  const saveDatabases = (dbrps: readonly Dbrp[]): Promise<void> => {
    close();
    return saving.saveDatabases(dbrps);
  };

  const restore = (version: TaskContent): void => {
    close();
    void saving.restore(version);
  };

  return (
    <>
      <ButtonMenu
        label={`Actions for ${id}`}
        width={260}
        groups={offered.filter((group) => group.length > 0)}
        trigger={<Button look="ghost" bare icon={Ellipsis} aria-label={`Actions for ${id}`} />}
      />
      {dialog === 'databases' && task !== undefined && (
        <DatabasesDialog row={task} onChange={saveDatabases} onClose={close} />
      )}
      {dialog === 'versions' && task !== undefined && (
        <VersionsDialog {...{ templates, isEdited }} task={task.model} onRestore={restore} onClose={close} />
      )}
      {dialog === 'deploy' && <DeployDialog task={id} onClose={close} />}
    </>
  );
}

function whyNoDatabases({ dbrps }: TaskContent, isEdited: boolean): string | null {
  if (dbrps.length === 0) return 'set in the script';
  return isEdited ? 'save first' : null;
}

function saveAsFile(task: TaskContent): void {
  const vars = Object.keys(task.vars ?? {});
  const text = `The task sets ${vars.join(', ')} outside its script. To get those values too, export a folder.`;
  download(`${task.id}.tick`, scriptWithDatabases(task), vars.length === 0 ? {} : { text, durationMs: Infinity });
}
