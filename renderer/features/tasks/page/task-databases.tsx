/** The dialog that changes the databases that a task reads. */
import { Plus, X } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { Dbrp } from '../../../shared/api/tasks.ts';
import { followedDbrps } from '../../../shared/tasks/script-sources.ts';
import { Button } from '../../../ui/button.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { TextField } from '../../../ui/fields.tsx';
import type { TaskRow } from '../task-rows.ts';

const placeNames = (places: readonly Dbrp[]): string => places.map(({ db, rp }) => `${db}.${rp}`).join(', ');

interface DatabasesDialogProps {
  readonly row: TaskRow;
  readonly onChange: (dbrps: readonly Dbrp[]) => Promise<void>;
  readonly onClose: () => void;
}

export function DatabasesDialog({ row: { id, model }, onChange, onClose }: DatabasesDialogProps): ReactElement {
  const [places, setPlaces] = useState<readonly Dbrp[]>(model.dbrps);
  const isComplete = places.length > 0 && places.every(({ db, rp }) => db !== '' && rp !== '');

  // The databases that the script names, and that the list lacks.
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
              aria-label={`Remove ${placeNames([place])}`}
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
            ? `The script selects ${placeNames(lacking)} in from(). Change it there, and the task follows.`
            : 'A running task restarts on each member that has it.'}
        </p>
      </div>
    </Dialog>
  );
}
