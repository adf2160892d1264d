/** A lab's startup steps, as the page lists them before and during startup. Has no side effects. */
import type { PlanStep } from '../../contract/state.ts';
import type { Plan } from './plan.ts';

export const stepIds = {
  ports: 'ports',
  inbox: 'inbox',
  data: 'data',
  influx: 'influx',
  member: (name: string) => `member:${name}`,
  join: 'join',
  samples: 'samples',
  profile: 'profile',
} as const;

/** A lab that starts from a profile gets the profile's tasks instead of the samples. */
export function planSteps(plan: Plan, hasProfile: boolean): PlanStep[] {
  const steps: PlanStep[] = [];
  const add = (id: string, title: string) => steps.push({ id, title, detail: '', state: 'waiting', ms: null });
  const source = plan.data.kind;

  add(stepIds.ports, 'Ports chosen');
  add(stepIds.inbox, 'Inbox for alerts');
  if (source === 'spawn') add(stepIds.influx, 'influxd starts');
  if (source === 'url') add(stepIds.influx, 'InfluxDB responds');

  for (const { name } of plan.members) add(stepIds.member(name), `${name} starts`);
  if (plan.members.length > 1)
    add(stepIds.join, plan.isUnjoined === true ? 'Members are left for you to join' : 'All members agree');

  if (!hasProfile) add(stepIds.samples, 'Sample tasks and handler');
  if (source !== 'none') add(stepIds.data, source === 'url' ? 'Data from InfluxDB' : 'Sample data, six hosts');
  if (hasProfile) add(stepIds.profile, 'Tasks and faults from the profile');
  return steps;
}

/** Summarizes the plan's ports, for example `9 free, 19090 to 19098`. */
export function portsDetail(plan: Plan): string {
  const ports = plan.members.flatMap(({ gossip, rpc, api }) => [gossip, rpc, api]);
  return `${ports.length} free, ${Math.min(...ports)} to ${Math.max(...ports)}`;
}
