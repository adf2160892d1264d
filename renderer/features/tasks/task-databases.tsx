/** The databases that a task reads, and the dialog that changes them. */
import { Plus, X } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { Dbrp } from '../../shared/api/tasks.ts';
import { useCanChange } from '../../shared/app/lab-context.tsx';
import { followedDbrps } from '../../shared/tasks/script-sources.ts';
import { hasOwnDbrps } from '../../shared/tasks/task-changes.ts';
import { useDefine } from '../../shared/tasks/use-define.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { TextField } from '../../ui/fields.tsx';
import type { TaskRow } from './task-rows.ts';
import { useUnreadCatalogs } from '../../shared/api/catalog.ts';

interface TaskDatabasesProps {
  readonly row: TaskRow;
  readonly templateId: string;
  /** The databases that the script in the editor would get. */
  readonly shown: readonly Dbrp[];
}

const textOf = (places: readonly Dbrp[]): string => places.map(({ db, rp }) => `${db}.${rp}`).join(', ');

export function TaskDatabases({ row, templateId, shown }: TaskDatabasesProps): ReactElement {
  const { id, script, vars, status } = row.model;
  const [isOpen, setOpen] = useState(false);
  const [define, canChange] = [useDefine(), useCanChange()];
  const isLoading = useUnreadCatalogs().length > 0;
  const isDeclared = hasOwnDbrps(script);
  const change = (dbrps: readonly Dbrp[]): Promise<void> => {
    setOpen(false);
    return define.run({ content: { id, script, templateId, vars, dbrps }, status, base: script }, row.holders);
  };
  return (
    <>
      <button
        type="button"
        disabled={!canChange || isDeclared || isLoading}
        title={isDeclared ? 'The script’s dbrp lines set the databases' : 'Change the databases'}
        onClick={() => setOpen(true)}
        className="mono h-6 truncate rounded-sm px-1.5 text-2xs text-ink-2 decoration-dotted shadow-line enabled:underline enabled:hover:text-ink-1"
      >
        {textOf(shown)}
      </button>
      {isOpen && <DatabasesDialog row={row} onChange={change} onClose={() => setOpen(false)} />}
      {define.dialog}
    </>
  );
}

interface DatabasesDialogProps {
  readonly row: TaskRow;
  readonly onChange: (dbrps: readonly Dbrp[]) => Promise<void>;
  readonly onClose: () => void;
}

function DatabasesDialog({ row: { id, model }, onChange, onClose }: DatabasesDialogProps): ReactElement {
  const [places, setPlaces] = useState<readonly Dbrp[]>(model.dbrps);
  const isComplete = places.length > 0 && places.every(({ db, rp }) => db !== '' && rp !== '');
  const lacking = followedDbrps(model, places).filter((place) => !places.includes(place));
  return (
    <Dialog
      label={`Databases of ${id}`}
      isOpen
      onClose={onClose}
      confirm={{
        children: 'Save',
        needs: 'change',
        isOff: !isComplete || lacking.length > 0,
        onClick: () => onChange(places),
      }}
    >
      <div className="grid min-h-0 gap-3 overflow-y-auto px-[22px] pb-4">
        {places.map((place, index) => (
          <div key={index} className="grid grid-cols-[1fr_1fr_auto] items-end gap-3">
            <TextField
              label="Database"
              isMono
              value={place.db}
              onChange={(db) => setPlaces(places.with(index, { ...place, db }))}
            />
            <TextField
              label="Retention policy"
              isMono
              value={place.rp}
              onChange={(rp) => setPlaces(places.with(index, { ...place, rp }))}
            />
            <Button
              look="ghost"
              bare
              icon={X}
              aria-label={`Remove ${textOf([place])}`}
              isOff={places.length === 1}
              onClick={() => setPlaces(places.toSpliced(index, 1))}
            />
          </div>
        ))}
        <Button
          icon={Plus}
          className="justify-self-start"
          onClick={() => setPlaces([...places, { db: '', rp: 'autogen' }])}
        >
          Add a database
        </Button>
        <p role="status" className={lacking.length > 0 ? 'text-xs text-suspect' : 'text-xs text-ink-2'}>
          {lacking.length > 0
            ? `The script selects ${textOf(lacking)} in from(). Change it there, and the task follows.`
            : 'A running task restarts on each member that has it.'}
        </p>
      </div>
    </Dialog>
  );
}
