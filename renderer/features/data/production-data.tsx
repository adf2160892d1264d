/** In a copy: offers to follow production's data, and then says what comes and which tasks get nothing. */
import { BellOff, BellRing, Database } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { costText } from '../../../electron/contract/following.ts';
import { useCanChange, useHost, useLab } from '../../shared/app/lab-context.tsx';
import { useTaskIncidents } from '../../shared/rules/use-task-incidents.ts';
import { hourMinute } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { SelectField } from '../../ui/fields.tsx';
import { showNote } from '../../ui/toasts.tsx';
import { FollowDialog } from './follow-dialog.tsx';
import { nameOfTask, UnfedTasks, useEnabledTasks } from './unfed-tasks.tsx';

export function ProductionData(): ReactElement | null {
  const [{ bridge }, canChange] = [useLab(), useCanChange()];
  const isCopy = useHost(({ lab, data }) => lab.plan.keepsAlerts && data.url === null);
  const following = useHost(({ data }) => data.following);
  const [isAsking, setAsking] = useState(false);
  if (!isCopy) return null;
  const active = following?.ended === null ? following : null;
  const stop = async (): Promise<void> => {
    const answer = await bridge.request('data.follow', null);
    if (!answer.ok) showNote({ title: 'Could not stop following.', text: answer.error.message });
  };
  return (
    <section aria-label="Production’s data" className="grid shrink-0 gap-2 border-b border-line-1 px-5 py-3">
      <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
        <div className="min-w-0 flex-1 basis-64 wrap-anywhere">
          <h2 className="font-semibold">Production’s data</h2>
          <p className="text-xs text-ink-2">
            {active !== null
              ? `The lab follows ${active.from} until ${hourMinute(active.until)}, two minutes behind. ${costText({ ...active.cost, historyPoints: 0 })}`
              : following === undefined
                ? 'This lab keeps all its alerts, so its tasks can safely run on the data in your InfluxDB.'
                : `The lab no longer follows ${following.from}. ${following.ended}`}
          </p>
          {typeof following?.failure === 'string' && (
            <p className="text-xs text-suspect">The last read failed: {following.failure}</p>
          )}
        </div>
        {canChange && active !== null && <Button onClick={stop}>Stop following</Button>}
        {canChange && active === null && (
          <Button icon={Database} onClick={() => setAsking(true)}>
            Follow production’s data
          </Button>
        )}
      </div>
      {active !== null && <UnfedTasks unfed={active.cost.unfed} />}
      {active !== null && canChange && <RaiseForRule />}
      {isAsking && <FollowDialog onClose={() => setAsking(false)} />}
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
        text: 'Wait for its first points, or describe a series under Write points.',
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
