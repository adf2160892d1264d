import { describe, expect, test } from 'vitest';
import type { AlertRecord, HostState } from '../../contract/state.ts';
import { healthyLink } from '../../../member/api/link-settings.ts';
import { aStep, anAlert } from '../../contract/testing/states.ts';
import { hostState, labMemberState } from '../../testing/states.ts';
import { readScenario, type Scenario } from './scenario-file.ts';
import { unmet } from './scenario-condition.ts';
import { undoChanges, rebuildScene } from './scenario-restore.ts';
import { scenarioRun } from './scenario-run.ts';
import { isTouched, sceneOf } from './scenario-scene.ts';
import { namesOf, takeoverText } from './scenario-names.ts';
import {
  beginScenario,
  isFinished,
  playScenario,
  refusal,
  scenarioEnd,
  type Played,
  type ScenarioInput,
} from './scenario-machine.ts';

const source = (steps: string): string => `title: T
description: D
about: 10s
topic: cpu-alerts
needs: { members: 3, redundancy: 2 }
steps:
${steps}`;
const scenarioOf = (steps: string): Scenario => {
  const read = readScenario('t', source(steps));
  if (!read.ok) throw new Error(read.error);
  return read.value;
};
const twoSteps = scenarioOf(`
  - title: Crash {first}
    text: '{first} owns it, {second} is next, {third} publishes.'
    do:
      - crash: '{first}'
      - wait: { is: process, member: '{first}', state: crashed }
        limit: 4s
        says: '{first} to be gone'
  - title: Once
    text: x
    do:
      - incident: { host: web-03, kind: hot }
      - expect: { is: delivered, event: e, level: CRITICAL, by: ['{second}'] }
        says: one delivery by {second}
`);
const alert = (extra: Partial<AlertRecord>): AlertRecord => anAlert({ event: 'e', ...extra });

/** Plays inputs at given times. Returns the requested actions. */
function play(start: Played, ...inputs: [ScenarioInput, number, HostState][]): { actions: unknown[]; played: Played } {
  const actions: unknown[] = [start.action];
  let played = start;
  for (const [input, now, state] of inputs) {
    played = playScenario(played.machine, input, { now, state });
    actions.push(played.action);
  }
  return { actions, played };
}

describe('scenario machine', () => {
  const calm = hostState();
  const crashed = hostState({ members: calm.members.with(1, labMemberState(2, { process: 'crashed' })) });

  test('acts, waits, and stays on a completed step until the trainer continues', () => {
    const { actions, played } = play(
      beginScenario(twoSteps, { now: 0, state: calm }),
      [{ kind: 'acted', error: null }, 10, calm],
      [{ kind: 'look' }, 100, calm],
      [{ kind: 'next' }, 150, calm],
      [{ kind: 'look' }, 200, crashed],
      [{ kind: 'look' }, 9_999, calm],
    );
    expect(actions).toEqual([{ crash: 'kapacitor-2' }, null, null, null, null, null]);
    expect(scenarioRun(played.machine, hostState())).toMatchObject({
      steps: [
        {
          title: 'Crash kapacitor-2',
          text: 'kapacitor-2 owns it, kapacitor-3 is next, kapacitor-1 publishes.',
          state: 'fulfilled',
        },
        { state: 'ahead' },
      ],
      current: 0,
      waitingFor: null,
      error: null,
      finished: false,
    });
    expect(playScenario(played.machine, { kind: 'next' }, { now: 10_000, state: crashed }).action).toEqual({
      incident: { host: 'web-03', kind: 'hot' },
    });
  });

  test.each([
    ['at once', ''],
    ['after members-agree', '{ wait: { is: members-agree }, limit: 60s, says: agreement }, '],
  ])('names no owner %s while a newcomer is alive, but has not caught up', (_when, wait) => {
    const [one, two, three] = calm.members.map(({ id }) => id);
    const stateWith = (owners, candidatesOfSecond) =>
      hostState({
        topics: [{ ...calm.topics[0], owners }],
        members: calm.members.with(1, labMemberState(2, { candidates: candidatesOfSecond })),
      });
    const [joining, joined] = [stateWith([two, one], [one, two]), stateWith([three, two], [one, two, three])];
    const scenario = scenarioOf(`  - { title: T, text: x, do: [${wait}{ crash: '{first}' }] }`);
    const start = beginScenario(scenario, { now: 0, state: joining });
    expect(play(start, [{ kind: 'look' }, 100, joined]).actions).toEqual([null, { crash: 'kapacitor-3' }]);
    expect(play(start, [{ kind: 'look' }, 60_000, joining]).played.machine.error).toContain(
      "but kapacitor-2 says kapacitor-3 can't own topics yet",
    );
  });

  test('says when the lab has been changed by hand, until that is undone', () => {
    const { played } = play(beginScenario(twoSteps, { now: 0, state: calm }), [
      { kind: 'acted', error: null },
      10,
      crashed,
    ]);
    const inboxDown = { ...crashed, faults: [{ id: 'i', kind: 'inbox-down' as const, members: [], since: 20 }] };
    const states = [crashed, calm, inboxDown];
    expect(states.map((state) => scenarioRun(played.machine, state).isDisturbed)).toEqual([false, true, true]);
  });

  test('does not scold a student for the crash that a step asks for, but for any other', () => {
    const asking = scenarioOf(`
  - title: Crash it yourself
    text: x
    do: [{ wait: { is: seen, member: '{first}', as: dead }, limit: 60s, says: its death }]
`);
    const other = hostState({ members: calm.members.with(0, labMemberState(1, { process: 'crashed' })) });
    const isDisturbed = (state: HostState) =>
      scenarioRun(
        play(beginScenario(asking, { now: 0, state: calm }), [{ kind: 'look' }, 100, state]).played.machine,
        state,
      ).isDisturbed;
    expect([isDisturbed(crashed), isDisturbed(other)]).toEqual([false, true]);
  });

  test('the time that the computer sleeps does not count, and a wait that has failed can still come true', () => {
    const waiting = play(beginScenario(twoSteps, { now: 0, state: calm }), [
      { kind: 'acted', error: null },
      10,
      calm,
    ]).played;
    const slept = play(waiting, [{ kind: 'slept', ms: 60_000 }, 60_100, calm], [{ kind: 'look' }, 60_200, calm]).played;
    const failed = play(slept, [{ kind: 'look' }, 64_100, calm]).played;
    const late = play(failed, [{ kind: 'look' }, 65_000, crashed]).played;
    expect([slept, failed, late].map(({ machine }) => [machine.phase, machine.error === null])).toEqual([
      ['waiting', true],
      ['failed', false],
      ['fulfilled', true],
    ]);
  });

  test('a step that waits for an alert names the silence that holds it', () => {
    const steps = [aStep('inhibited', 'kapacitor-1', 5, { hold: { by: 'silence', reason: 'disk swap' } })];
    const state = hostState({ alerts: [alert({ outcome: 'unsent', steps })] });
    const world = { state, now: 9, alertsSince: 0, topic: 'cpu-alerts', names: namesOf('cpu-alerts', state) };
    const about = { event: 'e', level: 'CRITICAL' } as const;
    expect([
      unmet({ is: 'delivered', by: ['{first}'], ...about }, world),
      unmet({ is: 'held', ...about }, world),
    ]).toEqual(['a silence (disk swap) held it back', null]);
  });

  test('going back restores the lab, then plays the previous step again', () => {
    const threeSteps = scenarioOf(`
  - { title: Begin, text: x, do: [{ expect: { is: owners }, says: owners }] }
  - { title: Crash, text: x, do: [crash: '{first}'] }
  - { title: Look, text: x, do: [{ expect: { is: owners }, says: owners }] }
`);
    const acted: ScenarioInput = { kind: 'acted', error: null };
    const { actions, played } = play(
      beginScenario(threeSteps, { now: 0, state: calm }),
      [{ kind: 'next' }, 1, calm],
      [acted, 2, crashed],
      [{ kind: 'next' }, 3, crashed],
      [{ kind: 'back' }, 4, crashed],
      [acted, 5, calm],
      [acted, 6, calm],
      [acted, 7, crashed],
    );
    const crash = { crash: 'kapacitor-2' };
    expect(actions.filter(Boolean)).toEqual([crash, { heal: 'all' }, { redundancy: 2 }, crash]);
    expect(scenarioRun(played.machine, crashed).steps.map(({ state }) => state)).toEqual([
      'past',
      'fulfilled',
      'ahead',
    ]);
  });

  test('a running action says what it waits for', () => {
    const { machine } = beginScenario(twoSteps, { now: 0, state: calm });
    expect(scenarioRun(machine, hostState())).toMatchObject({
      steps: [{ state: 'acting' }, {}],
      waitingFor: 'kapacitor-2 to crash',
      waitingSince: null,
    });
  });

  test('a wait shows its reason, start and limit, and fails with what was seen instead', () => {
    const { played } = play(beginScenario(twoSteps, { now: 0, state: calm }), [
      { kind: 'acted', error: null },
      10,
      calm,
    ]);
    expect(scenarioRun(played.machine, hostState())).toMatchObject({
      waitingFor: 'kapacitor-2 to be gone',
      waitingSince: 10,
      limitMs: 4_000,
    });
    const late = playScenario(played.machine, { kind: 'look' }, { now: 4_010, state: calm });
    expect(scenarioRun(late.machine, hostState())).toMatchObject({
      steps: [{ state: 'failed' }, {}],
      error: 'waited 4 s for kapacitor-2 to be gone, but kapacitor-2 is running',
      waitingFor: null,
    });
    expect(playScenario(late.machine, { kind: 'repeat' }, { now: 5_000, state: calm }).action).toEqual({
      crash: 'kapacitor-2',
    });
  });

  test('pausing stops the script and its clock', () => {
    const { played } = play(
      beginScenario(twoSteps, { now: 0, state: calm }),
      [{ kind: 'acted', error: null }, 0, calm],
      [{ kind: 'pause', paused: true }, 1_000, calm],
      [{ kind: 'look' }, 50_000, crashed],
      [{ kind: 'pause', paused: false }, 60_000, calm],
      [{ kind: 'look' }, 62_000, calm],
    );
    expect(scenarioRun(played.machine, hostState())).toMatchObject({
      waitingSince: 59_000,
      paused: false,
      error: null,
    });
    expect(playScenario(played.machine, { kind: 'look' }, { now: 63_001, state: calm }).machine.phase).toBe('failed');
  });

  test('an expectation is checked once, and only against what came after the incident', () => {
    const second = { member: 'kapacitor-3', at: 300, path: '' };
    const before = hostState({ alerts: [alert({ deliveries: [{ ...second, at: 100 }] })] });
    const once = hostState({ alerts: [alert({ deliveries: [second] })] });
    const twice = hostState({ alerts: [alert({ deliveries: [second, { ...second, member: 'kapacitor-2' }] })] });
    const outcome = (state: HostState) => {
      const inStep = beginScenario({ ...twoSteps, steps: twoSteps.steps.slice(1) }, { now: 200, state: calm });
      const { machine } = playScenario(inStep.machine, { kind: 'acted', error: null }, { now: 400, state });
      return [machine.error, isFinished(machine)];
    };
    expect([before, once, twice].map(outcome)).toEqual([
      ['expected one delivery by kapacitor-3, but no alert e CRITICAL so far', false],
      [null, true],
      ['expected one delivery by kapacitor-3, but it was delivered 2 times, by kapacitor-3 and kapacitor-2', false],
    ]);
  });

  test('an action on an owner waits until the owners are known', () => {
    const justStarted = hostState({ topics: [] });
    const start = beginScenario(twoSteps, { now: 0, state: justStarted });
    expect(scenarioRun(start.machine, hostState()).waitingFor).toBe('the owners of cpu-alerts to be known');
    const { actions } = play(start, [{ kind: 'look' }, 100, justStarted], [{ kind: 'look' }, 200, calm]);
    expect(actions).toEqual([null, null, { crash: 'kapacitor-2' }]);
    const { played } = play(start, [{ kind: 'look' }, 30_000, justStarted]);
    expect(played.machine.error).toBe(
      'waited 30 s for the owners of cpu-alerts to be known, but no member has listed this topic',
    );
  });

  test('a failed action fails the step', () => {
    const { played } = play(beginScenario(twoSteps, { now: 0, state: calm }), [
      { kind: 'acted', error: 'kapacitor-2 is stopped, not running' },
      10,
      calm,
    ]);
    expect(scenarioRun(played.machine, hostState())).toMatchObject({ error: 'kapacitor-2 is stopped, not running' });
  });

  test('a run in which a failed step was skipped has failed, even if the last step succeeds', () => {
    const delivered = hostState({ alerts: [alert({ deliveries: [{ member: 'kapacitor-3', at: 500, path: '' }] })] });
    const { played } = play(
      beginScenario(twoSteps, { now: 0, state: calm }),
      [{ kind: 'acted', error: 'it is stopped' }, 10, calm],
      [{ kind: 'next' }, 20, calm],
      [{ kind: 'acted', error: null }, 600, delivered],
    );
    expect(isFinished(played.machine)).toBe(true);
    expect(scenarioEnd(played.machine)).toEqual({ outcome: 'failed', step: 1, error: 'it is stopped' });
  });

  test('refuses a lab that cannot play the scenario', () => {
    expect(refusal(twoSteps, calm)).toBeNull();
    expect(refusal(twoSteps, hostState({ members: calm.members.slice(0, 2) }))).toBe(
      'this scenario needs 3 members, and the lab has 2; add some first',
    );
    expect(refusal(twoSteps, hostState({ lab: { ...calm.lab, status: 'stopped' } }))).toBe('the lab is not running');
    expect(refusal(twoSteps, hostState({ lab: { ...calm.lab, plan: { ...calm.lab.plan, redundancy: 1 } } }))).toBe(
      'this scenario needs redundancy 2, and the lab has 1',
    );
  });

  test('a lab is not calm while a member may still compute an OK that has just been sent', () => {
    const steps = [
      ...['kapacitor-1', 'kapacitor-2'].map((member) => aStep('published', member, 8_990)),
      aStep('handled', 'kapacitor-2', 9_000),
      aStep('told', 'kapacitor-3', 9_010),
    ];
    const deliveries = [{ member: 'kapacitor-2', at: 9_000, path: '' }];
    const state = hostState({ alerts: [alert({ level: 'OK', outcome: 'once', steps, deliveries })] });
    const at = (now) => unmet({ is: 'calm' }, { state, now, alertsSince: 0, topic: 'cpu-alerts', names: {} });
    expect([at(10_000), at(12_100)]).toEqual(['kapacitor-3 has not published e yet', null]);
  });

  test('an unmet condition describes the actual state', () => {
    const seen = (is: Parameters<typeof unmet>[0], state: HostState) =>
      unmet(is, { state, now: 10_000, alertsSince: 0, topic: 'cpu-alerts', names: namesOf('cpu-alerts', state) });
    expect(seen({ is: 'members-agree' }, calm)).toBeNull();
    expect(seen({ is: 'members-agree' }, crashed)).toBe('kapacitor-2 is crashed');
    expect(seen({ is: 'seen', member: '{first}', as: 'dead' }, calm)).toBe('kapacitor-1 says kapacitor-2 is alive');
    expect(seen({ is: 'level', event: 'e', level: 'OK' }, calm)).toBeNull();
    expect(seen({ is: 'level', event: 'e', level: 'OK' }, hostState({ alerts: [alert({})] }))).toBe('e is CRITICAL');
    const sent = (member: string, level: 'OK' | 'CRITICAL') =>
      alert({ key: `${member} ${level}`, level, outcome: 'inline', deliveries: [{ member, at: 9, path: '' }] });
    const mixed = hostState({ alerts: [sent('kapacitor-2', 'OK'), sent('kapacitor-1', 'CRITICAL')] });
    expect(seen({ is: 'level', event: 'e', level: 'OK' }, mixed)).toBeNull();
    expect(seen({ is: 'level', event: 'e', level: 'OK', by: 'everyone' }, mixed)).toBe('e is CRITICAL on kapacitor-1');
    const delivered = hostState({
      alerts: [alert({ latencyMs: 1_500, deliveries: [{ member: 'kapacitor-3', at: 9_000, path: '' }] })],
    });
    expect(seen({ is: 'quiet', for: 3_000 }, delivered)).toBe('the last delivery was 1 s ago');
    expect(
      seen({ is: 'delivered', event: 'e', level: 'CRITICAL', by: ['{second}'], notBefore: 1_900 }, delivered),
    ).toBe('it came after only 1.5 s');
    // A second handler on the topic sends the same alert somewhere else.
    const twoHandlers = hostState({
      alerts: [alert({ deliveries: ['/a', '/b'].map((path) => ({ member: 'kapacitor-3', at: 9_000, path })) })],
    });
    expect(seen({ is: 'delivered', event: 'e', level: 'CRITICAL', by: ['{second}'] }, twoHandlers)).toBeNull();
    // Each member raises its own alert. The timestamps differ because the points reached the members at different
    // times.
    const inline = ['kapacitor-1', 'kapacitor-2', 'kapacitor-3'].map((member, index) =>
      alert({ key: member, at: 8_000 + index, deliveries: [{ member, at: 9_000, path: '/inline' }] }),
    );
    const byEveryone = { is: 'delivered', event: 'e', level: 'CRITICAL', by: 'everyone' } as const;
    expect(seen(byEveryone, hostState({ alerts: inline }))).toBeNull();
    expect(seen(byEveryone, hostState({ alerts: inline.slice(1) }))).toContain('it was delivered 2 times');
  });
});

describe('restoring the state at the start of a step', () => {
  const calm = hostState();
  const steps = scenarioOf(`
  - title: Look
    text: x
    do: [{ heal: all }]
  - title: Break
    text: x
    do: [{ crash: '{first}' }]
  - title: Go on
    text: x
    do: [{ start: '{first}' }]
`);
  const crashed = hostState({ members: calm.members.with(1, labMemberState(2, { process: 'crashed' })) });
  const cut = { ...healthyLink, cut: true, from: 'kapacitor-1', to: 'kapacitor-3' };

  /**
   * Continues from `start` and returns the requested actions. Each action succeeds immediately. The `after` array holds
   * the lab's state following each action.
   */
  function actionsOf(start: Played, after: readonly HostState[]): unknown[] {
    const actions: unknown[] = [];
    let played = start;
    for (const state of after) {
      if (played.action !== null) actions.push(played.action);
      played = playScenario(
        played.machine,
        { kind: played.action === null ? 'look' : 'acted', error: null },
        {
          now: 1,
          state,
        },
      );
    }
    return actions;
  }

  /** Plays one step per state. Each state describes the lab after that step's action. */
  function afterSteps(...states: readonly HostState[]): Played['machine'] {
    let { machine } = beginScenario(steps, { now: 0, state: calm });
    for (const [index, state] of states.entries()) {
      if (index > 0)
        ({ machine } = playScenario(machine, { kind: 'next' }, { now: 0, state: states[index - 1] ?? calm }));
      ({ machine } = playScenario(machine, { kind: 'acted', error: null }, { now: 0, state }));
    }
    return machine;
  }

  test('a repeated step first heals what it had broken', () => {
    const repeated = playScenario(afterSteps(calm, crashed), { kind: 'repeat' }, { now: 1, state: crashed });
    expect(actionsOf(repeated, [calm, calm, calm])).toEqual([
      { heal: 'all' },
      { redundancy: 2 },
      { crash: 'kapacitor-2' },
    ]);
  });

  test('says that it is restoring the lab, until the step itself begins', () => {
    let played = playScenario(afterSteps(calm, crashed), { kind: 'repeat' }, { now: 1, state: crashed });
    const captions = [1, 2, 3].map(() => {
      const { isRestoring } = scenarioRun(played.machine, calm);
      played = playScenario(played.machine, { kind: 'acted', error: null }, { now: 1, state: calm });
      return isRestoring;
    });
    expect(captions).toEqual([true, true, false]);
  });

  test('an alert from before the step is not awaited, because it may never end', () => {
    const { alerts } = hostState({ alerts: [alert({ event: 'deleted_task:web-04', outcome: 'once' })] });
    const [before, after] = [calm, crashed].map((state) => ({ ...state, alerts }));
    if (before === undefined || after === undefined) throw new Error('two states');
    const repeated = playScenario(afterSteps(before, after), { kind: 'repeat' }, { now: 1, state: after });
    expect(actionsOf(repeated, [before, before, before])).toEqual([
      { heal: 'all' },
      { redundancy: 2 },
      { crash: 'kapacitor-2' },
    ]);
  });

  test('faults that the trainer adds between two steps are healed before the next step', () => {
    const meanwhile = { ...calm, links: [cut] };
    const machine = afterSteps(calm);
    expect(playScenario(machine, { kind: 'next' }, { now: 1, state: calm }).action).toEqual({ crash: 'kapacitor-2' });
    const next = playScenario(machine, { kind: 'next' }, { now: 1, state: meanwhile });
    expect(next.action).toEqual({ links: [] });
    expect(scenarioRun(next.machine, hostState())).toMatchObject({ current: 1, waitingFor: 'links to change' });
  });

  test("going on starts the member that the trainer has crashed, and leaves the lesson's own crash alone", () => {
    const both = { ...crashed, members: crashed.members.with(2, labMemberState(3, { process: 'crashed' })) };
    const next = playScenario(afterSteps(calm, crashed), { kind: 'next' }, { now: 1, state: both });
    expect(actionsOf(next, [crashed, calm, calm])).toEqual([{ start: 'kapacitor-3' }, { start: 'kapacitor-2' }]);
  });

  test("the lesson's own incident can't be restored without raising its alert again", () => {
    const scene = sceneOf(calm, { tasks: {}, silences: [], series: [] });
    expect(undoChanges({ ...scene, incidents: [{ host: 'web-03', kind: 'hot' }] }, scene)).toBeNull();
  });

  test('faults that the scenario needs are reapplied', () => {
    const machine = afterSteps(calm, crashed, calm);
    const repeated = playScenario(machine, { kind: 'repeat' }, { now: 1, state: calm });
    expect(actionsOf(repeated, [calm, calm, crashed, crashed])).toEqual([
      { heal: 'all' },
      { redundancy: 2 },
      { crash: 'kapacitor-2' },
      { start: 'kapacitor-2' },
    ]);
  });

  test('a task that has since been disabled is re-enabled before waiting for its alerts', () => {
    const tasks = scenarioOf(`
  - { title: On, text: x, do: [{ enable: t }] }
  - { title: Off, text: x, do: [{ disable: t }] }
`);
    const acted = (machine: Played['machine']) =>
      playScenario(machine, { kind: 'acted', error: null }, { now: 0, state: calm }).machine;
    const on = acted(beginScenario(tasks, { now: 0, state: calm }).machine);
    const off = acted(playScenario(on, { kind: 'next' }, { now: 0, state: calm }).machine);
    const repeated = playScenario(off, { kind: 'repeat' }, { now: 0, state: calm });
    expect(actionsOf(repeated, [calm, calm, calm, calm])).toEqual([
      { heal: 'all' },
      { redundancy: 2 },
      { enable: 't' },
      { disable: 't' },
    ]);
  });

  test('a failed step can be skipped', () => {
    const { machine } = beginScenario(steps, { now: 0, state: calm });
    const failed = playScenario(machine, { kind: 'acted', error: 'no' }, { now: 1, state: calm });
    expect(playScenario(failed.machine, { kind: 'next' }, { now: 2, state: calm }).action).toEqual({
      crash: 'kapacitor-2',
    });
  });
});

test('an alert is settled once every running owner has handled it or knows that it was handled', () => {
  const state = (...steps: AlertRecord['steps']) =>
    hostState({ alerts: [alert({ owners: ['kapacitor-2', 'kapacitor-3'], steps })] });
  const seen = (of: HostState) =>
    unmet(
      { is: 'settled', event: 'e', level: 'CRITICAL' },
      { state: of, now: 9, alertsSince: 0, topic: 'cpu-alerts', names: namesOf('cpu-alerts', of) },
    );
  const handled = aStep('handled', 'kapacitor-2', 5);
  expect(seen(state(handled))).toBe('kapacitor-3 has not heard that the alert was handled');
  expect(seen(state(handled, aStep('told', 'kapacitor-3', 6)))).toBeNull();
});

describe('an alert that members raised at different times', () => {
  const raised = (at: number, publishers: readonly string[], deliveredBy: string | null): AlertRecord =>
    alert({
      key: `key-${at}`,
      at,
      steps: publishers.map((member) => aStep('published', member, at)),
      deliveries: deliveredBy === null ? [] : [{ member: deliveredBy, at, path: '' }],
      outcome: deliveredBy === null ? 'unchanged' : 'once',
    });
  const deliveredBy = (by: string[], ...alerts: AlertRecord[]): string | null => {
    const state = hostState({ alerts });
    const world = { state, now: 10_000, alertsSince: 0, topic: 'cpu-alerts', names: namesOf('cpu-alerts', state) };
    return unmet({ is: 'delivered', event: 'e', level: 'CRITICAL', by }, world);
  };

  test('counts as delivered if the owner sent the earlier one and dropped the later one', () => {
    const alerts = [raised(9_000, ['kapacitor-1'], null), raised(8_000, ['kapacitor-3'], 'kapacitor-2')];
    expect(deliveredBy(['{first}'], ...alerts)).toBeNull();
  });

  test('counts as delivered twice if both were sent', () => {
    const alerts = [raised(9_000, ['kapacitor-3'], 'kapacitor-3'), raised(8_000, ['kapacitor-2'], 'kapacitor-2')];
    expect(deliveredBy(['{first}', '{second}'], ...alerts)).toBeNull();
    expect(deliveredBy(['{second}'], ...alerts)).toBe('it was delivered 2 times, by kapacitor-2 and kapacitor-3');
  });

  test('is not confused with an alert that a task repeats', () => {
    const alerts = [
      raised(9_000, ['kapacitor-1', 'kapacitor-3'], 'kapacitor-3'),
      raised(8_000, ['kapacitor-1', 'kapacitor-2', 'kapacitor-3'], 'kapacitor-2'),
    ];
    expect(deliveredBy(['{second}'], ...alerts)).toBeNull();
  });
});

test('a step that is repeated gives the members their wrong clock and missing data again', () => {
  const faults: HostState['faults'] = [
    { id: 'clock:a', kind: 'clock', members: ['a'], since: 1, aheadMs: -5_000 },
    { id: 'no-data:b', kind: 'no-data', members: ['b'], since: 2 },
  ];
  const changes = { tasks: {}, silences: [], series: [] };
  const [before, now] = [sceneOf(hostState({ faults }), changes), sceneOf(hostState(), changes)];
  expect(isTouched(before, now)).toBe(true);
  expect(rebuildScene(before, now).slice(-2)).toEqual([{ clock: { member: 'a', behind: 5_000 } }, { 'no-data': 'b' }]);
});

test('a step that waits for an alert names paused data or the disabled task as the cause', () => {
  const why = (extra: Partial<HostState>) =>
    unmet(
      { is: 'published', event: 'disk:db-1', level: 'CRITICAL' },
      {
        state: hostState(extra),
        now: 0,
        alertsSince: 0,
        topic: 'cpu-alerts',
        names: namesOf('cpu-alerts', hostState()),
      },
    );
  const data = { ...hostState().data, writing: [{ from: 0, until: 5 }] };
  const tasks = [{ id: 'disk', isRunning: false, disabledOn: ['kapacitor-1'], error: '' }];
  expect(why({ data })).toBe('no alert disk:db-1 CRITICAL so far, and the sample data is paused');
  expect(why({ tasks })).toBe('no alert disk:db-1 CRITICAL so far, and the task disk is disabled');
});

test.for([
  [2_000, 2_010, 'after 2.1 s, because it waits 2 s for the first owner'],
  [10_000, 4_210, 'after 4.3 s, because nobody waits 10 s for an owner that is declared dead'],
])('with a delay of %i ms, a caption gives the measured time and its reason', ([delayMs, at, text]) => {
  const steps = [
    { did: 'published', at: 0 },
    { did: 'took-over', member: 'b', rank: 1, at },
  ];
  expect(takeoverText([{ twins: [{ steps, deliveries: [{ member: 'b', at: at + 90 }] }] }], delayMs)).toBe(text);
});
