/**
 * Stops the simulated data of a rule that has been deleted or renamed, and takes the map off its topic. No screen would
 * offer to stop that data any more.
 */
import { incidentRule, isMadeFrom } from '../../../../electron/contract/shipped-rules.ts';
import { taskOfTopic } from '../../../../member/base/script-topic.ts';
import { useMemberApi } from '../../../shared/api/member-api.ts';
import type { ListedTask } from '../../../shared/api/tasks.ts';
import { presentHost, useLab } from '../../../shared/app/lab-context.tsx';
import { session } from '../../../shared/app/session.ts';
import { useActions } from '../../../shared/app/use-actions.tsx';
import { madeUpSeries } from '../../../shared/rules/made-up-series.ts';
import { ruleOf } from '../../../shared/rules/rule-script.ts';
import { freshRule } from '../../../shared/rules/rule.ts';
import { shippedScript } from '../../../shared/rules/shipped-scripts.ts';
import { incidentSeriesName } from '../../../shared/rules/task-incident.ts';
import { readTasks, useTaskIncidents } from '../../../shared/rules/use-task-incidents.ts';
import { factsOf } from '../../../shared/tasks/task-facts.ts';

/** `newName` is given if the rule has been renamed. */
export type EndPlaying = (task: ListedTask, newName?: string) => Promise<void>;

export function useEndPlaying(): EndPlaying {
  const { feed } = useLab();
  const actions = useActions();
  const api = useMemberApi();
  const incidents = useTaskIncidents();

  return async (task, newName) => {
    const { connection, members, data, series = [] } = presentHost(feed.live.getState());
    if (connection !== null) return;

    const isWritten = (name: string | null): name is string => series.some((written) => written.name === name);

    /** Ends the series of *Make it fire*. */
    const endIncident = async (): Promise<void> => {
      const name = incidentSeriesName(task.id);
      const incident = incidents.open.find((open) => open.name === name);

      // A timed end writes normal values, which give the OK to other rules that have fired on the same points.
      if (incident?.end?.seconds !== undefined) await incidents.end(incident);
      else if (isWritten(name)) await actions.writeSeries(name, null);
    };

    /** Ends the series of the form's *Simulate data*, unless another rule has the same one. */
    const endFormSeries = async (others: readonly ListedTask[]): Promise<void> => {
      const name = formSeriesName(task);
      if (isWritten(name) && !others.some((other) => formSeriesName(other) === name))
        await actions.writeSeries(name, null);
    };

    /** Ends a ready-made rule's incident on the sample hosts, unless another task was made from that rule too. */
    const endSampleIncidents = async (others: readonly ListedTask[]): Promise<void> => {
      for (const rule of incidentRule.options) {
        const isOfRule = (candidate: ListedTask): boolean => isMadeFrom(rule, shippedScript(rule), candidate);
        const hosts = data.hosts.filter((host) => host.incident === rule);
        const isOrphaned = hosts.length > 0 && isOfRule(task) && !others.some(isOfRule);
        if (isOrphaned) for (const { host } of hosts) await actions.incident(host, null);
      }
    };

    await endIncident();

    // The task itself is left out, because a member that shares it might not have heard of the change yet.
    const answering = members.filter(({ process }) => process === 'running').map(({ name }) => name);
    const remaining = (await readTasks(api, answering)).filter(({ id }) => id !== task.id);
    const otherRules = remaining.filter(({ id }) => id !== newName);

    await endFormSeries(otherRules);
    await endSampleIncidents(otherRules);
    leaveTopic(task, remaining);
  };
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
