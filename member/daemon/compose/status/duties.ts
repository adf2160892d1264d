import type { HandlerSpec } from '../../../alerts/model/event.ts';
import type { MemberDuties } from '../../../api/duties.ts';
import { isFed, raisesAlerts } from '../../../health/tasks/task-report.ts';
import type { Member } from '../member.ts';

/** The response to `GET /cluster/duties`. */
export function dutiesOf(member: Member, isUsable: (handler: HandlerSpec) => boolean): MemberDuties {
  const living = new Set(member.clusterView().members.flatMap(({ id, status }) => (status === 'alive' ? id : [])));
  const owners = new Map(
    member.topics.owners().topics.map((one) => [one.topic, one.owners.toSorted((a, b) => a.rank - b.rank)]),
  );
  return {
    'delay-per-member-ms': member.delayPerMemberMs(),
    compared: member.setups.comparison()?.unknown.some(({ id }) => living.has(id)) !== true,
    tasks: member.status
      .tasks()
      .filter((task) => raisesAlerts(task) && task.record.receivers?.length !== 0)
      .map((task) => ({
        id: task.id,
        fed: isFed(task),
        // Each member has its own statistics, and nobody misses those of a member that has stopped.
        groups: task.record.isInternal ? [] : [...member.tasks.reportingGroups(task.id)],
      })),
    handlers: [...member.handlers.all(), ...member.handlers.inScripts()].map((spec) => {
      const { topic, id, kind } = spec;
      return { topic, id, kind, usable: isUsable(spec), owners: owners.get(topic)?.map((owner) => owner.id) ?? [] };
    }),
  };
}
