/** Starts a lesson or an exercise, with the lab that it needs. It runs outside React, because screens change meanwhile. */
import type { HostState } from '../../../electron/contract/state.ts';
import type { ClusterTabs } from '../app/cluster-tabs.ts';
import type { LabHandle } from '../app/lab-context.tsx';
import { goTo, session } from '../app/session.ts';
import { actionsOf } from '../app/use-actions.tsx';
import type { Exercise, Lesson } from './course-rows.ts';

/** A lesson crashes members and empties the inbox, so it never picks one of the user's other labs. */
const courseLab = 'course';

export function suits({ connection, exercise, lab: { plan }, tasks }: HostState, lesson: Lesson): boolean {
  if (connection !== null || exercise !== undefined || !plan.isBundled || plan.isUnjoined === true) return false;
  // The lessons teach that each member has its own tasks.
  if (plan.sharesTasks === true) return false;
  const hasSampleData = plan.data === 'generator' || plan.data === 'spawn';
  const hasSampleTask = !plan.keepsAlerts || tasks?.some(({ id }) => id === 'cpu_high') === true;
  const hasOwners = lesson.members === 1 || plan.redundancy !== 1;
  return hasSampleData && hasSampleTask && hasOwners && plan.members.length >= lesson.members;
}

export async function startLesson(tabs: ClusterTabs, lesson: Lesson, isPresenting: boolean): Promise<void> {
  const name = await openSuitableLab(tabs, lesson);
  if (name === null) return;
  goTo('topology');
  const lab = tabs.look(name).handle;
  if (lab.feed.replay.isPast) lab.feed.replay.leave();
  if (await bringUp(lab)) await playScenario(lab, lesson.name, isPresenting);
}

/** The app's own exercises start at once. A file from elsewhere first shows what it would run. */
export async function startExercise(tabs: ClusterTabs, exercise: Exercise): Promise<void> {
  const name = await exercise.open(tabs);
  if (name !== null) await bringUp(tabs.look(name).handle);
}

/** Shows the scenario, and starts it unless it is running. */
export async function playScenario(lab: LabHandle, name: string, isPresenting: boolean): Promise<void> {
  const host = await stateOf(lab);
  if (host.scenario?.name !== name && !(await actionsOf(lab).startScenario(name))) return;
  // The user may have gone to another tab while the lab started.
  if (session.getState().cluster !== host.lab.plan.name) return;
  session.setState({ isPresenting });
  goTo('topology');
}

/** Opens the lab in front, or else one that is kept for the course. Null if that could not be created. */
async function openSuitableLab(tabs: ClusterTabs, lesson: Lesson): Promise<string | null> {
  const clusters = tabs.store.getState().list?.clusters ?? [];
  const isSuitable = async (name: string): Promise<boolean> => {
    if (!clusters.some((cluster) => cluster.name === name && cluster.connection === null)) return false;
    const { handle, enter } = tabs.look(name);
    const leave = enter();
    const host = await stateOf(handle);
    const isFound = host.scenario?.name === lesson.name || suits(host, lesson);
    if (isFound) tabs.open(name);
    leave();
    return isFound;
  };
  const front = session.getState().cluster;
  if (await isSuitable(front)) return front;
  for (let number = 1; ; number++) {
    const name = number === 1 ? courseLab : `${courseLab}-${number}`;
    if (clusters.every((cluster) => cluster.name !== name)) return tabs.create(name);
    if (await isSuitable(name)) return name;
  }
}

/** False if the start has failed or was cancelled. */
async function bringUp(lab: LabHandle): Promise<boolean> {
  const { status } = (await stateOf(lab, (host) => !/^(starting|stopping)$/.test(host.lab.status))).lab;
  if (status === 'running') return true;
  return new Promise((resolve) => {
    const end = (isUp: boolean): void => {
      unsubscribe();
      resolve(isUp);
    };
    const unsubscribe = lab.feed.live.subscribe(({ host }, before) => {
      const now = host?.lab.status;
      const was = before.host?.lab.status;
      // A stopped lab is planned again on its way up. After `starting`, that state means that the user has cancelled.
      if (now !== was && (now === 'running' || now === 'failed' || was === 'starting')) end(now === 'running');
    });
    void actionsOf(lab)
      .startLab()
      .then((isAccepted) => isAccepted || end(false));
  });
}

function stateOf({ feed: { live } }: LabHandle, isWanted = (_host: HostState) => true): Promise<HostState> {
  return new Promise((resolve) => {
    const look = (): void => {
      const { host } = live.getState();
      if (host === null || !isWanted(host)) return;
      unsubscribe();
      resolve(host);
    };
    const unsubscribe = live.subscribe(look);
    look();
  });
}
