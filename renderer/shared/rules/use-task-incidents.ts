/** Raises and ends the alerts of the user's own tasks, with data that the lab makes up. */
import { showNote } from '../../ui/toasts.tsx';
import type { ListedTask } from '../api/tasks.ts';
import { useHost, useLab } from '../app/lab-context.tsx';
import { useActions } from '../app/use-actions.tsx';
import { realSeries } from './real-series.ts';
import { incidentFor, measurementsOf, type TaskIncident } from './task-incident.ts';

/** The incidents that this window has started, by their data. They outlast a change of screens. */
const started = new Map<string, TaskIncident>();
const recentSeconds = 120;
const mostTriedTasks = 5;

export function useTaskIncidents() {
  const [{ bridge }, actions] = [useLab(), useActions()];
  const written = useHost((host) => host.series);
  const isFollowing = useHost(({ data }) => data.following?.ended === null);
  const open = (written ?? []).flatMap(({ name, text }) => started.get(name + text) ?? []);
  /** Makes the first of `wanted` fire for which data is found. Returns false if there is none, and nothing has been said. */
  const raise = async (wanted: readonly ListedTask[], tasks: readonly ListedTask[]): Promise<boolean> => {
    for (const task of wanted.slice(0, mostTriedTasks)) {
      const recent = await bridge.request('data.recent', {
        seconds: recentSeconds,
        measurements: measurementsOf(task),
      });
      if (!recent.ok) {
        showNote({ title: 'Could not read the lab’s data.', text: recent.error.message });
        return true;
      }
      const incident = incidentFor(task, { tasks, series: realSeries(recent.value.writes), isFollowing });
      if (incident === null) continue;
      started.set(incident.name + incident.raise, incident);
      if (await actions.writeSeries(incident.name, incident.raise, incident.place))
        showNote({
          title: 'The lab makes up data for this alert.',
          text: 'It fires as soon as the rule’s own times allow. Data, Write points shows the data.',
        });
      return true;
    }
    return false;
  };
  const end = async ({ name, place, end: calm }: TaskIncident): Promise<void> => {
    const settings = { ...place, seconds: calm?.seconds };
    const isEnded = await actions.writeSeries(name, calm?.text ?? null, settings);
    if (isEnded && calm !== null && calm.seconds === undefined)
      showNote({
        title: 'The made-up series goes on with normal values.',
        text: 'A deadman would miss it. Data, Write points can stop it.',
      });
  };
  return { open, isFollowing, raise, end };
}
