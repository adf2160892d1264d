/** In a copy: offers to follow production's data, and then says what comes and which tasks get nothing. */
import { BellOff, BellRing, Radio } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { costText } from '../../../electron/contract/following.ts';
import { useCanChange, useHost, useLab } from '../../shared/app/lab-context.tsx';
import { useTaskIncidents } from '../../shared/make-it-fire/use-task-incidents.ts';
import { hourMinute } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { SelectField } from '../../ui/fields.tsx';
import { showNote } from '../../ui/toasts.tsx';
import { SourceLine } from './data-parts.tsx';
import { nameOfTask, UnfedTasks, useEnabledTasks } from './unfed-tasks.tsx';

export const useIsCopy = (): boolean => useHost(({ lab, data }) => lab.plan.keepsAlerts && data.url === null);

export function ProductionData({ onFollow }: { readonly onFollow: () => void }): ReactElement | null {
  const [{ bridge }, canChange] = [useLab(), useCanChange()];
  const isCopy = useIsCopy();
  const following = useHost(({ data }) => data.following);
  if (!isCopy) return null;
  const active = following?.ended === null ? following : null;
  const stop = async (): Promise<void> => {
    const answer = await bridge.request('data.follow', null);
    if (!answer.ok) showNote({ title: 'Could not stop following.', text: answer.error.message });
  };
  return (
    <section aria-label="Production’s data" className="grid gap-2">
      <SourceLine
        icon={Radio}
        actions={
          canChange && (
            <Button onClick={active === null ? onFollow : stop}>
              {active === null ? 'Follow production’s data' : 'Stop following'}
            </Button>
          )
        }
      >
        {active !== null
          ? `The lab follows ${active.from} until ${hourMinute(active.until)}, two minutes behind. ${costText({ ...active.cost, historyPoints: 0 })}`
          : following === undefined
            ? 'This lab keeps all its alerts, so its tasks can safely run on the data in your InfluxDB.'
            : `The lab no longer follows ${following.from}. ${following.ended}`}
        {typeof following?.failure === 'string' && (
          <p className="text-xs text-suspect">The last read failed: {following.failure}</p>
        )}
      </SourceLine>
      {active !== null && <UnfedTasks unfed={active.cost.unfed} />}
      {active !== null && canChange && <RaiseForRule />}
    </section>
  );
}

function RaiseForRule(): ReactElement | null {
  const [tasks, incidents] = [useEnabledTasks(), useTaskIncidents()];
  const [chosen, setChosen] = useState(incidents.open[0]?.task);
  const task = tasks.find(({ id }) => id === chosen) ?? tasks[0];
  if (task === undefined) return null;
  const open = incidents.open.find((one) => one.task === task.id);
  const raise = async (): Promise<void> => {
    if (!(await incidents.raise([task], tasks)))
      showNote({
        title: `The lab finds no data that makes ${nameOfTask(task)} fire.`,
        text: 'Wait for its first points, or describe a series under Add data.',
      });
  };
  return (
    <div className="flex flex-wrap items-end gap-2">
      <div className="w-72 max-w-full">
        <SelectField
          label="Rule to rehearse"
          value={task.id}
          options={tasks.map((one) => ({ value: one.id, name: nameOfTask(one) }))}
          onChange={setChosen}
        />
      </div>
      <Button
        icon={open === undefined ? BellRing : BellOff}
        onClick={() => (open === undefined ? raise() : incidents.end(open))}
      >
        {open === undefined ? 'Raise an alert' : 'End the alert'}
      </Button>
    </div>
  );
}
