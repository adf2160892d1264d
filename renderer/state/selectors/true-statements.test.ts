/** Situations in which a combination of faults, or a long pause, must not make the window say something false. */
import { describe, expect, test } from 'vitest';
import { eventAccounts } from '../../../electron/contract/alert-account.ts';
import type { AlertRecord, HostState } from '../../../electron/contract/state.ts';
import {
  aHandledAlert,
  aHost as aPlainHost,
  aLab,
  aMember,
  anAlert,
  aStep,
  aView,
  memberName,
} from '../../../electron/contract/testing/states.ts';
import { emptyStatusLog, recordState } from '../status-log.ts';
import { timelineScene } from '../layout/timeline.ts';
import { emptyWorld, takeStateNotice } from '../world.ts';
import { alertAsText } from './alerts.ts';
import { stepsInText, topicScene } from './deliveries.ts';
import { eventCounts } from './event-counts.ts';
import { arrivedText, inboxLines, lastArrivals, latestArrivals } from './inbox.ts';
import { beliefAcross, sideCaption } from './member-words.ts';
import { beliefMatrix } from './members.ts';
import { storyLine, storyText } from './story.ts';
import { doubledSteps } from './takeover-steps.ts';

const now = 1_000_000;
const [one, two, three] = [memberName(1), memberName(2), memberName(3)];

const aHost = (part: Partial<HostState> = {}): HostState => aPlainHost({ lab: aLab({ deliveries: 9 }), ...part });
const story = (host: HostState) =>
  storyLine(takeStateNotice(emptyWorld, { kind: 'snapshot', seq: 1, state: host }, now).world, now);
const sent = (member: string, at: number) => ({ member, at, path: '/t/cpu-alerts' });

/** `dead` says since when each observer lists whom as dead, as in `{ 1: { 2: 500 } }`. `crashed` says since when. */
function cluster(dead: Record<number, Record<number, number>>, crashed: Record<number, number> = {}): HostState {
  const members = [1, 2, 3].map((number) =>
    aMember(number, {
      process: number in crashed ? 'crashed' : 'running',
      processSince: crashed[number] ?? 0,
      views: [1, 2, 3].map((other) => {
        const since = dead[number]?.[other];
        return aView(memberName(other), since === undefined ? 'alive' : 'dead', { since: since ?? 0 });
      }),
    }),
  );
  return aHost({ members });
}

describe('2 is isolated, later 3 crashes, later 1', () => {
  const split = now - 66_000;
  const isolated = { 1: { 2: split }, 2: { 1: split, 3: split }, 3: { 2: split } };
  const withoutThree = cluster({ ...isolated, 1: { 2: split, 3: now - 30_000 } }, { 3: now - 35_000 });
  const withoutOne = cluster(isolated, { 3: now - 35_000, 1: now - 6_000 });

  test('each side says whom it lists as dead, and the sentence names the side that can deliver', () => {
    expect([one, two].map((name) => beliefAcross(cluster(isolated), name))).toEqual([
      'thinks 2 is dead',
      'thinks 1 and 3 are dead',
    ]);
    expect(sideCaption(withoutThree, [one], 30)).toEqual(['1 carries on alone', 'and thinks 2 and 3 are dead']);
    expect(storyText(story(withoutThree))).toMatch('Network partition: two sides. Only member 2 can deliver');
  });

  test('a side that has not noticed the split is not said to have', () => {
    const early = cluster({ 1: { 2: split }, 3: { 2: split } });
    expect([beliefAcross(early, two), sideCaption(early, [two], 30)[1]]).toEqual([null, 'without the rest']);
  });

  test('a member has been dead only since it crashed', () => {
    expect(storyText(story(cluster({ ...isolated, 3: { 1: split }, 2: { 1: split } }, { 1: now - 6_000 })))).toMatch(
      /^Alerts can still get through\. kapacitor-1 has been dead for 6 s\./,
    );
  });

  test('the timeline keeps the living minute, and the time of the split', () => {
    const states = [
      [0, cluster({})],
      [split, cluster(isolated)],
      [now - 35_000, withoutThree],
      [now - 6_000, withoutOne],
    ] as const;
    const statusLog = states.reduce(
      (known, [at, host], index) => recordState(known, states[index - 1]?.[1] ?? null, host, at),
      emptyStatusLog,
    );
    expect(statusLog.statuses[one]).toEqual([
      { status: 'alive', from: 0, to: now - 6_000 },
      { status: 'dead', from: now - 6_000, to: null },
    ]);
    const { past } = timelineScene(
      withoutOne,
      statusLog,
      null,
      { anchor: now, pxPerMs: 1, fromMs: -70_000, toMs: 0 },
      now,
    );
    expect(past.filter(({ look }) => look === 'apart')).toMatchObject([
      { x1: -66_000, x2: -6_000 },
      { x1: -35_000, x2: -6_000 },
    ]);
  });
});

test('if the second owner delivers first during a split, it is the one that took over', () => {
  const alert = anAlert({ owners: [two, three], deliveries: [sent(three, 10), sent(two, 20)] });
  expect(doubledSteps(aHost(), alert).map(({ member, text }) => `${member} ${text}`)).toEqual([
    `${three} does not hear that 2 sent it, so it takes over and delivers the alert.`,
    `${two} is the first owner, so it delivers the alert as well.`,
  ]);
});

test('the second owner waits for a crashed first owner only until it lists it as dead', () => {
  const duty = (host: HostState): string => stepsInText(topicScene(host, 'cpu-alerts', now).owners[1]);
  const crashed = { 2: now - 9_000 };
  expect([duty(cluster({}, crashed)), duty(cluster({ 3: { 2: now - 3_000 } }, crashed))]).toEqual([
    'steps in after 2 s',
    'steps in at once',
  ]);
});

test('an owner that has crashed while it waited is not said to take over', () => {
  const alerts = [anAlert({ at: now - 1_000, steps: [aStep('waiting', three, now - 1_000, { rank: 1 })] })];
  expect(storyText(story({ ...cluster({}, { 3: now - 500 }), alerts }))).toBe(
    `Alerts can still get through. ${three} is not responding. No other member has noticed yet. CRITICAL cpu_high:web-03 is on its way.`,
  );
});

describe('the counts of an event with a correction', () => {
  const at = now - 5_000;
  const countsWith = (outcome: AlertRecord['outcome']) => {
    const correction = anAlert({ key: 'k|after OK from m at 1.1', at, outcome: 'once', deliveries: [sent(two, now)] });
    const event = anAlert({ key: 'k|0', at, outcome, deliveries: outcome === 'once' ? [sent(one, at)] : [] });
    return eventCounts(eventAccounts(aHost({ alerts: [correction, event] })));
  };

  test('have a duplicate if both have arrived', () => {
    expect(countsWith('once')).toEqual({ events: 1, deliveries: 2, duplicates: 1, lost: 0 });
  });

  test.each(['pending', 'unchanged'] as const)('have none if the event itself is %s', (outcome) => {
    expect(countsWith(outcome)).toEqual({ events: 1, deliveries: 1, duplicates: 0, lost: 0 });
  });
});

describe('three members raise one alert with different times', () => {
  /** Newest first. */
  const raised = (outcomes: readonly AlertRecord['outcome'][], from = now - 30_000): AlertRecord[] =>
    outcomes
      .map((outcome, index) => {
        const at = from + 100 * index;
        const deliveries = outcome === 'once' ? [sent(two, at)] : [];
        return anAlert({
          key: String(at),
          at,
          outcome,
          deliveries,
          steps: [aStep('published', memberName(index + 1), at)],
        });
      })
      .toReversed();

  test('that is one event, and the inbox shows its delivery', () => {
    const host = aHost({ alerts: raised(['once', 'unchanged', 'unchanged']) });
    expect(eventCounts(eventAccounts(host))).toEqual({ events: 1, deliveries: 1, duplicates: 0, lost: 0 });
    expect(latestArrivals(host).map(arrivedText)).toEqual(['once, from 2']);
    expect(storyText(story(host))).toMatch(/was delivered once, by kapacitor-2/);
  });

  test('one that is retried is not waiting, if the same handler has sent another', () => {
    const [retried, delivered] = raised(['once', 'pending']);
    const failures = { count: 1, times: [now], retryAt: now + 500 };
    const fateWith = (handler: string) => {
      const alerts = [
        {
          ...retried,
          steps: [...retried.steps, aStep('failed', three, now, { note: `${handler}: post, 503`, failures })],
        },
        { ...delivered, steps: [...delivered.steps, aStep('attempted', two, now, { note: 'pager: post, 4 ms' })] },
      ];
      return eventAccounts(aHost({ alerts })).map(({ fate }) => fate);
    };
    expect([fateWith('pager'), fateWith('mail')]).toEqual([['delivered'], ['waiting']]);
  });

  test('if each is sent, that is a duplicate, and the next round is another event', () => {
    const host = aHost({ alerts: raised(['once', 'once', 'once']) });
    expect(eventCounts(eventAccounts(host))).toEqual({ events: 1, deliveries: 3, duplicates: 1, lost: 0 });
    expect(storyText(story(host))).toMatch(/was delivered three times, by kapacitor-2\./);
    expect(
      eventCounts(eventAccounts(aHost({ alerts: [...raised(['once', 'once', 'once'], now - 20_000), ...host.alerts] })))
        .events,
    ).toBe(2);
  });

  test('a takeover of one of them does not say that the event was delivered once', () => {
    const [taken, other] = raised(['once', 'once'], now - 3_000);
    const alerts = [{ ...taken, steps: [...taken.steps, aStep('took-over', two, now - 1_000, { rank: 1 })] }, other];
    expect(storyText(story(aHost({ alerts })))).toMatch(
      /^Alerts are getting through, but CRITICAL \S+ was delivered twice/,
    );
  });
});

test('members disagree with a restarted member only since it is back', () => {
  const { members } = cluster({ 3: { 1: now - 60_000 } });
  const restarted = members.with(2, { ...members[2], processSince: now - 2_000, seenAt: now });
  expect(beliefMatrix(aHost({ members: restarted }))).toMatchObject({ disputed: [one], since: now - 2_000 });
});

describe('an alert is not delivered', () => {
  const failed = (count: number) =>
    aStep('failed', two, now - 5_000, {
      note: 'pager: post, status 503',
      failures: { count, times: [now - 500], retryAt: now + 500 },
    });
  const retried = anAlert({ at: now - 5_000, steps: [failed(3)] });

  test.each([
    [anAlert({ outcome: 'unsent', topic: 'other' }), 'was not delivered: other has no handlers.'],
    [anAlert({ outcome: 'lost' }), 'was not delivered: no owner handled it.'],
    [
      anAlert({ outcome: 'failed', steps: [failed(1), aStep('gave-up', two, now, { note: 'pager: post, ' })] }),
      'was not delivered: a handler gave up (status 503).',
    ],
    [retried, 'has not got through: a handler is retrying (status 503).'],
  ])('the sentence warns and gives the reason (%#)', (alert, ending) => {
    const told = story(aHost({ alerts: [alert] }));
    expect([told.tone, told.glyph, storyText(told)]).toEqual([
      'wrong',
      'undelivered',
      `CRITICAL cpu_high:web-03 ${ending} All three members agree on membership.`,
    ]);
  });

  test("a remote cluster's waiting events and deliveries are not given as exact numbers", () => {
    const alerts = ['a', 'b'].map((key) => ({ ...retried, key, event: key, isRemote: true }));
    expect(storyText(story(aHost({ alerts })))).toMatch(/^At least 2 events have not got through/);
    expect(alertAsText(aHost({ alerts }), emptyStatusLog, alerts[0])).toContain('deliveries unknown');
  });

  test('the map shows the fault of the inbox, the backlog and the retries', () => {
    const faults = [{ id: 'i', kind: 'inbox-503' as const, members: [two], since: 0 }];
    const host = aHost({ faults, alerts: [anAlert({ key: 'next', at: now - 2_000, level: 'OK' }), retried] });
    expect(inboxLines(host, now)).toMatchObject({ state: '503 for 2', lines: ['2 waiting', '3 failed attempts'] });
    expect(storyText(story(host))).toBe(
      `2 alerts have not got through. For CRITICAL cpu_high:web-03, a handler is retrying (status 503). All three members agree on membership.`,
    );
  });
});

test('inline deliveries are counted and drawn beside that of the topic', () => {
  const deliveries = [one, two, three].map((member) => sent(member, now));
  const inline = anAlert({ key: 'inline', event: 'cpu_inline:web-03', inline: true, outcome: 'inline', deliveries });
  const host = aHost({ alerts: [inline, aHandledAlert(now - 100)] });
  expect(latestArrivals(host).map(arrivedText)).toEqual(['once, from 2', '3× by script']);
  expect(topicScene(host, 'cpu-alerts', now + 60_000).inlineSenders).toEqual([one, two, three]);
});

test('the last three arrivals are listed in the order in which they came', () => {
  const alerts = (['OK', 'CRITICAL', 'OK', 'WARNING'] as const).map((level, age) =>
    anAlert({ key: `${age}`, level, deliveries: [sent(age === 0 ? three : two, now - age * 1_000)] }),
  );
  expect(lastArrivals(aHost({ alerts }), 3).map((each) => `${each.level} ${arrivedText(each)}`)).toEqual([
    'OK once, from 2',
    'CRITICAL once, from 2',
    'OK once, from 3',
  ]);
});

test('an inbox that was emptied shows only what has arrived since', () => {
  const alerts = [aHandledAlert(now, { level: 'OK' }), aHandledAlert(now - 5_000)];
  const levels = (deliveries: number) =>
    lastArrivals(aHost({ alerts, lab: aLab({ deliveries }) }), 3).map(({ level }) => level);
  expect([levels(0), levels(1)]).toEqual([[], ['OK']]);
});

test.for([
  ['pager', 'delivered', 1],
  ['chat', 'partial', 2],
])('an event that the pager has refused, and that %s has got again, is %s %i times', ([handler, fate, times]) => {
  const accepted = (name, at) => aStep('attempted', two, at, { note: `${name}: POST /t/cpu-alerts, 200 in 21 ms` });
  const refusal = aStep('gave-up', two, 20, { note: 'pager: post, 400', reason: 'refused' });
  const first = anAlert({ outcome: 'partial', steps: [accepted('chat', 10), refusal, aStep('handled', two, 20)] });
  const again = anAlert({ key: 'key-2', outcome: 'once', steps: [accepted(handler, 90), aStep('handled', two, 90)] });

  expect(eventAccounts(aHost({ alerts: [again, first] }))).toMatchObject([{ fate, times }]);
});
