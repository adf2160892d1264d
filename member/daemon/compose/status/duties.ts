import type { HandlerSpec } from '../../../alerts/model/event.ts';
import type { MemberDuties } from '../../../api/duties.ts';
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
      .workingTasks()
      .map((task) => ({ ...task, groups: [...member.tasks.reportingGroups(task.id)] })),
    handlers: member.handlers.all().map((spec) => {
      const { topic, id, kind } = spec;
      return { topic, id, kind, usable: isUsable(spec), owners: owners.get(topic)?.map((owner) => owner.id) ?? [] };
    }),
  };
}
