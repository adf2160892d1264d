/** Raises and ends the alerts of the user's own tasks, with data that the lab makes up. */
import { wallNow } from '../../ui/clock.ts';
import { showNote } from '../../ui/toasts.tsx';
import { readCatalog } from '../api/catalog.ts';
import { useMemberApi, type MemberApi } from '../api/member-api.ts';
import type { ListedTask } from '../api/tasks.ts';
import { useAnswering } from '../api/use-live.ts';
import { useHost, useLab } from '../app/lab-context.tsx';
import { useActions } from '../app/use-actions.tsx';
import { inOwnGroup } from './own-group.ts';
import { realSeries } from './series-steps.ts';
import { incidentFor, measurementsOf, type TaskIncident } from './task-incident.ts';

/** The incidents that this window has started, by their series' name and text. They outlast a change of screens. */
const started = new Map<string, TaskIncident>();
const seriesId = (name: string, text: string): string => name + text;

const recentSeconds = 120;
const mostTriedTasks = 5;

interface Refusal {
  readonly why: string;
  /** True if the lab has found no data for this task, so that another task is worth a try. */
  readonly isTaskUnsuitable: boolean;
}

/** The tasks of the members that can be read. A task is listed twice if it is enabled on some of them only. */
export async function readTasks(api: MemberApi, members: readonly string[]): Promise<readonly ListedTask[]> {
  const catalogs = await Promise.all(
    members.map((name) =>
      readCatalog({ get: (request) => api.read(name, request), now: wallNow(), onProgress: () => undefined }, null),
    ),
  );
  const tasks = catalogs.flatMap((catalog) => (catalog.ok ? catalog.value.tasks : []));
  return [...new Map(tasks.map((task) => [task.id + task.status, task])).values()];
}

/**
 * `open` are the incidents whose data the lab is writing now. `isFollowing` means that the lab follows production.
 */
export function useTaskIncidents() {
  const { bridge } = useLab();
  const actions = useActions();
  const api = useMemberApi();
  const members = useAnswering();

  // The last period of `writing` has an end only while the sample data is paused.
  const isPaused = useHost(({ data }) => data.hosts.length > 0 && data.writing.at(-1)?.until !== null);
  const written = useHost((host) => host.series);
  const isFollowing = useHost(({ data }) => data.following?.ended === null);
  const open = (written ?? []).flatMap(({ name, text }) => started.get(seriesId(name, text)) ?? []);

  /** Finds data that makes the task fire, and has the lab write it. Returns why it can't, or null. */
  const start = async (task: ListedTask, tasks: readonly ListedTask[]): Promise<Refusal | null> => {
    const recent = await bridge.request('data.recent', { seconds: recentSeconds, measurements: measurementsOf(task) });
    if (!recent.ok)
      return { why: `the lab’s data could not be read: ${recent.error.message}`, isTaskUnsuitable: false };

    const incident = incidentFor(task, { tasks, series: realSeries(recent.value.writes), isFollowing });
    if (!incident.ok) return { why: incident.error, isTaskUnsuitable: true };

    const own = inOwnGroup(incident.value, written ?? []);
    const { name, raise: text, place } = own;
    started.set(seriesId(name, text), own);
    const answer = await bridge.request('data.series', { name, text, db: place.db, rp: place.rp });
    return answer.ok ? null : { why: answer.error.message, isTaskUnsuitable: false };
  };

  /** Tries the `wanted` tasks in turn, and shows a note on the first suitable one. Returns false if none is suitable. */
  const raise = async (wanted: readonly ListedTask[], tasks: readonly ListedTask[]): Promise<boolean> => {
    for (const task of wanted.slice(0, mostTriedTasks)) {
      const refusal = await start(task, tasks);
      if (refusal?.isTaskUnsuitable === true) continue;

      announceStart(refusal);
      return true;
    }
    return false;
  };

  /** Makes a task fire as the members have it now. Returns a sentence that says why it can't, or null. */
  const raiseTask = async (id: string): Promise<string | null> => {
    const cannot = (why: string): string => `The lab can’t make ${id} fire: ${why}.`;
    if (isPaused) return cannot('its data is paused. Resume it in Data');

    const tasks = await readTasks(api, members);
    const copies = tasks.filter((task) => task.id === id);
    const task = copies.find(({ status }) => status === 'enabled');
    if (task === undefined) return cannot(copies.length > 0 ? 'it is disabled' : 'no member that responds has it');

    const refusal = await start(task, tasks);
    return refusal && cannot(refusal.why);
  };

  /** Replaces the incident's series with its calm one, or stops the series if it has none. */
  const end = async ({ name, place, end: calm }: TaskIncident): Promise<void> => {
    const settings = { ...place, seconds: calm?.seconds };
    const isEnded = await actions.writeSeries(name, calm?.text ?? null, settings);
    const goesOnForGood = calm !== null && calm.seconds === undefined;
    if (isEnded && goesOnForGood)
      showNote({
        title: 'The simulated series goes on with normal values.',
        text: 'A deadman would miss it. You can stop it in Data.',
      });
  };

  return { open, isFollowing, raise, raiseTask, end };
}

function announceStart(refusal: Refusal | null): void {
  if (refusal !== null)
    return showNote({ title: 'Could not simulate data for this alert.', original: refusal.why, tone: 'bad' });

  showNote({
    title: 'The lab simulates data for this alert.',
    text: 'It fires as soon as the rule’s own times allow. Data lists the simulated series.',
  });
}
