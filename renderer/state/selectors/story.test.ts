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
  aStep,
  aView,
  idOf,
  memberName,
} from '../../../electron/contract/testing/states.ts';
import { storyLine, storyText } from './story.ts';
import { emptyWorld, takeLoss, takeStateNotice } from '../world.ts';
import { healthyLink } from '../../../member/api/link-settings.ts';

const now = 1_000_000;
const [one, two, three] = [memberName(1), memberName(2), memberName(3)];

function headline(part: Partial<HostState>): string {
  const { world } = takeStateNotice(emptyWorld, { kind: 'snapshot', seq: 1, state: aHost(part) }, now);
  return storyText(storyLine(world, now));
}

/** The headline without its usual beginning. */
const told = (part: Partial<HostState>): string => headline(part).replace(/^No alerts yet\. /, '');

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
      'The cluster has split: members 1 and 3 on one side, member 2 on the other. Both sides keep running, so alerts may arrive twice.',
    );
  });

  test('with all owners on one side', () => {
    expect(told({ members: apart([2, 3], [1]) })).toBe(
      'The cluster has split: members 2 and 3 on one side, member 1 on the other. ' +
        'Both sides keep running. Only members 2 and 3 can deliver alerts from cpu-alerts; member 1 holds its alerts until the connection is restored.',
    );
  });

  test('with no owner running', () => {
    const members = apart([1, 4], [5], [2], [3]).map((member) =>
      member.name === two || member.name === three ? { ...member, ...crashed } : member,
    );
    expect(told({ members })).toMatch(
      /^Alerts can’t get through: no owner of cpu-alerts is running\. The cluster has split: /,
    );
  });

  test('into three sides', () => {
    expect(told({ members: apart([1], [2], [3]) })).toBe(
      'The cluster has split into three: member 1, member 2 and member 3. All sides keep running, so alerts may arrive twice.',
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
      `CRITICAL cpu_high:web-03 is on its way. ${two} has been dead for 1 s. The other two carry on.`,
    );
  });

  test('ignores the normal wait of a few milliseconds', () => {
    const fresh = anAlert({ at: now - 30, steps: [aStep('waiting', three, now - 10, { rank: 1 })] });
    expect(told({ alerts: [fresh] })).toBe('CRITICAL cpu_high:web-03 is on its way. All three members agree.');
  });
});

describe('rule 4: suspect and dead', () => {
  test('says who suspects whom, and how much time is left', () => {
    expect(told({ members: believing('suspect', crashed) })).toBe(
      `${one} and ${three} suspect ${two}. It will be declared dead in 2.2 s unless it answers.`,
    );
  });

  test('says how long a member has been dead, and who carries on', () => {
    expect(told({ members: believing('dead', crashed, now - 68_000) })).toBe(
      `${two} has been dead for 1 min 8 s. The other two carry on.`,
    );
  });

  test('left cleanly', () => {
    expect(told({ members: believing('left', { process: 'stopped', byFault: true }, now - 12_000) })).toBe(
      `${two} left 12 s ago. The other two carry on.`,
    );
  });

  test('a process is gone but the others have not noticed', () => {
    expect(told({ members: believing('alive', { process: 'frozen', byFault: true }) })).toBe(
      `${two} is frozen. No other member has noticed yet.`,
    );
  });

  test('names all members that are gone, whatever status the others give them', () => {
    const both = agreeingMembers(3).map((member) => (member.name === three ? member : { ...member, ...crashed }));
    expect(told({ members: both })).toBe(`${one} and ${two} have crashed. No other member has noticed yet.`);
    const oneMissed = believing('dead', crashed, now - 68_000).map((member) =>
      member.name === one ? { ...member, ...crashed } : member,
    );
    expect(told({ members: oneMissed })).toBe(
      `${one} has crashed. No other member has noticed yet. ${two} has crashed.`,
    );
  });

  test('reports that a dead member is starting, instead of its death', () => {
    expect(told({ members: believing('dead', { process: 'starting' }) })).toBe(
      `Starting ${two}. 2 of 3 members are running.`,
    );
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
    expect(told({ links: [cut(one, three), cut(three, one)] })).toBe(
      `The link between 1 and 3 is cut. ${two} relays the probes, so no member is suspected.`,
    );
    expect(told({ links: [cut(one, three)] })).toBe(
      `The link from 1 to 3 is cut. ${two} relays the probes, so no member is suspected.`,
    );
  });

  test('slow and lossy', () => {
    expect(told({ links: [{ from: one, to: three, ...healthyLink, delayMs: 200 }] })).toBe(
      'The link between 1 and 3 is delayed by 200 ms. No member is suspected.',
    );
    expect(told({ links: [{ from: one, to: three, ...healthyLink, loss: 0.2 }] })).toBe(
      'The link between 1 and 3 drops 20 % of packets. No member is suspected.',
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
      `Alerts are getting through: ${three} took over and delivered CRITICAL cpu_high:web-03 once, 2.03 s after the event. All three members agree.`,
    );
  });

  test('says who joined, and when all lists matched', () => {
    const members = agreeingMembers(3, now - 11_800).map((member) =>
      member.name === three ? { ...member, processSince: now - 12_000 } : { ...member, processSince: now - 60_000 },
    );
    expect(told({ members })).toBe(
      `All three members agree. ${three} joined 12 s ago; all member lists matched after 200 ms.`,
    );
  });

  test('does not say that a member joined after a freeze that nobody noticed', () => {
    const members = agreeingMembers(3, now - 600_000).map((member) =>
      member.name === three ? { ...member, processSince: now - 1_000, seenAt: now } : member,
    );
    expect(told({ members })).toMatch(/^All three members agree\.(?!.*joined)/);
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

  test('both owners have crashed', () => {
    const dead = [aView(two, 'dead'), aView(three, 'dead')];
    const members = [aMember(1, { views: dead }), aMember(2, crashed), aMember(3, crashed)];
    expect(headline({ members, alerts: [raised] })).toBe(
      'Alerts are not getting through: no owner of cpu-alerts is running. CRITICAL cpu_high:web-03 is waiting. ' +
        `${two} and ${three} are dead.`,
    );
  });

  test('the inbox is down, and an owner has taken over', () => {
    const faults = [{ id: 'i', kind: 'inbox-down' as const, members: [], since: 0 }];
    expect(headline({ faults, alerts: [taken] })).toMatch(/^Alerts are not getting through: the inbox is down\./);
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
      'CRITICAL cpu_high:web-03 was held back by a silence (disk swap). All three members agree.',
    );
  });

  test('a delivery from before a crash is no evidence', () => {
    const members = believing('dead', { ...crashed, processSince: now - 5_000 });
    expect(headline({ members, alerts: [aHandledAlert(now - 9_000)] })).toMatch(/^No alert is waiting\./);
  });
});

describe('rule 8: all is well', () => {
  test('describes the last alert: how often, by whom and how fast it was delivered', () => {
    const last = aHandledAlert(now - 60_000, { level: 'OK' });
    expect(told({ alerts: [last] })).toBe(
      `Alerts are getting through: OK cpu_high:web-03 was delivered once, by ${two}, in 38 ms. All three members agree.`,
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
    expect(told({ members })).toBe(`Waiting for ${two} to respond.`);
  });

  test('with one or two members', () => {
    expect(headline({ members: [aMember(1)], topics: [], lab: aLab({ plan: aPlan(1) }) })).toBe(
      'No alerts yet. Only one member is running.',
    );
    expect(headline({ members: agreeingMembers(2) })).toBe('No alerts yet. Both members agree.');
  });
});

describe('the way from the data to the task', () => {
  const paused = { ...aHost().data, writing: [{ from: 0, until: 900 }] };
  const task = (id: string, part = {}) => ({ id, isRunning: true, disabledOn: [], error: '', ...part });
  const disabled = { isRunning: false, disabledOn: [one] };
  const alerts = [aHandledAlert(now - 30_000)];
  const agree = 'All three members agree.';

  test('paused data takes the place of "Alerts are getting through"', () => {
    expect(headline({ alerts })).toMatch(/^Alerts are getting through/);
    expect(headline({ alerts, data: paused })).toBe(
      `The sample data is paused, so the tasks get no new points from it. ${agree}`,
    );
  });

  test('an alert that arrives all the same, or that is overdue, is still told', () => {
    expect(headline({ alerts: [aHandledAlert(now - 1_000)], data: paused })).toMatch(
      /from it\. CRITICAL \S+ was delivered once/,
    );
    const overdue = anAlert({ at: now - 9_000, steps: [aStep('published', one, now - 9_000)] });
    expect(headline({ alerts: [overdue], data: paused })).toMatch(/has not got through: .* The sample data is paused/);
  });

  test('a stopped task is named only if its alerts are awaited', () => {
    expect(headline({ alerts, tasks: [task('cpu_high', disabled), task('other')] })).toBe(
      `The task cpu_high is disabled, so it raises no alerts. ${agree}`,
    );
    expect(headline({ tasks: [task('cpu_high', { isRunning: false, error: 'boom' })] })).toMatch(
      /^The task cpu_high has stopped with an error/,
    );
    expect(headline({ alerts, tasks: [task('cpu_high'), task('other', disabled)] })).toMatch(
      /^Alerts are getting through/,
    );
    expect(headline({ alerts, tasks: [task('other', disabled)] })).toMatch(/^No task is running/);
  });

  test('the sample task is awaited while a host is busy, whichever task has alerted last', () => {
    const part = {
      alerts: [aHandledAlert(now - 30_000, { task: 'other' })],
      tasks: [task('cpu_high', disabled), task('other')],
    };
    expect(headline(part)).toMatch(/^Alerts are getting through/);
    const data = { ...aHost().data, hosts: [{ host: 'web-03', incident: 'hot', spans: [] }] };
    expect(headline({ ...part, data })).toMatch(/^The task cpu_high is disabled/);
  });

  test('a member without data is named, and stops the alerts only if all are', () => {
    const starved = (...names: string[]) =>
      names.map((name) => ({ id: name, kind: 'no-data', members: [name], since: 0 }));
    expect(told({ faults: starved(two) })).toBe(`${agree} kapacitor-2 gets no data.`);
    expect(headline({ faults: starved(one, two, three) })).toMatch(/^No running member gets data/);
  });
});
