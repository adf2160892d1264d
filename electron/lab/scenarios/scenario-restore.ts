/**
 * Works out how to restore a scene, if a step is repeated, or if the presenter has changed the lab between two steps.
 * The plan is a list of scenario items. This module has no side effects.
 */
import type { LinkFaultState } from '../../contract/state.ts';
import type { Condition, ScenarioItem } from './scenario-file.ts';
import { differ, isAbout, type Scene } from './scenario-scene.ts';

/** The actions that only restoring needs. Scenario files can't have them. */
export type RestoringAction = { readonly links: readonly LinkFaultState[] } | { readonly resume: 'data' };
type Item = ScenarioItem | RestoringAction;
type Plan = readonly Item[];

const wait = (condition: Condition): ScenarioItem => ({
  wait: condition,
  limit: 60_000,
  says: 'the lab to return to its state before this step',
});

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

/** False if the presenter has changed the list of members, or the lesson's own incidents or alerts. */
function canUndo(scene: Scene, now: Scene): boolean {
  const lessonAlerts = ({ alerts }: Scene) =>
    alerts
      .filter(({ event }) => hasIncident(scene, event))
      .map(({ event, level, isPending }) => `${event} ${level} ${isPending}`)
      .sort();

  if (differ(scene.members, now.members)) return false;
  if (without(scene.incidents, now.incidents).length > 0) return false;
  return !differ(lessonAlerts(scene), lessonAlerts(now));
}

/** Undoes only what the presenter has changed, so the lesson's own faults and alerts stay. Null if that is not enough. */
export function undoChanges(scene: Scene, now: Scene): Plan | null {
  if (!canUndo(scene, now)) return null;

  const plan: Item[] = [];
  const hasChanged = (part: keyof Scene): boolean => differ(scene[part], now[part]);

  if (hasChanged('isDataPaused')) plan.push({ resume: 'data' });
  if (hasChanged('inbox')) plan.push({ heal: 'inbox' }, ...scene.inbox);
  if (hasChanged('links')) plan.push({ links: scene.links });
  if (hasChanged('memberFaults')) plan.push({ heal: 'clocks' }, { heal: 'data' }, ...scene.memberFaults);
  plan.push(...without(now.down, scene.down).map(bringBack));
  if (hasChanged('redundancy')) plan.push({ redundancy: scene.redundancy });

  // While the lesson itself keeps alerts from arriving, the presenter's would be awaited in vain.
  const canSettle = scene.links.length + scene.inbox.length === 0 && !scene.alerts.some(({ isPending }) => isPending);
  if (canSettle) plan.push(wait({ is: 'calm' }));

  const raisedHosts = without(now.incidents, scene.incidents).map(({ host }) => host);
  for (const host of raisedHosts) plan.push({ incident: { host, kind: 'none' } });

  // A member that goes down while it sends an alert makes the next owner send that alert again.
  if (canSettle) {
    for (const { event, key } of now.alerts) {
      const isRaised = raisedHosts.some((host) => isAbout(event, host)) && scene.alerts.every((old) => old.key !== key);
      if (isRaised) plan.push(wait({ is: 'level', event, level: 'OK' }));
    }
    plan.push(wait({ is: 'calm' }));
  }

  plan.push(...without(scene.down, now.down).map(takeDown));
  for (const member of scene.splitOff) plan.push(wait({ is: 'split-off', member }));
  return plan;
}

/** Restores the earlier scene from scratch: heals everything, and then causes its faults and alerts again. */
export function rebuildScene(scene: Scene, now: Scene): Plan {
  return [...healingItems(scene, now), ...recreatingItems(scene)];
}

/** Leads to a calm lab that has the scene's members, settings and tasks. */
function healingItems(scene: Scene, now: Scene): Plan {
  // The scenario's silences stay until the alerts have cleared, or their end would send what they hold.
  const hasSilences = now.silences.length > 0;
  const plan: Item[] = [{ heal: hasSilences ? 'faults' : 'all' }];

  for (const name of now.members) if (!scene.members.includes(name)) plan.push({ remove: name });
  for (const name of scene.members) if (!now.members.includes(name)) plan.push({ add: 'member' });
  plan.push({ redundancy: scene.redundancy });
  if (scene.sharing !== undefined) plan.push(scene.sharing);
  plan.push(wait({ is: 'members-agree' }));

  // Restore the tasks before waiting for alerts to clear, because a disabled task never clears its alerts.
  for (const [task, isEnabled] of Object.entries(scene.tasks))
    plan.push(isEnabled ? { enable: task } : { disable: task });

  // Only two kinds of alerts must clear: those raised since the scene was recorded, and those on hosts that had an
  // incident at that time. The rest may never clear, for example because their task was deleted.
  for (const { event, key } of now.alerts) {
    const mustClear = hasIncident(scene, event) || !scene.alerts.some((before) => before.key === key);
    if (mustClear) plan.push(wait({ is: 'level', event, level: 'OK' }));
  }

  if (hasSilences) plan.push({ heal: 'silences' });
  plan.push(wait({ is: 'calm' }));
  return plan;
}

function recreatingItems(scene: Scene): Plan {
  const plan: Item[] = [...scene.silences, ...scene.down.map(takeDown)];
  if (scene.links.length > 0) plan.push({ links: scene.links });
  plan.push(...scene.inbox, ...scene.memberFaults);
  for (const member of scene.splitOff) plan.push(wait({ is: 'split-off', member }));

  for (const incident of scene.incidents) plan.push({ incident });
  plan.push(...scene.series);

  for (const { event, level, isPending } of scene.alerts) {
    if (level !== 'CRITICAL' || !hasIncident(scene, event)) continue;
    plan.push(wait({ is: isPending ? 'published' : 'level', event, level }));
  }
  return plan;
}
