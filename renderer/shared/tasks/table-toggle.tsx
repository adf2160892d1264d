import { Table2 } from 'lucide-react';
import type { ReactElement } from 'react';
import { Button } from '../../ui/button.tsx';
import { useIsLab } from '../app/lab-context.tsx';
import { session, useSession } from '../app/session.ts';

/** Until the user chooses, a connection shows the table, and a lab shows a script. */
export function useIsTaskTable(): boolean {
  const isLab = useIsLab();
  return useSession((state) => state.isTaskTable) ?? !isLab;
}

export function TableToggle(): ReactElement {
  const isTable = useIsTaskTable();
  return (
    <Button
      icon={Table2}
      aria-pressed={isTable}
      title="Widen the list to a table, with each task’s health and figures"
      className="aria-pressed:bg-press"
      onClick={() => session.setState({ isTaskTable: !isTable })}
    >
      Table
    </Button>
  );
}
