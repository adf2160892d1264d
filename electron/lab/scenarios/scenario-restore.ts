/**
 * Works out how to restore a scene, if a step is repeated, or if the presenter has changed the lab between two steps.
 * The plan is a list of scenario items. This module has no side effects.
 *
 * A *scene* is a lab's members, faults and alerts when a lesson's step begins.
 */
import type { LinkFaultState } from '../../contract/state.ts';
import type { Cluster } from './clusters.ts';
import type { Condition, ScenarioItem, SetItem } from './scenario-file.ts';
import { differ, isAbout, isRegrouped, type Scene } from './scenario-scene.ts';

/** The actions that only restoring needs. Scenario files can't have them. */
export type RestoringAction =
  | { readonly links: readonly LinkFaultState[] }
  | { readonly resume: 'data' }
  | { readonly clusters: readonly Cluster[] }
  | { readonly options: readonly SetItem[] }
  | { readonly undo: 'definitions' };
type Item = ScenarioItem | RestoringAction;
type Plan = readonly Item[];
type Alert = Scene['alerts'][number];

const wait = (condition: Condition): ScenarioItem => ({
  wait: condition,
  limit: 60_000,
  says: 'the lab to return to its state before this step',
});

const waitUntilCalm = (): ScenarioItem => wait({ is: 'calm' });
const waitUntilCleared = ({ event }: Alert): ScenarioItem => wait({ is: 'level', event, level: 'OK' });
const waitUntilSplitOff = (member: string): ScenarioItem => wait({ is: 'split-off', member });

function takeDown({ name, process }: Scene['down'][number]): ScenarioItem {
  if (process === 'crashed') return { crash: name };
  if (process === 'frozen') return { freeze: name };
  return { stop: name };
}

function bringBack({ name, process }: Scene['down'][number]): ScenarioItem {
  return process === 'frozen' ? { thaw: name } : { start: name };
}

function without<T>(items: readonly T[], others: readonly T[]): readonly T[] {
  return items.filter((item) => others.every((other) => differ(item, other)));
}

/** Whether the alert is about a host that had a lasting incident in this scene. */
function hasIncident(scene: Scene, event: string): boolean {
  return scene.incidents.some(({ host, kind }) => kind !== 'flapping' && isAbout(event, host));
}

const isNewSince = (scene: Scene, { key }: Alert): boolean => scene.alerts.every((old) => old.key !== key);

/** False if the presenter has changed the list of members, or the lesson's delay, or the lesson's own incidents or alerts. */
function canUndo(scene: Scene, now: Scene): boolean {
  const lessonAlerts = ({ alerts }: Scene) =>
    alerts
      .filter(({ event }) => hasIncident(scene, event))
      .map(({ event, level, isPending }) => `${event} ${level} ${isPending}`)
      .sort();

  if (differ(scene.members, now.members) || isRegrouped(scene, now) || differ(scene.delaysMs, now.delaysMs))
    return false;
  if (without(scene.incidents, now.incidents).length > 0) return false;
  return !differ(lessonAlerts(scene), lessonAlerts(now));
}

/** Undoes only what the presenter has changed, so the lesson's own faults and alerts stay. Null if that is not enough. */
export function undoChanges(scene: Scene, now: Scene): Plan | null {
  if (!canUndo(scene, now)) return null;

  return [
    ...restoreFaults(scene, now),
    ...without(now.down, scene.down).map(bringBack),
    ...restoreRedundancy(scene, now),
    ...endNewIncidents(scene, now),
    // This comes last, because a member that goes down while it sends an alert makes the next owner send it again.
    ...without(scene.down, now.down).map(takeDown),
    ...scene.splitOff.map(waitUntilSplitOff),
  ];
}

/** Gives the data, the inbox, the links and the clocks the faults that they had in the scene. */
function restoreFaults(scene: Scene, now: Scene): Plan {
  const hasChanged = (part: keyof Scene): boolean => differ(scene[part], now[part]);

  const plan: Item[] = [];
  if (hasChanged('isDataPaused')) plan.push({ resume: 'data' });
  if (hasChanged('inbox')) plan.push({ heal: 'inbox' }, ...scene.inbox);
  if (hasChanged('links')) plan.push({ links: scene.links });
  if (hasChanged('memberFaults')) plan.push({ heal: 'clocks' }, { heal: 'data' }, ...scene.memberFaults);
  return plan;
}

function restoreRedundancy({ redundancy }: Scene, now: Scene): Plan {
  return differ(redundancy, now.redundancy) ? [{ redundancy }] : [];
}

/** Ends the incidents that the presenter has started, and waits for their recoveries if those can arrive. */
function endNewIncidents(scene: Scene, now: Scene): Plan {
  const hosts = without(now.incidents, scene.incidents).map(({ host }) => host);
  const endings = hosts.map((host): Item => ({ incident: { host, kind: 'none' } }));
  if (holdsUpAlerts(scene)) return endings;

  const raised = now.alerts.filter(
    (alert) => isNewSince(scene, alert) && hosts.some((host) => isAbout(alert.event, host)),
  );
  return [waitUntilCalm(), ...endings, ...raised.map(waitUntilCleared), waitUntilCalm()];
}

/** Whether the lesson itself keeps alerts from arriving. */
function holdsUpAlerts({ links, inbox, alerts }: Scene): boolean {
  return links.length > 0 || inbox.length > 0 || alerts.some(({ isPending }) => isPending);
}

/** Restores the earlier scene from scratch: heals everything, and then causes its faults and alerts again. */
export function rebuildScene(scene: Scene, now: Scene): Plan {
  return [...healEverything(scene, now), ...causeFaults(scene), ...raiseAlerts(scene)];
}

/** Leads to a calm lab that has the scene's members, settings and tasks. */
function healEverything(scene: Scene, now: Scene): Plan {
  // The tasks are restored before the wait, because a disabled task never clears its alerts.
  const setUp = [...restoreCluster(scene, now), ...restoreTasks(scene)];
  const clearing = alertsToClear(scene, now).map(waitUntilCleared);
  if (now.silences.length === 0) return [{ heal: 'all' }, ...setUp, ...clearing, waitUntilCalm()];

  // The scenario's silences stay until the alerts have cleared, or their end would send what they hold.
  return [{ heal: 'faults' }, ...setUp, ...clearing, { heal: 'silences' }, waitUntilCalm()];
}

function restoreCluster(scene: Scene, now: Scene): Plan {
  // A member that leaves its cluster loses the handlers, so the definitions are made again after any regrouping.
  const redefines = differ(scene.definitions ?? [], now.definitions ?? []) || isRegrouped(scene, now);
  const plan: Item[] = redefines && now.definitions !== undefined ? [{ undo: 'definitions' }] : [];
  for (const name of now.members) if (!scene.members.includes(name)) plan.push({ remove: name });
  for (const name of scene.members) if (!now.members.includes(name)) plan.push({ add: 'member' });

  if (isRegrouped(scene, now)) plan.push({ clusters: scene.clusters });
  if (scene.options !== undefined || now.options !== undefined) plan.push({ options: scene.options ?? [] });
  plan.push({ redundancy: scene.redundancy });
  if (scene.sharing !== undefined) plan.push(scene.sharing);
  plan.push(...waitUntilAgreed(scene));
  return redefines ? [...plan, ...(scene.definitions ?? [])] : plan;
}

function waitUntilAgreed({ clusters, members }: Scene): Plan {
  if (clusters[0]?.members.length === members.length) return [wait({ is: 'members-agree' })];

  const groups = clusters.filter((cluster) => cluster.members.length > 1);
  return groups.map((cluster) => wait({ is: 'together', members: [...cluster.members] }));
}

function restoreTasks({ tasks }: Scene): Plan {
  return Object.entries(tasks).map(([task, isEnabled]) => (isEnabled ? { enable: task } : { disable: task }));
}

/** Any other alert may never clear, for example because its task was deleted. */
function alertsToClear(scene: Scene, now: Scene): readonly Alert[] {
  return now.alerts.filter((alert) => hasIncident(scene, alert.event) || isNewSince(scene, alert));
}

function causeFaults(scene: Scene): Plan {
  const plan: Item[] = [...scene.silences, ...scene.down.map(takeDown)];
  if (scene.links.length > 0) plan.push({ links: scene.links });
  plan.push(...scene.inbox, ...scene.memberFaults, ...scene.splitOff.map(waitUntilSplitOff));
  return plan;
}

/** Starts the scene's incidents and series, and waits until its alerts are back. */
function raiseAlerts(scene: Scene): Plan {
  // Only CRITICAL is sure to come back and stay. An alert at a lower level may have been on its way up.
  const lasting = scene.alerts.filter(({ event, level }) => level === 'CRITICAL' && hasIncident(scene, event));

  return [
    ...scene.incidents.map((incident) => ({ incident })),
    ...scene.series,
    ...lasting.map(({ event, isPending }) => wait({ is: isPending ? 'published' : 'level', event, level: 'CRITICAL' })),
  ];
}
