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
  const step = (id: string, title: string): PlanStep => ({ id, title, detail: '', state: 'waiting', ms: null });
  const usesInflux = plan.data.kind === 'spawn' || plan.data.kind === 'url';
  return [
    step(stepIds.ports, 'Ports chosen'),
    step(stepIds.inbox, 'Inbox for alerts'),
    ...(usesInflux ? [step(stepIds.influx, plan.data.kind === 'spawn' ? 'influxd starts' : 'InfluxDB responds')] : []),
    ...plan.members.map(({ name }) => step(stepIds.member(name), `${name} starts`)),
    ...(plan.members.length > 1
      ? [step(stepIds.join, plan.isUnjoined === true ? 'Members are left for you to join' : 'All members agree')]
      : []),
    ...(hasProfile ? [] : [step(stepIds.samples, 'Sample tasks and handler')]),
    ...(plan.data.kind === 'none'
      ? []
      : [step(stepIds.data, plan.data.kind === 'url' ? 'Data from InfluxDB' : 'Sample data, six hosts')]),
    ...(hasProfile ? [step(stepIds.profile, 'Tasks and faults from the profile')] : []),
  ];
}

/** Summarizes the plan's ports, for example `9 free, 19090 to 19098`. */
export function portsDetail(plan: Plan): string {
  const ports = plan.members.flatMap(({ gossip, rpc, api }) => [gossip, rpc, api]);
  return `${ports.length} free, ${Math.min(...ports)} to ${Math.max(...ports)}`;
}
