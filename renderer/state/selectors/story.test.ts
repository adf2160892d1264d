import { describe, expect, test } from 'vitest';
import type { HostState, LabMember } from '../../../electron/contract/state.ts';
import {
  aConnection,
  agreeingMembers,
  aHandledAlert,
  aHost,
  aLab,
  aMember,
  anAlert,
  aPlan,
  aReport,
  aStep,
  aView,
  aWarning,
  idOf,
  memberName,
} from '../../../electron/contract/testing/states.ts';
import { ownFaults } from './own-faults.ts';
import { storyLine, storyText } from './story.ts';
import { emptyWorld, takeLoss, takeStateNotice } from '../world.ts';
import { healthyLink } from '../../../member/api/link-settings.ts';

const now = 1_000_000;
const [one, two, three] = [memberName(1), memberName(2), memberName(3)];

function headline(part: Partial<HostState>): string {
  const { world } = takeStateNotice(emptyWorld, { kind: 'snapshot', seq: 1, state: aHost(part) }, now);
  return storyText(storyLine(world, now));
}

/** The headline without a verdict that is no failure. */
const told = (part: Partial<HostState>): string =>
  headline(part).replace(/^Alerts (can (still )?get through|are at risk)\. /, '');

function believing(
  status: Parameters<typeof aView>[1],
  part: Partial<LabMember> = {},
  since = now - 1_800,
): LabMember[] {
  return agreeingMembers(3).map((member) =>
    member.name === two
      ? { ...member, ...part }
      : {
          ...member,
          views: member.views.map((view) =>
            view.member === two
              ? aView(two, status, { since, deadAt: status === 'suspect' ? now + 2_200 : null })
              : view,
          ),
        },
  );
}

test('names a connection that is lost, and does not call it a lab', () => {
  const connection = { settings: aConnection(), reach: [], lacks: [], rollout: null, tunnel: null };
  const { world } = takeStateNotice(emptyWorld, { kind: 'snapshot', seq: 1, state: aHost({ connection }) }, now);

  expect(storyText(storyLine(takeLoss(world, now), now + 2_000))).toBe(
    'The window is not connected to prod-eu. Showing data from 2 s ago. The window will reconnect automatically.',
  );
});

test('never says that a lab is well if it does not answer', () => {
  const { world } = takeStateNotice(emptyWorld, { kind: 'snapshot', seq: 1, state: aHost() }, now);
  const lost = takeLoss(world, now);
  expect(storyText(storyLine(lost, now + 12_000))).toBe(
    'Connection to the lab lost. Showing data from 12 s ago. The window will reconnect automatically.',
  );
  const planned = aHost({ lab: { ...aHost().lab, status: 'planned' } });
  const ended = takeStateNotice(lost, { kind: 'snapshot', seq: 1, state: planned }, now + 2_000).world;
  expect(storyText(storyLine(ended, now + 12_000))).toBe(
    'This lab has stopped. Its process exited 12 s ago, and its members stopped with it.',
  );
});

const crashed: Partial<LabMember> = { process: 'crashed', byFault: true };
const held = anAlert({
  at: now - 1_420,
  steps: [aStep('published', three, now - 1_408, { rank: 1 }), aStep('waiting', three, now - 1_400, { rank: 1 })],
});

test('before the first snapshot, says what is being read', () => {
  expect(storyText(storyLine(emptyWorld, now))).toBe('Connecting to the lab.');
});

describe('rule 2: the lab is not up', () => {
  test('says who starts, and how many run', () => {
    const members = [aMember(1), aMember(2), aMember(3, { process: 'starting' })];
    expect(told({ lab: aLab({ status: 'starting' }), members })).toBe(`Starting ${three}. 2 of 3 members are running.`);
  });

  test('says which step failed and why', () => {
    const error = { step: three, message: 'port 19098 is taken by java (pid 2114)', log: [] };
    expect(told({ lab: aLab({ status: 'failed', error }) })).toBe(
      'Kapacitor-3 failed: port 19098 is taken by java (pid 2114)',
    );
  });

  test('reports a failed member in a running lab', () => {
    const members = [aMember(1), aMember(2, { process: 'failed', reason: 'port 19098 is taken' })];
    expect(told({ members })).toBe(`${two} did not start: port 19098 is taken`);
  });
});

describe('nobody runs', () => {
  test('does not claim that members agree, and is not green', () => {
    const members = agreeingMembers(3).map((member) => ({ ...member, ...crashed }));
    const { world } = takeStateNotice(emptyWorld, { kind: 'snapshot', seq: 1, state: aHost({ members }) }, now);
    const story = storyLine(world, now);
    expect([storyText(story), story.tone, story.glyph]).toEqual([
      'No member is running. No alerts are raised or delivered until a member starts.',
      'wrong',
      'dead',
    ]);
  });
});

/** Builds a split cluster, in which members of different groups consider each other dead. */
function apart(...groups: readonly (readonly number[])[]): LabMember[] {
  const groupOf = (name: string) => groups.findIndex((group) => group.some((number) => memberName(number) === name));
  return agreeingMembers(groups.flat().length).map((member) => ({
    ...member,
    views: member.views.map((view) =>
      groupOf(view.member) === groupOf(member.name) ? view : aView(view.member, 'dead', { since: now - 32_000 }),
    ),
  }));
}

describe('a split', () => {
  test('with an owner on both sides, alerts may arrive twice', () => {
    expect(told({ members: apart([1, 3], [2]) })).toBe(
      'Network partition: two sides. Each side keeps running, so alerts may arrive twice.',
    );
  });

  test('with all owners on one side', () => {
    expect(told({ members: apart([2, 3], [1]) })).toBe(
      'Network partition: two sides. Only members 2 and 3 can deliver alerts from cpu-alerts.',
    );
  });

  test('with no owner running', () => {
    const members = apart([1, 4], [5], [2], [3]).map((member) =>
      member.name === two || member.name === three ? { ...member, ...crashed } : member,
    );
    expect(told({ members })).toMatch(
      'Alerts are not getting through. kapacitor-2 is dead. No owner of cpu-alerts is responding.',
    );
  });

  test('into three sides', () => {
    expect(told({ members: apart([1], [2], [3]) })).toBe(
      'Network partition: three sides. Each side keeps running, so alerts may arrive twice.',
    );
  });
});

describe('rule 3: an owner waits for a silent one', () => {
  test('suspected by both others', () => {
    expect(told({ members: believing('suspect', crashed), alerts: [held] })).toBe(
      `CRITICAL cpu_high:web-03 is waiting: ${two} has stopped responding. ${three} holds the alert and takes over in 0.6 s.`,
    );
  });

  test('not suspected yet', () => {
    expect(told({ members: believing('alive', crashed), alerts: [held] })).toBe(
      `CRITICAL cpu_high:web-03 is waiting: ${two} has stopped responding. ${three} holds the alert and takes over in 0.6 s.`,
    );
  });

  test('nobody waits for an owner that is already dead', () => {
    expect(told({ members: believing('dead', crashed), alerts: [held] })).toBe(
      `${two} has been dead for 1 s. CRITICAL cpu_high:web-03 is on its way.`,
    );
  });

  test('ignores the normal wait of a few milliseconds', () => {
    const fresh = anAlert({ at: now - 30, steps: [aStep('waiting', three, now - 10, { rank: 1 })] });
    expect(told({ alerts: [fresh] })).toBe(
      'All three members agree on membership. CRITICAL cpu_high:web-03 is on its way.',
    );
  });
});

describe('rule 4: suspect and dead', () => {
  test('says who suspects whom, and how much time is left', () => {
    expect(told({ members: believing('suspect', crashed) })).toBe(
      `${one} and ${three} suspect ${two}. It will be declared dead in 2.2 s unless it answers.`,
    );
  });

  test('says how long a member has been dead', () => {
    expect(told({ members: believing('dead', crashed, now - 68_000) })).toBe(`${two} has been dead for 1 min 8 s.`);
  });

  test('left cleanly', () => {
    expect(told({ members: believing('left', { process: 'stopped', byFault: true }, now - 12_000) })).toBe(
      `${two} left 12 s ago.`,
    );
  });

  test('a process is gone but the others have not noticed', () => {
    expect(told({ members: believing('alive', { process: 'frozen', byFault: true }) })).toBe(
      `${two} is not responding. No other member has noticed yet.`,
    );
  });

  test('names all members that have gone silent', () => {
    const both = agreeingMembers(3).map((member) => (member.name === three ? member : { ...member, ...crashed }));
    expect(told({ members: both })).toBe(`${one} and ${two} are not responding. No other member has noticed yet.`);
  });

  test('reports that a dead member is starting, instead of its death', () => {
    expect(told({ members: believing('dead', { process: 'starting' }) })).toBe(`Starting ${two}.`);
  });
});

describe('rule 5: views and links', () => {
  test('members disagree: one believes it dead, one sees it alive', () => {
    const members = agreeingMembers(3).map((member) =>
      member.name === one
        ? {
            ...member,
            views: member.views.map((view) =>
              view.member === two ? aView(two, 'dead', { since: now - 1_800 }) : view,
            ),
          }
        : member,
    );
    expect(told({ members })).toBe(`Members have disagreed about ${two} for 1.8 s.`);
  });

  test('explains a cut, and why nobody is suspected', () => {
    const cut = (from: string, to: string) => ({ from, to, ...healthyLink, cut: true });
    expect(ownFaults(aHost({ links: [cut(one, three), cut(three, one)] })).join(' ')).toBe(
      `The link between 1 and 3 is cut, so ${two} relays the probes.`,
    );
    expect(ownFaults(aHost({ links: [cut(one, three)] })).join(' ')).toBe(
      `The link from 1 to 3 is cut, so ${two} relays the probes.`,
    );
  });

  test('slow and lossy', () => {
    expect(ownFaults(aHost({ links: [{ from: one, to: three, ...healthyLink, delayMs: 200 }] })).join(' ')).toBe(
      'The link between 1 and 3 is delayed by 200 ms.',
    );
    expect(ownFaults(aHost({ links: [{ from: one, to: three, ...healthyLink, loss: 0.2 }] })).join(' ')).toBe(
      'The link between 1 and 3 drops 20 % of packets.',
    );
  });
});

describe('rule 7: just happened', () => {
  test('says who took over, how often it was delivered, and how long after the event', () => {
    const at = now - 4_000;
    const taken = anAlert({
      at,
      outcome: 'once',
      deliveries: [{ member: idOf(3), at: at + 2_030, path: '/t' }],
      steps: [aStep('took-over', three, at + 2_010, { rank: 1 })],
    });
    expect(told({ alerts: [taken] })).toBe(
      `Alerts are getting through: ${three} took over and delivered CRITICAL cpu_high:web-03 once, 2.03 s after the event. All three members agree on membership.`,
    );
  });

  test('says who joined, and when all lists matched', () => {
    const members = agreeingMembers(3, now - 11_800).map((member) =>
      member.name === three ? { ...member, processSince: now - 12_000 } : { ...member, processSince: now - 60_000 },
    );
    expect(told({ members })).toBe(
      `All three members agree on membership. ${three} joined 12 s ago; all lists matched after 200 ms.`,
    );
  });

  test('does not say that a member joined after a freeze that nobody noticed', () => {
    const members = agreeingMembers(3, now - 600_000).map((member) =>
      member.name === three ? { ...member, processSince: now - 1_000, seenAt: now } : member,
    );
    expect(told({ members })).toMatch(/^All three members agree on membership\.(?!.*joined)/);
  });

  test('does not say that a remote member joined when the app has only just reached it', () => {
    const connection = { settings: aConnection(), reach: [], lacks: [], rollout: null, tunnel: null };
    expect(told({ members: agreeingMembers(3, now - 1_000), connection })).not.toContain('joined');
  });
});

describe('the first sentence says whether alerts are getting through', () => {
  const raised = anAlert({ at: now - 5_000, steps: [aStep('published', one, now - 5_000)] });
  const tookOver = [aStep('received', three, now - 5_000), aStep('took-over', three, now - 3_000, { rank: 1 })];
  const taken = { ...raised, steps: [...raised.steps, ...tookOver] };

  test('on a connection, a delivery never stands in for the verdict', () => {
    const connection = { settings: aConnection(), reach: [], lacks: [], rollout: null, tunnel: null };
    const alerts = [
      anAlert({ at: now - 4_000, outcome: 'once', deliveries: [{ member: idOf(3), at: now - 3_900, path: '/t' }] }),
    ];
    const members = believing('dead', { process: 'unreachable' }).map((member) => ({ ...member, seenAt: now }));
    expect(headline({ members, alerts })).toMatch(/^Alerts are getting through/);
    expect(headline({ members, alerts, connection })).toMatch(/^Alerts can still get through\. kapacitor-2 /);
  });

  test('both owners have crashed', () => {
    const dead = [aView(two, 'dead'), aView(three, 'dead')];
    const members = [aMember(1, { views: dead }), aMember(2, crashed), aMember(3, crashed)];
    expect(headline({ members, alerts: [raised] })).toBe(
      'Alerts are not getting through. kapacitor-2 is dead. No owner of cpu-alerts is responding.',
    );
  });

  test('an inbox that is down is in the headline before a member has met it', () => {
    const faults = [{ id: 'i', kind: 'inbox-down' as const, members: [], since: 0 }];
    expect([headline({ faults }), ownFaults(aHost({ faults }))]).toEqual([
      'The next alert will fail: the inbox is down. The members don’t know yet.',
      ['The inbox is down.'],
    ]);
  });

  test('a takeover is no delivery', () => {
    expect(headline({ alerts: [taken] })).toMatch(
      `has not got through: ${three} has it, and no receiver has accepted it.`,
    );
  });

  test('both owners have sent the alert, so neither took over', () => {
    const deliveries = [two, three].map((member, index) => ({ member, at: now - 4_000 + index, path: '/' }));
    expect(headline({ alerts: [{ ...taken, deliveries, outcome: 'duplicate' }] })).toMatch(
      `Alerts are getting through, but CRITICAL cpu_high:web-03 was delivered twice, by ${two} and ${three}.`,
    );
  });

  test('a silence has held the alert back', () => {
    const steps = [aStep('inhibited', one, now, { hold: { by: 'silence', reason: 'disk swap' } })];
    expect(headline({ alerts: [anAlert({ outcome: 'unsent', steps })] })).toBe(
      'Alerts can get through. All three members agree on membership. CRITICAL cpu_high:web-03 was held back by a silence (disk swap).',
    );
  });

  test('a delivery from before a crash is no evidence', () => {
    const members = believing('dead', { ...crashed, processSince: now - 5_000 });
    expect(headline({ members, alerts: [aHandledAlert(now - 9_000)] })).not.toContain('delivered');
  });
});

describe('rule 8: all is well', () => {
  test('describes the last alert: how often, by whom and how fast it was delivered', () => {
    const last = aHandledAlert(now - 60_000, { level: 'OK' });
    expect(told({ alerts: [last] })).toBe(
      `Alerts are getting through: OK cpu_high:web-03 was delivered once, by ${two}, in 38 ms. All three members agree on membership.`,
    );
  });

  test('inline handlers run once per member', () => {
    const inline = anAlert({
      outcome: 'inline',
      inline: true,
      deliveries: [1, 2, 3].map((number) => ({ member: idOf(number), at: 1, path: '/' })),
    });
    expect(told({ alerts: [inline] })).toContain('was sent three times, inline, once per member');
  });

  test('does not claim agreement until every restarted member has answered', () => {
    const members = agreeingMembers(3, now - 60_000).map((member) =>
      member.name === two ? { ...member, processSince: now - 300, seenAt: now - 40_000 } : member,
    );
    expect(told({ members })).toBe(`${two} is not responding.`);
  });

  test('with one or two members', () => {
    expect(headline({ members: [aMember(1)], topics: [], lab: aLab({ plan: aPlan(1) }) })).toBe(
      'Alerts can get through. Only one member is running.',
    );
    expect(headline({ members: agreeingMembers(2) })).toBe('Alerts can get through. Both members agree on membership.');
  });
});

describe('what the members report', () => {
  const reporting = (members: LabMember[], ...warnings) =>
    members.map((one) => ({ ...one, report: aReport({ warnings }) }));
  const alerts = [aHandledAlert(now - 1_000)];

  test('a delivery elsewhere does not hide a pager that refuses', () => {
    const refused = aWarning('alerts-refused', 'the handler pager of infra has failed to deliver 1 alert');
    expect(headline({ alerts, members: reporting(agreeingMembers(3), refused) })).toBe(
      'Alerts are not getting through. The handler pager of infra has failed to deliver 1 alert.',
    );
  });

  test('a split, a doubled alert and wrong clocks take about twenty words', () => {
    const members = reporting(apart([1, 3], [2]), aWarning('clocks-differ', 'the clock of this member is 5m0s ahead'));
    const deliveries = [two, three].map((member) => ({ member, at: now - 900, path: '/' }));
    expect(headline({ members, alerts: [{ ...alerts[0], deliveries, outcome: 'duplicate' }] })).toBe(
      `Alerts are getting through, but CRITICAL cpu_high:web-03 was delivered twice, by ${two} and ${three}. Network partition: two sides.`,
    );
  });

  test('a delivery does not make members green that report nothing', () => {
    const members = agreeingMembers(3).map(({ report: _report, ...one }) => one);
    expect(headline({ alerts, members })).toMatch(/^It is unknown whether alerts get through\./);
  });
});
