/**
 * Interesting moments in a lab, each set up as a fake host. They are used by screenshots and tests, and the demo opens
 * them by name.
 */
import type { AlertRecord, HostState } from '../../electron/contract/state.ts';
import type { RequestName } from '../../electron/contract/requests.ts';
import { wallNow } from '../ui/clock.ts';
import { FakeApiError, type FakeAnswers } from './fake-api.ts';
import { FakeHost, type FakeHostOptions } from './fake-host.ts';
import { fakeDeliveries } from './fake-inbox.ts';
import { fakeRecordings } from './fake-recordings.ts';
import { fakeTasks } from './fake-tasks.ts';
import { fakeTopicApi, fakeTopicState } from './fake-topics.ts';
import {
  aConnection,
  aHandledAlert,
  agreeingMembers,
  aHost,
  aLab,
  aMember,
  anAlert,
  aPlan,
  aPlannedHost,
  aProcess,
  aStep,
  aTopic,
  aView,
  idOf,
  memberName,
} from '../../electron/contract/testing/states.ts';

import { crashedAndIsolated, down, many, split, takeover, withDead, type Part } from './map-scenes.ts';
import { remote, remoteMany, rolledBack, rollingOut } from './remote-scenes.ts';
import { healthyLink } from '../../member/api/link-settings.ts';

interface Scene {
  readonly title: string;
  /** Builds the options for the fake host, whose clock starts at `now` and keeps running. */
  readonly make: (now: number) => FakeHostOptions;
}

const minute = 60_000;

/** Fourteen events from the last fifteen minutes, as if someone had been trying out the lab. */
function sampleAlerts(now: number): AlertRecord[] {
  const base = now - 2.3 * minute;
  const row = (ago: number, host: string, level: AlertRecord['level'], latency: number): AlertRecord =>
    aHandledAlert(base - ago * minute, { event: `cpu_high:${host}`, level, key: `${host}-${ago}` }, latency);
  const taken = takenOver(base - 1.6 * minute);
  const inlineAt = base - 7.5 * minute;
  const inline = anAlert({
    key: 'inline',
    topic: 'main:cpu_inline:alert2',
    event: 'cpu_inline:web-05',
    task: 'cpu_inline',
    at: inlineAt,
    inline: true,
    outcome: 'inline',
    deliveries: [1, 2, 3].map((number) => ({
      member: idOf(number),
      at: inlineAt + 28 + number * 3,
      path: '/t/inline',
    })),
    steps: [1, 2, 3].map((number) =>
      aStep('inline', memberName(number), inlineAt + 28 + number * 3, { note: 'POST /t/inline, 200' }),
    ),
  });
  return [
    row(0, 'web-03', 'OK', 38),
    taken,
    row(4.9, 'web-01', 'OK', 41),
    row(6.6, 'web-01', 'WARNING', 36),
    inline,
    row(8.8, 'web', 'INFO', 29),
    row(9.3, 'web-02', 'WARNING', 44),
    row(11.1, 'web-05', 'OK', 37),
    row(11.7, 'web-05', 'WARNING', 40),
    row(12, 'web-06', 'OK', 33),
  ].map((alert) => (alert.event === 'cpu_high:web' ? { ...alert, event: 'deploy:web' } : alert));
}

/** An alert whose first owner had crashed two seconds earlier. The second owner waited and then took over. */
export function takenOver(at: number): AlertRecord {
  return anAlert({
    key: 'taken',
    at,
    outcome: 'once',
    deliveries: [{ member: idOf(3), at: at + 2_034, path: '/t/cpu-alerts' }],
    steps: [
      aStep('published', memberName(3), at + 12, { rank: 1 }),
      aStep('waiting', memberName(3), at + 13, { rank: 1 }),
      aStep('published', memberName(1), at + 14),
      aStep('took-over', memberName(3), at + 2_013, { rank: 1, note: 'after 2 s, kapacitor-2 silent' }),
      aStep('attempted', memberName(3), at + 2_034, { rank: 1, note: 'pager: POST /t/cpu-alerts, 200 in 21 ms' }),
    ],
  });
}

function runningHost(now: number, part: Partial<HostState> = {}): HostState {
  const base = aHost();
  return aHost({
    members: agreeingMembers(3, now - 15 * minute),
    lab: aLab({ deliveries: 16 }),
    alerts: sampleAlerts(now),
    topics: [aTopic(), aTopic({ topic: 'deploys', level: 'INFO', owners: [idOf(1), idOf(2)] })],
    data: { ...base.data, lastPointAt: now },
    processes: [...base.processes, aProcess('host')].map((each) => ({ ...each, since: now - 15 * minute })),
    ...part,
  });
}

/** kapacitor-2 crashed 3.4 s ago. The other two members suspect it, and kapacitor-3 is holding an alert. */
function failoverHost(now: number): HostState {
  const suspectedAt = now - 1_800;
  const deadAt = now + 2_200;
  const others = agreeingMembers(3, now - 15 * minute);
  const eventAt = now - 1_420;
  const members = others.map((member) =>
    member.name === 'kapacitor-2'
      ? { ...member, process: 'crashed' as const, byFault: true, pid: null, processSince: now - 3_400 }
      : {
          ...member,
          views: member.views.map((view) =>
            view.member === 'kapacitor-2'
              ? aView('kapacitor-2', 'suspect', {
                  since: suspectedAt + (member.name === 'kapacitor-1' ? 180 : 0),
                  deadAt,
                })
              : view,
          ),
        },
  );
  const held = anAlert({
    key: 'held',
    at: eventAt,
    steps: [
      aStep('published', memberName(3), eventAt + 12, { rank: 1 }),
      aStep('waiting', memberName(3), eventAt + 20, { rank: 1 }),
      aStep('published', memberName(1), eventAt + 14),
    ],
  });
  return runningHost(now, {
    members,
    faults: [{ id: 'crash', kind: 'crash', members: ['kapacitor-2'], since: now - 3_400 }],
    alerts: [held, ...sampleAlerts(now - 60_000)],
    lab: aLab({ deliveries: 14 }),
  });
}

const slowLink: Part = (now) => ({
  links: [
    { from: memberName(4), to: memberName(6), ...healthyLink, delayMs: 200 },
    { from: memberName(6), to: memberName(4), ...healthyLink, delayMs: 200 },
  ],
  faults: [{ id: 'slow', kind: 'delay', members: [memberName(4), memberName(6)], since: now - 66_000 }],
});

/** A running lab in which one part of the state is replaced. */
const showing = (title: string, part: Part): Scene => ({
  title,
  make: (now) => ({ state: runningHost(now, part(now)) }),
});

/** The calls that screens make when they open. */
const reads: readonly RequestName[] = [
  'api.read',
  'config.read',
  'align.compare',
  'inbox.read',
  'data.subscriptions',
  'rollout.compare',
  'trouble.read',
];

/** Each member has received 30 points per second since `since`. */
const statistics = (since: number): FakeAnswers => ({
  'GET /debug/vars': () => {
    const values = { points_received: Math.round((wallNow() - since) * 0.03) };
    const tags = { task_master: 'main', database: 'telegraf', retention_policy: 'autogen', measurement: 'cpu' };
    return { kapacitor: { cpu: { name: 'ingress', tags, values } } };
  },
});

const refusingTasks: FakeAnswers = {
  'PATCH /tasks/*': ({ member, json }) => {
    if (member !== memberName(2)) return json;
    throw new FakeApiError(
      400,
      'invalid TICKscript: line 13 char 10: no method or property "every" on *pipeline.FromNode',
    );
  },
};

const scenes: Readonly<Record<string, Scene>> = {
  'first-start': {
    title: 'First start, a port is taken',
    make: () => ({
      state: aPlannedHost({
        lab: aLab({
          status: 'planned',
          inbox: null,
          plan: aPlan(3, {
            members: aPlan().members.map((member) => (member.rpc === 19_091 ? { ...member, rpc: 19_099 } : member)),
            portNotes: [{ port: 19_091, holder: 'kafka (pid 2114)', instead: 19_099 }],
          }),
        }),
      }),
    }),
  },
  plain: { title: 'First start', make: () => ({ state: aPlannedHost() }) },
  broken: {
    title: 'A member that does not start',
    make: () => ({ state: aPlannedHost(), brokenMember: 'kapacitor-3' }),
  },
  topology: { title: 'Three members agree', make: (now) => ({ state: runningHost(now) }) },
  failover: { title: 'The first owner crashed', make: (now) => ({ state: failoverHost(now) }) },
  empty: { title: 'No alert yet', make: (now) => ({ state: runningHost(now, { alerts: [], lab: aLab() }) }) },
  one: {
    title: 'One member',
    make: (now) => ({
      state: runningHost(now, {
        members: [aMember(1, { processSince: now - 20_000, seenAt: now })],
        alerts: [],
        topics: [aTopic({ owners: [idOf(1)] })],
        lab: aLab({ plan: aPlan(1) }),
      }),
    }),
  },
  links: {
    title: 'Links with faults',
    make: (now) => ({
      state: runningHost(now, {
        links: [
          { from: 'kapacitor-1', to: 'kapacitor-3', ...healthyLink, cut: true },
          { from: 'kapacitor-3', to: 'kapacitor-1', ...healthyLink, cut: true },
          { from: 'kapacitor-1', to: 'kapacitor-2', ...healthyLink, delayMs: 200 },
          { from: 'kapacitor-2', to: 'kapacitor-1', ...healthyLink, delayMs: 200 },
          { from: 'kapacitor-2', to: 'kapacitor-3', ...healthyLink, cut: true },
        ],
        faults: [
          { id: 'a', kind: 'cut', members: ['kapacitor-1', 'kapacitor-3'], since: now - 42_000 },
          { id: 'b', kind: 'delay', members: ['kapacitor-1', 'kapacitor-2'], since: now - 20_000 },
          { id: 'c', kind: 'cut', members: ['kapacitor-2', 'kapacitor-3'], since: now - 8_000 },
        ],
      }),
    }),
  },
  'split-3': showing('kapacitor-2 is cut off', split([[1, 3], [2]], [2, 3])),
  'split-5': showing(
    'Five members in two parts',
    split(
      [
        [1, 3, 5],
        [2, 4],
      ],
      [4, 1],
    ),
  ),
  'split-7': showing(
    'Seven members in two parts',
    split(
      [
        [1, 2, 5, 7],
        [3, 4, 6],
      ],
      [3, 5],
    ),
  ),
  'split-all': showing('Everybody is alone', split([[1], [2], [3]], [2, 3])),
  'crashed-and-isolated': showing('One member has crashed, another is isolated', crashedAndIsolated('dead')),
  'last-two-suspect': showing('The last two members suspect each other', crashedAndIsolated('suspect')),
  'takeover-waiting': showing('The second owner waits', takeover('waiting')),
  takeover: showing('The second owner has taken over', takeover('done')),
  'many-4': showing('Four members', many(4, [3, 1])),
  'many-5': showing('Five members', many(5, [4, 2])),
  'many-7': showing('Seven members, a slow link', many(7, [1, 5], slowLink)),
  'many-12': showing('Twelve members', many(12, [8, 3])),
  'many-20': showing('Twenty members, one dead', many(20, [17, 4], withDead(20, 11))),
  'no-data': showing('A lab without data', () => ({
    data: {
      ...aHost().data,
      kind: 'none',
      state: 'off',
      hosts: [],
      writing: [],
      pointsPerSecond: 0,
      lastPointAt: null,
    },
  })),
  down: showing('All members crashed', down),
  remote: showing('A read-only connection, one member away', remote()),
  'remote-down': showing('A connection where no member answers', remote({}, 'none answers')),
  'remote-open': showing('A connection that may be changed', remote({ isReadOnly: false })),
  'remote-well': showing(
    'A connection that may be changed, all members answer',
    remote({ isReadOnly: false }, 'all answer'),
  ),
  'rolling-out': showing('Changes are rolled out, one member after another', rollingOut),
  'rolled-back': showing('A rollout was taken back', rolledBack('rolled-back')),
  'rollout-stuck': showing('A rollout could not be taken back everywhere', rolledBack('stuck')),
  'remote-many': showing('A connection to thirty members, five of which do not answer', remoteMany),
  reading: {
    title: 'Nothing has been read yet',
    make: (now) => ({ state: runningHost(now), unanswered: reads }),
  },
  'recordings-full': {
    title: 'Recordings take more than a gigabyte',
    make: (now) => ({
      state: runningHost(now),
      api: { ...fakeTasks(), ...fakeRecordings({ size: 600_000_000, daysApart: 8 }) },
    }),
  },
  bare: {
    title: 'Neither tasks nor topics, recordings or deliveries',
    make: (now) => ({
      state: runningHost(now, { alerts: [], topics: [], lab: aLab({ deliveries: 0 }) }),
      api: {
        'GET /tasks': () => ({ tasks: [] }),
        'GET /templates': () => ({ templates: [] }),
        'GET /recordings': () => ({ recordings: [] }),
        'GET /alerts/topics': () => ({ topics: [] }),
      },
    }),
  },
  slow: {
    title: 'Everything is read slowly',
    make: (now) => ({
      state: runningHost(now, fakeTopicState(now)),
      api: { ...fakeTopicApi(), ...fakeTasks(), ...fakeRecordings(), ...statistics(now) },
      inbox: fakeDeliveries(now),
      answerAfterMs: 700,
    }),
  },
  'reading-remote': {
    title: 'Nothing has been read from a connection yet',
    make: (now) => ({ state: runningHost(now, remote({ isReadOnly: false }, 'all answer')(now)), unanswered: reads }),
  },
  unreadable: {
    title: 'Nothing can be read',
    make: (now) => ({
      state: runningHost(now),
      failing: Object.fromEntries(
        reads.map((name) => [
          name,
          { code: 'unreachable', message: 'connect ECONNREFUSED 127.0.0.1:19092', details: null },
        ]),
      ),
    }),
  },
  'define-refused': {
    title: 'One member does not accept a task',
    make: (now) => ({ state: runningHost(now), api: { ...fakeTasks(), ...refusingTasks } }),
  },
  topics: {
    title: 'Five topics with their handlers',
    make: (now) => ({ state: runningHost(now, fakeTopicState(now)), api: fakeTopicApi(), inbox: fakeDeliveries(now) }),
  },
  'topics-read-only': {
    title: 'Topics of a cluster that may not be changed',
    make: (now) => ({
      state: runningHost(now, {
        ...fakeTopicState(now),
        connection: { settings: aConnection(), reach: [], lacks: [], rollout: null, tunnel: null },
      }),
      api: fakeTopicApi(),
    }),
  },
  'topics-refused': {
    title: 'An owner is dead, so its handlers cannot be changed',
    make: (now) => ({
      state: { ...failoverHost(now), ...fakeTopicState(now) },
      api: fakeTopicApi(idOf(2)),
    }),
  },
  refused: {
    title: 'The host refuses',
    make: (now) => ({
      state: runningHost(now),
      failing: {
        'member.crash': { code: 'member-failed', message: 'kill ESRCH: no such process 49950', details: null },
        'terminal.open': { code: 'unknown', message: 'node-pty: forkpty(3) failed', details: null },
      },
    }),
  },
};

/**
 * Opens a scene. The fake cluster starts `leadMs` before `now`, which gives it time to gossip, so that round-trip times
 * and the reasons for suspicions are available.
 */
export function openScene(name: string, now: number, leadMs = 0): FakeHost {
  const api = { ...fakeTasks(), ...fakeRecordings(), ...statistics(now) };
  return new FakeHost({ now: now - leadMs, api, ...(scenes[name] ?? scenes['topology'])?.make(now) });
}
