import { Ellipsis, Form, History, Pause, Play, RotateCw, Save, Trash2 } from 'lucide-react';
import { useMemo, type ReactElement } from 'react';
import { scriptWithDatabases } from '../../../member/base/dbrp-statement.ts';
import { useAddress } from '../../shared/app/lab-context.tsx';
import { download } from '../../shared/files/download.ts';
import { isRule, openAsForm, openVariables } from '../../shared/rules/new-task.ts';
import { kapacitorCommand } from '../../state/selectors/commands.ts';
import { Button } from '../../ui/button.tsx';
import { ButtonMenu, type MenuItem } from '../../ui/menu.tsx';
import type { TaskRow, TemplateRow } from './task-rows.ts';
import { useTaskActions } from './use-task-actions.ts';
import { openBacktest } from '../../shared/backtest/backtest-run.ts';
import { useUnreadCatalogs } from '../../shared/api/catalog.ts';

/**
 * Builds `kapacitor` command lines for the first member that has the task. The commands for the other members would
 * differ only in the address.
 */
function useCommand(holders: readonly string[]): (...words: readonly string[]) => string {
  const address = useAddress(holders[0] ?? null);
  return (...words) => kapacitorCommand(address, ...words);
}

interface TaskMenuProps {
  readonly row: TaskRow;
  /** Empty for a task with its own script. */
  readonly templateId: string;
}

export function TaskMenu({ row, templateId }: TaskMenuProps): ReactElement {
  const actions = useTaskActions();
  const command = useCommand(row.holders);
  const { id, model } = row;
  const isEnabled = model.status === 'enabled';
  const fitsForm = useMemo(() => isRule(model.script), [model.script]);
  const groups: readonly (readonly MenuItem[])[] = [
    [
      isEnabled
        ? {
            name: 'Disable',
            icon: Pause,
            needs: 'change',
            command: command('disable', id),
            run: () => void actions.disable(row),
          }
        : {
            name: 'Enable',
            icon: Play,
            needs: 'change',
            command: command('enable', id),
            run: () => void actions.enable(row),
          },
      {
        name: 'Reload',
        icon: RotateCw,
        needs: 'change',
        isOff: !isEnabled,
        command: command('reload', id),
        run: () => void actions.reload(row),
      },
      templateId === ''
        ? { name: 'Open as form', icon: Form, isOff: !fitsForm, run: () => openAsForm(model) }
        : { name: 'Change variables', icon: Form, run: () => openVariables(model, templateId) },
      { name: 'Backtest', icon: History, run: () => openBacktest({ subject: id }) },
      { name: 'Save as file', icon: Save, isOff: model.script === '', run: () => saveAsFile(model) },
    ],
    [
      {
        name: 'Delete',
        icon: Trash2,
        needs: 'change',
        command: command('delete', 'tasks', id),
        run: () => void actions.remove(row),
      },
    ],
  ];
  return <Menu id={id} groups={groups} />;
}

function saveAsFile(task: TaskRow['model']): void {
  const vars = Object.keys(task.vars ?? {});
  const text = `The task sets ${vars.join(', ')} outside its script. To get those values too, export a folder.`;
  download(`${task.id}.tick`, scriptWithDatabases(task), vars.length === 0 ? {} : { text, durationMs: Infinity });
}

export function TemplateMenu({ row }: { readonly row: TemplateRow }): ReactElement {
  const actions = useTaskActions();
  const command = useCommand(row.holders);
  const remove: MenuItem = {
    name: 'Delete',
    icon: Trash2,
    needs: 'change',
    command: command('delete', 'templates', row.id),
    run: () => void actions.removeTemplate(row),
  };
  return <Menu id={row.id} groups={[[remove]]} />;
}

function Menu({
  id,
  groups,
}: {
  readonly id: string;
  readonly groups: readonly (readonly MenuItem[])[];
}): ReactElement {
  const isLoading = useUnreadCatalogs().length > 0;
  const usable = (item: MenuItem): MenuItem => (isLoading && item.needs === 'change' ? { ...item, isOff: true } : item);
  return (
    <ButtonMenu
      label={`Actions for ${id}`}
      width={300}
      groups={groups.map((group) => group.map(usable))}
      trigger={<Button look="ghost" bare icon={Ellipsis} aria-label={`Actions for ${id}`} />}
    />
  );
}
