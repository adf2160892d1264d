/** Cluster states that the map draws in a special way: splits, takeovers, many members, no running members. */
import type { AlertRecord, HostState, LabMember } from '../../electron/contract/state.ts';
import {
  agreeingMembers,
  aLab,
  anAlert,
  aPlan,
  aStep,
  aTopic,
  aView,
  idOf,
  memberName,
} from '../../electron/contract/testing/states.ts';
import { healthyLink } from '../../member/api/link-settings.ts';

export type Part = (now: number) => Partial<HostState>;

const minute = 60_000;

export function members(count: number, now: number): readonly LabMember[] {
  return agreeingMembers(count, now - 15 * minute);
}

function withOwners(count: number, owners: readonly number[]): Pick<HostState, 'lab' | 'topics'> {
  return {
    lab: aLab({ plan: aPlan(count), deliveries: 16 }),
    topics: [aTopic({ owners: owners.map(idOf) })],
  };
}

/**
 * A network split in which each side has considered the other dead for 32 s. Both sides have delivered the same alert.
 */
export const split =
  (groups: readonly (readonly number[])[], owners: readonly [number, number]): Part =>
  (now) => {
    const names = groups.map((group) => group.map(memberName));
    const areTogether = (a: string, b: string): boolean =>
      names.some((group) => group.includes(a) && group.includes(b));
    const count = groups.flat().length;
    const all = members(count, now).map((member) => ({
      ...member,
      seenAt: now,
      views: member.views.map((view) =>
        areTogether(member.name, view.member) ? view : aView(view.member, 'dead', { since: now - 32_000 }),
      ),
    }));
    const pairs = all.flatMap(({ name }) =>
      all.filter((other) => !areTogether(name, other.name)).map((other) => [name, other.name] as const),
    );
    return {
      ...withOwners(count, owners),
      members: all,
      links: pairs.map(([from, to]) => ({ from, to, ...healthyLink, cut: true })),
      // Like the real lab, list one fault for each link that is cut.
      faults: pairs
        .filter(([from, to]) => from < to)
        .map((pair) => ({ id: pair.join(), kind: 'cut' as const, members: [...pair], since: now - 38_000 })),
      alerts: [deliveredTwice(now - 10_000, owners)],
    };
  };

/**
 * kapacitor-1 crashed, and then kapacitor-3 was isolated. `status` is how kapacitor-2 and kapacitor-3 see each other.
 */
export const crashedAndIsolated =
  (status: 'suspect' | 'dead', owners: readonly [number, number] = [1, 3]): Part =>
  (now) => {
    const [one, two, three] = [memberName(1), memberName(2), memberName(3)];
    const cuts = [one, two].map((name) => [name, three] as const);
    return {
      ...withOwners(3, owners),
      members: members(3, now).map((member) => ({
        ...member,
        ...(member.name === one ? { process: 'crashed', byFault: true, pid: null, processSince: now - 46_000 } : {}),
        views: member.views.map((view) =>
          view.member === one
            ? aView(one, 'dead', { since: now - 40_000 })
            : aView(view.member, status, { since: now - 20_000 }),
        ),
      })),
      links: cuts
        .flatMap(([a, b]) => [
          { from: a, to: b },
          { from: b, to: a },
        ])
        .map((ends) => ({ ...ends, ...healthyLink, cut: true })),
      faults: [
        { id: 'crash', kind: 'crash', members: [one], since: now - 46_000 },
        ...cuts.map((pair) => ({ id: pair.join(), kind: 'cut' as const, members: [...pair], since: now - 26_000 })),
      ],
      alerts: [],
    };
  };

/** The second owner delivers without waiting, because it considers the first owner dead (rule D18). */
function deliveredTwice(at: number, [first, second]: readonly [number, number]): AlertRecord {
  return anAlert({
    key: 'twice',
    at,
    outcome: 'duplicate',
    cause: 'an owner was cut off while it was handling the alert',
    deliveries: [
      { member: idOf(first), at: at + 40, path: '/t/cpu-alerts' },
      { member: idOf(second), at: at + 50, path: '/t/cpu-alerts' },
    ],
    steps: [
      aStep('published', memberName(first), at + 12, { rank: 0 }),
      aStep('handled', memberName(first), at + 20, { rank: 0 }),
      aStep('published', memberName(second), at + 22, { rank: 1 }),
      aStep('handled', memberName(second), at + 30, { rank: 1 }),
    ],
  });
}

/**
 * kapacitor-1, the first owner of cpu-alerts, has crashed, and kapacitor-2 takes over. On the map, kapacitor-2 is right
 * beside the inbox, which makes this the hardest takeover to draw.
 */
export const takeover =
  (moment: 'waiting' | 'done'): Part =>
  (now) => {
    const isDone = moment === 'done';
    const at = now - (isDone ? 2_300 : 1_220);
    const deadAt = now + (isDone ? 1_300 : 2_400);
    const [one, two] = [memberName(1), memberName(2)];
    const waiting = [
      aStep('published', memberName(3), at + 12),
      aStep('published', two, at + 14, { rank: 1 }),
      aStep('waiting', two, at + 20, { rank: 1 }),
    ];
    const done = [
      aStep('took-over', two, at + 2_020, { rank: 1, note: `after 2 s, ${one} silent` }),
      aStep('handled', two, at + 2_026, { rank: 1 }),
    ];
    const deliveries = isDone ? [{ member: idOf(2), at: at + 2_030, path: '/t/cpu-alerts' }] : [];
    return {
      ...withOwners(3, [1, 2]),
      members: members(3, now).map((member) =>
        member.name === one
          ? { ...member, process: 'crashed', byFault: true, pid: null, processSince: now - 4_000 }
          : {
              ...member,
              views: member.views.map((view) =>
                view.member === one ? aView(one, 'suspect', { since: deadAt - 4_000, deadAt }) : view,
              ),
            },
      ),
      faults: [{ id: 'crash', kind: 'crash', members: [one], since: now - 4_000 }],
      alerts: [
        anAlert({
          key: 'taken',
          at,
          steps: isDone ? [...waiting, ...done] : waiting,
          deliveries,
          outcome: isDone ? 'once' : 'pending',
        }),
      ],
    };
  };

export const many =
  (count: number, owners: readonly number[], part: Part = () => ({})): Part =>
  (now) => ({ ...withOwners(count, owners), members: [...members(count, now)], ...part(now) });

/** All other members consider one member dead. */
export const withDead =
  (count: number, dead: number): Part =>
  (now) => ({
    members: members(count, now).map((member) =>
      member.name === memberName(dead)
        ? { ...member, process: 'crashed', pid: null, processSince: now - 5 * minute }
        : {
            ...member,
            views: member.views.map((view) =>
              view.member === memberName(dead) ? aView(view.member, 'dead', { since: now - 5 * minute }) : view,
            ),
          },
    ),
  });

/** All members have crashed. One alert had been raised but not delivered. */
export const down: Part = (now) => ({
  ...withOwners(3, [2, 3]),
  members: members(3, now).map((member, index) => ({
    ...member,
    process: 'crashed',
    byFault: true,
    pid: null,
    processSince: now - 42_000 - index * 500,
  })),
  faults: [1, 2, 3].map((number) => ({
    id: `crash-${number}`,
    kind: 'crash',
    members: [memberName(number)],
    since: now - 42_000,
  })),
  alerts: [
    anAlert({
      key: 'open',
      event: 'cpu_high:web-05',
      at: now - 44_000,
      steps: [aStep('published', memberName(1), now - 43_980), aStep('received', memberName(2), now - 43_970)],
    }),
  ],
});
