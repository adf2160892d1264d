/**
 * Plays a scenario as a pure state machine. Each input includes the current time and the lab's state, and produces a
 * new machine state and at most one action to run. The outcome of that action is the next input. The presenter decides
 * when to move on from a completed step.
 *
 * Each step expects the lab to be as the previous step left it. If the lab has been changed in between, or if the step
 * is repeated, the machine first restores that state.
 */
import { preciseText } from '../../../member/base/duration.ts';
import { isSilent } from '../../contract/sample-data.ts';
import type { HostState, ScenarioResult, ScenarioRun } from '../../contract/state.ts';
import { newestAccount, unmet } from './scenario-condition.ts';
import type { Scenario, ScenarioAction, ScenarioItem } from './scenario-file.ts';
import { fillNames, namesOf, takeoverText, type Names } from './scenario-names.ts';
import { undoChanges, wayBack, type RestoringDeed } from './scenario-restore.ts';
import { differ, isTouched, sceneOf, withAsked, type Changes, type Scene } from './scenario-scene.ts';

export type Deed = ScenarioAction | RestoringDeed;
type Item = ScenarioItem | RestoringDeed;

export interface ScenarioMachine {
  readonly scenario: Scenario;
  readonly step: number;
  /**
   * The actions, waits and expectations to run for this step. If the lab's state has to be restored before the step,
   * the list begins with the items that restore it.
   */
  readonly items: readonly Item[];
  /** How many of the `items` restore the lab. */
  readonly restoring: number;
  readonly item: number;
  readonly phase: 'acting' | 'waiting' | 'fulfilled' | 'failed';
  /** When the current action, wait or expectation (`items[item]`) began. */
  readonly since: number;
  readonly mark: number;
  readonly pausedAt: number | null;
  /** How long the computer has slept since `mark`. */
  readonly sleptMs: number;
  readonly changes: Changes;
  /** What the step's `explain` has read from the history. */
  readonly explanation: string | null;
  readonly error: string | null;
  /** The first step that failed and was then skipped by the user. */
  readonly skipped: { readonly step: number; readonly error: string } | null;
  readonly names: Names;
  /**
   * Each step's title and text, with the members' names filled in. The text of past steps is never updated, because the
   * audience has already read it.
   */
  readonly words: readonly { readonly title: string; readonly text: string; readonly notes: string }[];
  /** The lab's state when the step began. Null for the first step, which does its own setup. */
  readonly scene: Scene | null;
  /** How each earlier step began, so that the presenter can go back to it. */
  readonly earlier: readonly { readonly scene: Scene; readonly names: Names }[];
  /** The lab's state after the scenario's last action. If it is different now, somebody else has changed it. */
  readonly expected: Scene | null;
  /** True if somebody has changed the lab since the step was completed, even if they have changed it back. */
  readonly wasTouched: boolean;
  /** The lab's state when the step was completed, and which members owned the scenario's topic at that time. */
  readonly end: { readonly scene: Scene; readonly names: Names } | null;
}

export type ScenarioInput =
  /** Time has passed, or the lab's state has changed. */
  | { readonly kind: 'look' }
  | { readonly kind: 'acted'; readonly error: string | null; readonly explanation?: string }
  /** The computer has slept, and the members with it. */
  | { readonly kind: 'slept'; readonly ms: number }
  | { readonly kind: 'next' }
  | { readonly kind: 'back' }
  | { readonly kind: 'repeat' }
  | { readonly kind: 'pause'; readonly paused: boolean };

export interface Moment {
  readonly now: number;
  readonly state: HostState;
}

export interface Played {
  readonly machine: ScenarioMachine;
  readonly action: Deed | null;
}

/** A topic's owners are unknown for the first few seconds after a lab starts. */
const ownersLimitMs = 30_000;

/** Why the scenario can't be played on this lab, or null. */
export function refusal(scenario: Scenario, state: HostState): string | null {
  const { members, redundancy } = scenario.needs;
  if (state.lab.status !== 'running') return 'the lab is not running';
  if ((state.stir?.phase ?? 'over') !== 'over') return 'a chaos test is running; stop that first';
  const count = state.members.length;
  if (count < members) return `this scenario needs ${members} members, and the lab has ${count}; add some first`;
  const owners = state.lab.plan.redundancy === 0 ? count : state.lab.plan.redundancy;
  if (owners < redundancy) return `this scenario needs redundancy ${redundancy}, and the lab has ${owners}`;
  if (state.data.hosts.length === 0) return 'this scenario needs the sample data of the generator';
  return null;
}

export function beginScenario(scenario: Scenario, moment: Moment): Played {
  const machine: ScenarioMachine = {
    scenario,
    step: 0,
    items: [],
    restoring: 0,
    item: 0,
    phase: 'acting',
    since: moment.now,
    mark: moment.now,
    pausedAt: null,
    sleptMs: 0,
    changes: { tasks: {}, silences: [], series: [] },
    explanation: null,
    error: null,
    skipped: null,
    names: namesOf(scenario.topic, moment.state),
    words: scenario.steps,
    scene: null,
    earlier: [],
    expected: null,
    wasTouched: false,
    end: null,
  };
  return begin(machine, [], moment);
}

export function playScenario(before: ScenarioMachine, input: ScenarioInput, moment: Moment): Played {
  // Right after the lab starts, the topic's owners are not known yet, so check again on each input.
  const names = before.names.first === undefined ? namesOf(before.scenario.topic, moment.state) : before.names;
  const machine = names === before.names ? before : withWords({ ...before, names }, moment);
  switch (input.kind) {
    case 'look': {
      const { end, wasTouched, changes } = machine;
      if (end !== null)
        return still({ ...machine, wasTouched: wasTouched || isTouched(end.scene, sceneOf(moment.state, changes)) });
      const seen = withStudent(machine, moment);
      // What a step has given up waiting for may still happen.
      const isOpen = seen.phase === 'waiting' || (seen.phase === 'failed' && 'wait' in (seen.items[seen.item] ?? {}));
      return isOpen && seen.pausedAt === null ? look(seen, moment) : still(seen);
    }
    case 'slept': {
      const since = machine.since + (machine.pausedAt === null ? input.ms : 0);
      return still({ ...machine, since, sleptMs: machine.sleptMs + input.ms });
    }
    case 'acted': {
      if (machine.phase !== 'acting') return still(machine);
      const explanation = input.explanation ?? machine.explanation;
      return acted({ ...machine, explanation, expected: sceneOf(moment.state, machine.changes) }, input.error, moment);
    }
    case 'next':
      return next(machine, moment);
    case 'back':
      return back(machine, moment);
    case 'repeat':
      return repeat(machine, moment);
    case 'pause':
      return pause(machine, input.paused, moment);
  }
}

/** What the step asks the student to do is no disturbance. */
function withStudent(machine: ScenarioMachine, { state }: Moment): ScenarioMachine {
  const { scenario, step, phase, expected, names } = machine;
  if (expected === null || phase === 'acting' || phase === 'fulfilled') return machine;
  const items = withNames(scenario.steps[step]?.do ?? [], names);
  return { ...machine, expected: withAsked(expected, sceneOf(state, machine.changes), items) };
}

function acted(machine: ScenarioMachine, error: string | null, moment: Moment): Played {
  return error === null ? enter(machine, machine.item + 1, moment) : fail(machine, error);
}

/** Advances to the next step. This is allowed even if the current step has failed. */
function next(machine: ScenarioMachine, moment: Moment): Played {
  const { phase, step, scenario, end } = machine;
  if ((phase !== 'fulfilled' && phase !== 'failed') || step + 1 >= scenario.steps.length) return still(machine);
  const now = { scene: sceneOf(moment.state, machine.changes), names: namesOf(scenario.topic, moment.state) };
  const skipped = machine.skipped ?? failureOf(machine);
  const isUsed = end !== null && (machine.wasTouched || isTouched(end.scene, now.scene));
  const { scene, names } = isUsed ? end : now;
  // The first step does its own setup, so going back to it restores the state that it led to.
  const earlier = [...machine.earlier, { scene: machine.scene ?? scene, names: machine.names }];
  const restoring = isUsed ? (undoChanges(scene, now.scene) ?? wayBack(scene, now.scene)) : [];
  return begin({ ...machine, step: step + 1, skipped, scene, names, earlier }, restoring, moment);
}

/** Plays the previous step again, from the state in which it began. In the first step, this repeats it. */
function back(machine: ScenarioMachine, moment: Moment): Played {
  const { phase, step, earlier, skipped } = machine;
  const previous = earlier.at(-1);
  if (previous === undefined || phase === 'acting') return repeat(machine, moment);
  const stillSkipped = skipped !== null && skipped.step < step - 1 ? skipped : null;
  return repeat(
    { ...machine, ...previous, step: step - 1, earlier: earlier.slice(0, -1), skipped: stillSkipped },
    moment,
  );
}

function repeat(machine: ScenarioMachine, moment: Moment): Played {
  const { phase, scene } = machine;
  // A step can't be repeated while an action is running. Otherwise that action's outcome would be attributed to the
  // repeated step.
  if (phase === 'acting') return still(machine);
  const now = sceneOf(moment.state, machine.changes);
  return begin(machine, scene !== null && differ(scene, now) ? wayBack(scene, now) : [], moment);
}

export function isFinished(machine: ScenarioMachine): boolean {
  return machine.phase === 'fulfilled' && machine.step === machine.scenario.steps.length - 1;
}

function failureOf({ phase, step, error }: ScenarioMachine): ScenarioMachine['skipped'] {
  return phase === 'failed' ? { step, error: error ?? '' } : null;
}

/** The result of the scenario if it ends now. */
export function scenarioEnd(machine: ScenarioMachine): Pick<ScenarioResult, 'outcome' | 'step' | 'error'> {
  const failure = machine.skipped ?? failureOf(machine);
  if (failure !== null) return { outcome: 'failed', step: failure.step + 1, error: failure.error };
  return { outcome: isFinished(machine) ? 'done' : 'left', step: machine.step + 1, error: null };
}

export function scenarioRun(machine: ScenarioMachine, state: HostState): ScenarioRun {
  const { scenario, step, phase, expected } = machine;
  const item = machine.items[machine.item];
  const waits = phase === 'waiting' && item !== undefined && 'wait' in item;
  return {
    name: scenario.name,
    title: scenario.title,
    steps: machine.words.map(({ title, text, notes }, index) => ({
      title,
      text,
      notes,
      state: index < step ? 'past' : index > step ? 'ahead' : phase,
    })),
    current: step,
    waitingFor:
      item === undefined || (phase !== 'acting' && phase !== 'waiting')
        ? null
        : fillNames('says' in item ? item.says : actionWords(item), machine.names),
    waitingSince: waits ? machine.since : null,
    limitMs: waits ? item.limit : null,
    paused: machine.pausedAt !== null,
    topic: scenario.topic,
    isAboutHosts: scenario.steps.some((one) =>
      one.do.some((deed) => 'incident' in deed && isSilent(deed.incident.kind)),
    ),
    explanation: machine.explanation,
    isRestoring: machine.item < machine.restoring,
    isDisturbed: phase !== 'acting' && expected !== null && isTouched(expected, sceneOf(state, machine.changes)),
    error: machine.error,
    finished: isFinished(machine),
  };
}

/**
 * The words that follow "waiting for" in the UI, such as `kapacitor-1 to start`. They are shown while an action runs,
 * which can take several seconds.
 */
function actionWords(item: Deed): string {
  if ('crash' in item) return `${item.crash} to crash`;
  if ('freeze' in item) return `${item.freeze} to freeze`;
  if ('thaw' in item) return `${item.thaw} to resume`;
  if ('stop' in item) return `${item.stop} to stop`;
  if ('start' in item) return `${item.start} to start`;
  if ('incident' in item) return `the data of ${item.incident.host} to change`;
  if ('series' in item) return `the series ${item.series.name} to ${item.series.text === undefined ? 'stop' : 'start'}`;
  if ('cut' in item || 'isolate' in item || 'split' in item || 'links' in item) return 'links to change';
  if ('no-data' in item) return `the data of ${item['no-data']} to stop`;
  if ('clock' in item) return `the clock of ${item.clock.member} to change`;
  if ('notify' in item) return `a handler for ${item.notify}`;
  if ('inbox' in item) return 'the inbox to fail';
  if ('add' in item) return 'a new member to start and join';
  if ('remove' in item) return `${item.remove} to leave the cluster`;
  if ('share-script-handlers' in item) return 'all members to run with the right share-script-handlers';
  if ('redundancy' in item) return 'all members to restart with another redundancy';
  if ('enable' in item) return `${item.enable} to start on every member`;
  if ('disable' in item) return `${item.disable} to stop on every member`;
  if ('define' in item) return `${item.define} to start on every member`;
  if ('silence' in item) return 'every member to know the silence';
  if ('group' in item) return 'the group handler';
  if ('explain' in item) return 'the history';
  return 'faults to be healed';
}

function still(machine: ScenarioMachine): Played {
  return { machine, action: null };
}

function begin(machine: ScenarioMachine, restoring: readonly Item[], moment: Moment): Played {
  const items = [...restoring, ...(machine.scenario.steps[machine.step]?.do ?? [])];
  const expected = sceneOf(moment.state, machine.changes);
  const begun = {
    ...machine,
    end: null,
    wasTouched: false,
    explanation: null,
    items,
    restoring: restoring.length,
    expected,
  };
  return enter(withWords(begun, moment), 0, moment);
}

/** Replaces the placeholders in the title and text of this step and all later ones. */
function withWords(machine: ScenarioMachine, { state }: Moment): ScenarioMachine {
  const { scenario, step, end, items, restoring, mark } = machine;
  const delayMs = state.lab.plan.delayPerMemberMs;
  const awaited =
    end === null
      ? []
      : items.slice(restoring).flatMap((item) => ('wait' in item && 'event' in item.wait ? item.wait : []));
  const accounts = awaited.flatMap((alert) => newestAccount(alert, { state, mark }) ?? []);
  // The presenter may have changed the delay since the names were read.
  const names = { ...machine.names, delay: preciseText(delayMs), takeover: takeoverText(accounts, delayMs) };
  const words = scenario.steps.map(({ title, text, notes }, index) =>
    index < step && machine.words[index] !== undefined
      ? machine.words[index]
      : { title: fillNames(title, names), text: fillNames(text, names), notes: fillNames(notes, names) },
  );
  return { ...machine, words };
}

/** Starts the item at `index`: runs an action, starts a timed wait, or checks an expectation. */
function enter(machine: ScenarioMachine, index: number, moment: Moment): Played {
  const item = machine.items[index];
  const entered: ScenarioMachine = { ...machine, item: index, since: moment.now, error: null };
  if (item === undefined) {
    const end = { scene: sceneOf(moment.state, machine.changes), names: namesOf(machine.scenario.topic, moment.state) };
    return still(withWords({ ...entered, phase: 'fulfilled', end }, moment));
  }
  if (!('wait' in item) && machine.names.first === undefined && namesAnOwner(item)) {
    const says = `the owners of ${machine.scenario.topic} to be known`;
    const items = machine.items.toSpliced(index, 0, { wait: { is: 'owners' }, limit: ownersLimitMs, says });
    return enter(
      { ...machine, items, restoring: machine.restoring + (index < machine.restoring ? 1 : 0) },
      index,
      moment,
    );
  }
  if ('wait' in item || 'expect' in item) return look({ ...entered, phase: 'waiting' }, moment);
  // Later conditions ignore the alerts from before the lesson changed the data or the tasks.
  const isUndoing = index < machine.restoring && 'incident' in item && item.incident.kind === 'none';
  const marked =
    !isUndoing && ['incident', 'series', 'define', 'no-data'].some((kind) => kind in item)
      ? { mark: moment.now, sleptMs: 0 }
      : {};
  const changes = changesAfter(machine.changes, item);
  return { machine: { ...entered, ...marked, phase: 'acting', changes }, action: withNames(item, machine.names) };
}

function changesAfter(changes: Changes, deed: Deed): Changes {
  const { tasks, silences, series } = changes;
  if ('enable' in deed) return { ...changes, tasks: { ...tasks, [deed.enable]: true } };
  if ('disable' in deed) return { ...changes, tasks: { ...tasks, [deed.disable]: false } };
  if ('silence' in deed) return { ...changes, silences: [...silences, deed] };
  if ('series' in deed)
    return { ...changes, series: [...series.filter((one) => one.series.name !== deed.series.name), deed] };
  if ('share-script-handlers' in deed) return { ...changes, sharing: deed };
  if (!('heal' in deed)) return changes;
  return {
    ...changes,
    silences: deed.heal === 'all' || deed.heal === 'silences' ? [] : silences,
    series: deed.heal === 'all' || deed.heal === 'faults' ? [] : series,
  };
}

function namesAnOwner(item: Item): boolean {
  return /\{(first|second|third)\}/.test(JSON.stringify(item));
}

function look(machine: ScenarioMachine, moment: Moment): Played {
  const { scenario, names, mark, sleptMs } = machine;
  const item = machine.items[machine.item];
  if (item === undefined || !('wait' in item || 'expect' in item)) return still(machine);
  const condition = 'wait' in item ? item.wait : item.expect;
  const seen = unmet(condition, { ...moment, mark, sleptMs, names, topic: scenario.topic });
  if (seen === null) return enter(machine, machine.item + 1, moment);
  const says = fillNames(item.says, names);
  if ('expect' in item) return fail(machine, `expected ${says}, but ${seen}`);
  if (moment.now - machine.since < item.limit) return still(machine);
  return fail(machine, `waited ${preciseText(item.limit)} for ${says}, but ${seen}`);
}

function fail(machine: ScenarioMachine, error: string): Played {
  return still({ ...machine, phase: 'failed', error });
}

/** Pauses or resumes the scenario. Time spent paused doesn't count towards the current wait. */
function pause(machine: ScenarioMachine, paused: boolean, { now }: Moment): Played {
  if (paused === (machine.pausedAt !== null)) return still(machine);
  if (paused) return still({ ...machine, pausedAt: now });
  return still({ ...machine, pausedAt: null, since: machine.since + (now - (machine.pausedAt ?? now)) });
}

/**
 * Replaces the placeholders in an action with the members' names. Doing this on the JSON text is safe, because neither
 * the placeholders nor the names need escaping.
 */
function withNames<T>(action: T, names: Names): T {
  const filled: T = JSON.parse(fillNames(JSON.stringify(action), names));
  return filled;
}
