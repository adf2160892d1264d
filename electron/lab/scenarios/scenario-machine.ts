/**
 * Plays a scenario as a pure state machine. Each input includes the current time and the lab's state, and produces a
 * new machine state and at most one action to run. The outcome of that action is the next input. The presenter decides
 * when to move on from a completed step.
 *
 * Each step expects the lab to be as the previous step left it. If the lab has been changed in between, or if the step
 * is repeated, the machine first restores that state.
 */
import { preciseText } from '../../../member/base/time/duration.ts';
import type { Figure, HostState, ScenarioResult, ShownCommand } from '../../contract/state.ts';
import { readCommand } from './allowed-commands.ts';
import { newestAccount, unmet } from './scenario-condition.ts';
import type { Scenario, ScenarioAction, ScenarioItem } from './scenario-file.ts';
import { fillNames, namesOf, takeoverText, type Names } from './scenario-names.ts';
import { undoChanges, rebuildScene, type RestoringAction } from './scenario-restore.ts';
import { differ, isTouched, sceneOf, withAsked, type Changes, type Scene } from './scenario-scene.ts';

export type LabAction = ScenarioAction | RestoringAction;
type Item = ScenarioItem | RestoringAction;

export interface ScenarioMachine {
  readonly scenario: Scenario;
  readonly step: number;
  /**
   * The actions, waits and expectations to run for this step. If the lab's state has to be restored before the step,
   * the list begins with the items that restore it.
   */
  readonly items: readonly Item[];
  /** How many of the `items` restore the lab. */
  readonly restoringCount: number;
  /** The index of the current item. */
  readonly item: number;
  readonly phase: 'acting' | 'waiting' | 'fulfilled' | 'failed';
  /** When the current action, wait or expectation (`items[item]`) began. */
  readonly since: number;
  /** When the scenario has last changed the data or the tasks. Conditions ignore the alerts from before. */
  readonly alertsSince: number;
  readonly pausedAt: number | null;
  /** How long the computer has slept since `alertsSince`. */
  readonly sleptMs: number;
  readonly changes: Changes;
  /** What the step's `explain` has read from the history. */
  readonly explanation: string | null;
  /** The commands that the step has run, by the index of their item. */
  readonly terminal: Readonly<Record<number, ShownCommand>>;
  readonly figures: readonly (Figure & { readonly step: number })[];
  /** The members that the lab had when the scenario began. */
  readonly ownMembers: readonly string[];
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
  /** The lab's state after the scenario's last action. If it differs now, the page says that the lab was disturbed. */
  readonly expected: Scene | null;
  /** The lab's state when the step was completed, and which members owned the scenario's topic at that time. */
  readonly end: { readonly scene: Scene; readonly names: Names } | null;
  /** True if somebody has changed the lab since `end`, even if they have changed it back. */
  readonly wasTouched: boolean;
}

export type ScenarioInput =
  /** Time has passed, or the lab's state has changed. */
  | { readonly kind: 'look' }
  | { readonly kind: 'acted'; readonly error: string | null; readonly explanation?: string }
  /** The running action has started a command, or has its output. */
  | { readonly kind: 'printed'; readonly command: ShownCommand }
  | { readonly kind: 'measured'; readonly figure: Figure }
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
  readonly action: LabAction | null;
}

/** A topic's owners are unknown for the first few seconds after a lab starts. */
const ownersLimitMs = 30_000;

/** Why the scenario can't be played on this lab, or null. */
export function refusal(scenario: Scenario, state: HostState): string | null {
  const { members, redundancy } = scenario.needs;
  if (state.lab.status !== 'running') return 'the lab is not running';

  const isChaosTestRunning = (state.stir?.phase ?? 'over') !== 'over';
  if (isChaosTestRunning) return 'a chaos test is running; stop that first';

  const count = state.members.length;
  if (count < members) return `this scenario needs ${members} members, and the lab has ${count}; add some first`;

  const doAllOwn = state.lab.plan.redundancy === 0;
  const owners = doAllOwn ? count : state.lab.plan.redundancy;
  if (owners < redundancy) return `this scenario needs redundancy ${redundancy}, and the lab has ${owners}`;
  if (state.data.hosts.length === 0) return 'this scenario needs the sample data of the generator';
  return null;
}

export function beginScenario(scenario: Scenario, moment: Moment): Played {
  const machine: ScenarioMachine = {
    scenario,
    step: 0,
    items: [],
    restoringCount: 0,
    item: 0,
    phase: 'acting',
    since: moment.now,
    alertsSince: moment.now,
    pausedAt: null,
    sleptMs: 0,
    changes: { tasks: {}, silences: [], series: [] },
    explanation: null,
    terminal: {},
    figures: [],
    ownMembers: moment.state.members.map(({ name }) => name),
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
  return beginStep(machine, [], moment);
}

/** Feeds one input to the machine. */
export function playScenario(before: ScenarioMachine, input: ScenarioInput, moment: Moment): Played {
  // Right after the lab starts, the topic's owners are not known yet, so check again on each input.
  const areOwnersKnown = before.names.first !== undefined;
  const machine = areOwnersKnown
    ? before
    : withWords({ ...before, names: namesOf(before.scenario.topic, moment.state) }, moment);

  switch (input.kind) {
    case 'look':
      return look(machine, moment);
    case 'slept': {
      // Sleep doesn't count towards the current wait. During a pause, resuming makes up for it.
      const since = machine.pausedAt === null ? machine.since + input.ms : machine.since;
      return withoutAction({ ...machine, since, sleptMs: machine.sleptMs + input.ms });
    }
    case 'acted': {
      if (machine.phase !== 'acting') return withoutAction(machine);
      const explanation = input.explanation ?? machine.explanation;
      return acted({ ...machine, explanation, expected: sceneOf(moment.state, machine.changes) }, input.error, moment);
    }
    case 'printed': {
      const isRestoring = machine.item < machine.restoringCount;
      const terminal = isRestoring ? machine.terminal : { ...machine.terminal, [machine.item]: input.command };
      return withoutAction({ ...machine, terminal });
    }
    case 'measured':
      return withoutAction({ ...machine, figures: [...machine.figures, { ...input.figure, step: machine.step }] });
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

/** In a completed step, notes whether the lab has been changed. Otherwise checks what the step waits for. */
function look(before: ScenarioMachine, moment: Moment): Played {
  if (before.end !== null) {
    const isTouchedNow = isTouched(before.end.scene, sceneOf(moment.state, before.changes));
    return withoutAction({ ...before, wasTouched: before.wasTouched || isTouchedNow });
  }

  const machine = withStudentChanges(before, moment);
  const item = machine.items[machine.item];

  // What a step has given up waiting for may still happen.
  const hasGivenUp = machine.phase === 'failed' && item !== undefined && 'wait' in item;
  const isWaiting = machine.phase === 'waiting' || hasGivenUp;
  return isWaiting && machine.pausedAt === null ? checkCondition(machine, moment) : withoutAction(machine);
}

/** Adds to the expected state what the step asks the student to do, so that it doesn't count as a disturbance. */
function withStudentChanges(machine: ScenarioMachine, { state }: Moment): ScenarioMachine {
  const { scenario, step, phase, expected, names } = machine;
  if (expected === null || phase === 'acting' || phase === 'fulfilled') return machine;
  const items = withNames(scenario.steps[step]?.do ?? [], names);
  return { ...machine, expected: withAsked(expected, sceneOf(state, machine.changes), items) };
}

function acted(machine: ScenarioMachine, error: string | null, moment: Moment): Played {
  if (error !== null) return fail(machine, error);

  // Lone members don't change who owns the topic, so their names apply at once.
  const { newest, previous } = namesOf(machine.scenario.topic, moment.state);
  const hasStartedLone = 'lone' in (machine.items[machine.item] ?? {});
  const named = hasStartedLone
    ? withWords({ ...machine, names: { ...machine.names, newest, previous } }, moment)
    : machine;
  return startItem(named, machine.item + 1, moment);
}

/** Advances to the next step. This is allowed even if the current step has failed. */
function next(machine: ScenarioMachine, moment: Moment): Played {
  const { phase, step, scenario, end } = machine;
  const isStepOver = phase === 'fulfilled' || phase === 'failed';
  const isLastStep = step + 1 >= scenario.steps.length;
  if (!isStepOver || isLastStep) return withoutAction(machine);

  const now = { scene: sceneOf(moment.state, machine.changes), names: namesOf(scenario.topic, moment.state) };
  const skipped = machine.skipped ?? failureOf(machine);
  const needsRestoring = end !== null && (machine.wasTouched || isTouched(end.scene, now.scene));
  const nextStart = needsRestoring ? end : now;

  // The first step does its own setup and has no scene, so going back to it restores the state that it led to.
  const thisStart = { scene: machine.scene ?? nextStart.scene, names: machine.names };
  const earlier = [...machine.earlier, thisStart];

  let restoring: readonly Item[] = [];
  if (needsRestoring) restoring = undoChanges(end.scene, now.scene) ?? rebuildScene(end.scene, now.scene);
  return beginStep({ ...machine, ...nextStart, step: step + 1, skipped, earlier }, restoring, moment);
}

/** Plays the previous step again, from the state in which it began. In the first step, this repeats it. */
function back(machine: ScenarioMachine, moment: Moment): Played {
  const { phase, step, earlier, skipped } = machine;
  const previous = earlier.at(-1);
  if (previous === undefined || phase === 'acting') return repeat(machine, moment);

  // A skipped step that will be played again no longer counts as failed.
  const previousStep = step - 1;
  const stillSkipped = skipped !== null && skipped.step < previousStep ? skipped : null;
  const { scene, names } = previous;
  return repeat(
    { ...machine, scene, names, step: previousStep, earlier: earlier.slice(0, -1), skipped: stillSkipped },
    moment,
  );
}

function repeat(machine: ScenarioMachine, moment: Moment): Played {
  const { phase, scene } = machine;
  // A step can't be repeated while an action is running. Otherwise that action's outcome would be attributed to the
  // repeated step.
  if (phase === 'acting') return withoutAction(machine);

  const now = sceneOf(moment.state, machine.changes);
  const restoring = scene !== null && differ(scene, now) ? rebuildScene(scene, now) : [];
  return beginStep(machine, restoring, moment);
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

function withoutAction(machine: ScenarioMachine): Played {
  return { machine, action: null };
}

function beginStep(machine: ScenarioMachine, restoring: readonly Item[], moment: Moment): Played {
  // The state doesn't show edits of the members' files, so the lesson's options are set again. Usually that does nothing.
  const { options = [] } = machine.scene ?? {};
  const keeping = options.length > 0 ? [{ options }] : [];
  const items = [...restoring, ...keeping, ...(machine.scenario.steps[machine.step]?.do ?? [])];
  const expected = sceneOf(moment.state, machine.changes);
  const begun = {
    ...machine,
    end: null,
    wasTouched: false,
    explanation: null,
    terminal: {},
    figures: machine.figures.filter(({ step }) => step < machine.step),
    items,
    restoringCount: restoring.length,
    expected,
  };
  return startItem(withWords(begun, moment), 0, moment);
}

/** Replaces the placeholders in the title and text of this step and all later ones. */
function withWords(machine: ScenarioMachine, { state }: Moment): ScenarioMachine {
  const { scenario, step, end, items, restoringCount, alertsSince } = machine;
  const delayMs = state.lab.plan.delayPerMemberMs;

  // Once the step is complete, its text can say how its alerts were delivered.
  const completed = end === null ? [] : items.slice(restoringCount);
  const awaited = completed.flatMap((item) => ('wait' in item && 'event' in item.wait ? item.wait : []));
  const accounts = awaited.flatMap((alert) => newestAccount(alert, { state, alertsSince }) ?? []);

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
function startItem(machine: ScenarioMachine, index: number, moment: Moment): Played {
  const item = machine.items[index];
  const entered: ScenarioMachine = { ...machine, item: index, since: moment.now, error: null };

  if (item === undefined) {
    const end = { scene: sceneOf(moment.state, machine.changes), names: namesOf(machine.scenario.topic, moment.state) };
    return withoutAction(withWords({ ...entered, phase: 'fulfilled', end }, moment));
  }

  const lacksOwners = machine.names.first === undefined && namesAnOwner(item);
  if (lacksOwners && !('wait' in item)) return startItem(withWaitForOwners(machine, index), index, moment);

  if ('wait' in item || 'expect' in item) return checkCondition({ ...entered, phase: 'waiting' }, moment);
  return startAction(entered, item, moment);
}

/** Inserts an item at `index` that waits until the topic's owners are known. */
function withWaitForOwners(machine: ScenarioMachine, index: number): ScenarioMachine {
  const says = `the owners of ${machine.scenario.topic} to be known`;
  const items = machine.items.toSpliced(index, 0, { wait: { is: 'owners' }, limit: ownersLimitMs, says });
  const isRestoring = index < machine.restoringCount;
  return { ...machine, items, restoringCount: isRestoring ? machine.restoringCount + 1 : machine.restoringCount };
}

function startAction(machine: ScenarioMachine, action: LabAction, { now }: Moment): Played {
  const named = withNames(action, machine.names);
  const acting: ScenarioMachine = { ...machine, phase: 'acting', changes: changesAfter(machine.changes, named) };

  // Later conditions ignore the alerts from before the lesson changed the data or the tasks.
  const isRestoring = machine.item < machine.restoringCount;
  const undoesIncident = isRestoring && 'incident' in action && action.incident.kind === 'none';
  const raisesAlerts = ['incident', 'series', 'define', 'no-data'].some((kind) => kind in action);
  const forgetsEarlierAlerts = raisesAlerts && !undoesIncident;

  return {
    machine: forgetsEarlierAlerts ? { ...acting, alertsSince: now, sleptMs: 0 } : acting,
    action: named,
  };
}

function changesAfter(changes: Changes, action: LabAction): Changes {
  const { tasks, silences, series } = changes;
  if ('enable' in action) return { ...changes, tasks: { ...tasks, [action.enable]: true } };
  if ('disable' in action) return { ...changes, tasks: { ...tasks, [action.disable]: false } };
  if ('silence' in action) return { ...changes, silences: [...silences, action] };
  if ('series' in action)
    return { ...changes, series: [...series.filter((one) => one.series.name !== action.series.name), action] };
  if ('share-script-handlers' in action) return { ...changes, sharing: action };
  if ('set' in action) return { ...changes, options: [...(changes.options ?? []), action] };
  if ('options' in action) return { ...changes, options: action.options };
  if ('undo' in action) return { ...changes, definitions: [] };
  if ('run' in action && isDefinition(action.run))
    return { ...changes, definitions: [...(changes.definitions ?? []), action] };
  if (!('heal' in action)) return changes;

  return {
    ...changes,
    silences: action.heal === 'all' || action.heal === 'silences' ? [] : silences,
    series: action.heal === 'all' || action.heal === 'faults' ? [] : series,
  };
}

function isDefinition(line: string): boolean {
  const command = readCommand(line);
  return command.ok && ['defines-task', 'switches-task', 'defines-handler'].includes(command.value.effect);
}

function namesAnOwner(item: Item): boolean {
  return /\{(first|second|third)\}/.test(JSON.stringify(item));
}

function checkCondition(machine: ScenarioMachine, moment: Moment): Played {
  const { scenario, names, alertsSince, sleptMs, figures } = machine;
  const item = machine.items[machine.item];
  if (item === undefined || !('wait' in item || 'expect' in item)) return withoutAction(machine);

  const condition = 'wait' in item ? item.wait : item.expect;
  const reason = unmet(condition, { ...moment, alertsSince, sleptMs, names, figures, topic: scenario.topic });
  if (reason === null) return startItem(machine, machine.item + 1, moment);

  const says = fillNames(item.says, names);
  if ('expect' in item) return fail(machine, `expected ${says}, but ${reason}`);
  if (moment.now - machine.since < item.limit) return withoutAction(machine);
  return fail(machine, `waited ${preciseText(item.limit)} for ${says}, but ${reason}`);
}

function fail(machine: ScenarioMachine, error: string): Played {
  return withoutAction({ ...machine, phase: 'failed', error });
}

/** Pauses or resumes the scenario. Time spent paused doesn't count towards the current wait. */
function pause(machine: ScenarioMachine, paused: boolean, { now }: Moment): Played {
  const { pausedAt, since } = machine;
  if (paused) return withoutAction(pausedAt === null ? { ...machine, pausedAt: now } : machine);
  if (pausedAt === null) return withoutAction(machine);

  const pausedMs = now - pausedAt;
  return withoutAction({ ...machine, pausedAt: null, since: since + pausedMs });
}

/**
 * Replaces the placeholders in an action with the members' names. Doing this on the JSON text is safe, because neither
 * the placeholders nor the names need escaping.
 */
function withNames<T>(action: T, names: Names): T {
  const filled: T = JSON.parse(fillNames(JSON.stringify(action), names));
  return filled;
}
