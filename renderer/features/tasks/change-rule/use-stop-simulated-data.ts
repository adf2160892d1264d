/**
 * Stops the simulated data of a rule that has been deleted or renamed, and takes the map off its topic. No screen would
 * offer to stop that data any more.
 */
import { incidentRule, isMadeFrom } from '../../../../electron/contract/shipped-rules.ts';
import type { HostState } from '../../../../electron/contract/state.ts';
import { taskOfTopic } from '../../../../member/base/rules/script-topic.ts';
import { useMemberApi } from '../../../shared/api/member-api.ts';
import type { ListedTask } from '../../../shared/api/tasks.ts';
import { presentHost, useLab } from '../../../shared/app/lab-context.tsx';
import { session } from '../../../shared/app/session.ts';
import { useActions, type Actions } from '../../../shared/app/use-actions.tsx';
import { madeUpSeries } from '../../../shared/make-it-fire/made-up-series.ts';
import { ruleOf } from '../../../shared/rules/rule-script.ts';
import { freshRule } from '../../../shared/rules/rule.ts';
import { shippedScript } from '../../../shared/rules/shipped-scripts.ts';
import { incidentSeriesName } from '../../../shared/make-it-fire/task-incident.ts';
import { readTasks, useTaskIncidents } from '../../../shared/make-it-fire/use-task-incidents.ts';
import { factsOf } from '../../../shared/tasks/task-facts.ts';

/** `newName` is given if the rule has been renamed. */
export type StopSimulatedData = (task: ListedTask, newName?: string) => Promise<void>;

export function useStopSimulatedData(): StopSimulatedData {
  const { feed } = useLab();
  const actions = useActions();
  const api = useMemberApi();
  const incidents = useTaskIncidents();

  return async (task, newName) => {
    const { connection, members, data, series = [] } = presentHost(feed.live.getState());
    const isLab = connection === null;
    if (!isLab) return;

    const simulation = { actions, incidents, sampleHosts: data.hosts, writtenSeries: series.map(({ name }) => name) };
    await stopIncidentSeries(simulation, task);

    // The task itself is left out, because a member that shares it might not have heard of the change yet.
    const answering = members.filter(({ process }) => process === 'running').map(({ name }) => name);
    const remainingTasks = (await readTasks(api, answering)).filter(({ id }) => id !== task.id);

    // A renamed rule is no reason to keep its own data, but it does keep the map on its topic.
    const unrelatedTasks = remainingTasks.filter(({ id }) => id !== newName);
    await stopFormSeries(simulation, task, unrelatedTasks);
    await stopSampleIncidents(simulation, task, unrelatedTasks);
    leaveTopic(task, remainingTasks);
  };
}

/** What a lab is simulating, and the means to stop it. */
interface Simulation {
  readonly actions: Actions;
  readonly incidents: ReturnType<typeof useTaskIncidents>;
  readonly sampleHosts: HostState['data']['hosts'];
  /** The names of the series that the lab is writing. */
  readonly writtenSeries: readonly string[];
}

/** Stops the series of *Make it fire*. */
async function stopIncidentSeries({ actions, incidents, writtenSeries }: Simulation, task: ListedTask): Promise<void> {
  const name = incidentSeriesName(task.id);
  const incident = incidents.open.find((open) => open.name === name);

  // A timed end writes normal values, which give the OK to other rules that have fired on the same points.
  const hasTimedEnd = incident?.end?.seconds !== undefined;
  if (hasTimedEnd) await incidents.end(incident);
  else if (writtenSeries.includes(name)) await actions.writeSeries(name, null);
}

/** Stops the series of the form's *Simulate data*, unless another rule has the same one. */
async function stopFormSeries(
  { actions, writtenSeries }: Simulation,
  task: ListedTask,
  others: readonly ListedTask[],
): Promise<void> {
  const name = formSeriesName(task);
  if (name === null || !writtenSeries.includes(name)) return;

  const isStillNeeded = others.some((other) => formSeriesName(other) === name);
  if (!isStillNeeded) await actions.writeSeries(name, null);
}

/** Stops a ready-made rule's incident on the sample hosts, unless another task was made from that rule too. */
async function stopSampleIncidents(
  { actions, sampleHosts }: Simulation,
  task: ListedTask,
  others: readonly ListedTask[],
): Promise<void> {
  for (const rule of incidentRule.options) {
    const isOfRule = (candidate: ListedTask): boolean => isMadeFrom(rule, shippedScript(rule), candidate);
    const hosts = sampleHosts.filter((host) => host.incident === rule);
    const isOrphaned = hosts.length > 0 && isOfRule(task) && !others.some(isOfRule);
    if (!isOrphaned) continue;

    for (const { host } of hosts) await actions.incident(host, null);
  }
}

/** The name of the series that the form makes up for this task. Null if the form can't show the task. */
function formSeriesName({ script }: ListedTask): string | null {
  const rule = ruleOf(script, freshRule);
  return rule && madeUpSeries(rule).name;
}

/** Takes the map off the task's topic, unless one of the remaining tasks publishes there. */
function leaveTopic(task: ListedTask, remaining: readonly ListedTask[]): void {
  const { topic } = session.getState();
  if (topic === null) return;

  const publishesThere = (candidate: ListedTask): boolean =>
    taskOfTopic(topic) === candidate.id || factsOf(candidate).topics.includes(topic);
  if (publishesThere(task) && !remaining.some(publishesThere)) session.setState({ topic: null, alertKey: null });
}
