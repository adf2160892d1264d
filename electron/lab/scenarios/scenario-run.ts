/** Turns the state of a scenario's machine into what the page shows. Has no side effects. */
import { isSilent } from '../../contract/sample-data.ts';
import type { HostState, ScenarioRun } from '../../contract/state.ts';
import { isFinished, type LabAction, type ScenarioMachine } from './scenario-machine.ts';
import { fillNames } from './scenario-names.ts';
import { isTouched, sceneOf } from './scenario-scene.ts';

export function scenarioRun(machine: ScenarioMachine, state: HostState): ScenarioRun {
  const { scenario, step, phase, expected } = machine;
  const item = machine.items[machine.item];
  const waits = phase === 'waiting' && item !== undefined && 'wait' in item;
  const items = scenario.steps.flatMap((listed) => listed.do);

  return {
    name: scenario.name,
    title: scenario.title,
    steps: machine.words.map(({ title, text, notes }, index) => ({
      title,
      text,
      notes,
      state: stepState(machine, index),
    })),
    current: step,
    waitingFor: awaitedText(machine),
    waitingSince: waits ? machine.since : null,
    limitMs: waits ? item.limit : null,
    paused: machine.pausedAt !== null,
    topic: scenario.topic,
    isAboutHosts: items.some((action) => 'incident' in action && isSilent(action.incident.kind)),
    ...exhibitsOf(machine, state),
    explanation: machine.explanation,
    isRestoring: machine.item < machine.restoringCount,
    isDisturbed: phase !== 'acting' && expected !== null && isTouched(expected, sceneOf(state, machine.changes)),
    error: machine.error,
    finished: isFinished(machine),
  };
}

/** What the step shows besides its text. A lesson with lone members is about them, so its map leaves out the others. */
function exhibitsOf(
  { scenario, step, terminal, figures, ownMembers }: ScenarioMachine,
  { members }: HostState,
): Pick<ScenarioRun, 'terminal' | 'figures' | 'shownMembers'> {
  const items = scenario.steps[step]?.do ?? [];
  const kinds = items.flatMap((item) => ('measure' in item ? item.measure.of : []));
  const measured = figures.filter(({ of }) => kinds.includes(of));

  const hasLone = scenario.steps.some((listed) => listed.do.some((item) => 'lone' in item));
  const newcomers = members.map(({ name }) => name).filter((name) => !ownMembers.includes(name));

  return {
    ...(items.some((item) => 'run' in item) && { terminal: Object.values(terminal) }),
    ...(kinds.length > 0 && { figures: measured.map(({ of, label, values }) => ({ of, label, values })) }),
    ...(hasLone && newcomers.length > 0 && { shownMembers: newcomers }),
  };
}

/**
 * The words that follow "waiting for" in the UI, such as `kapacitor-1 to start`. They are shown while an action runs,
 * which can take several seconds.
 */
function actionWords(item: LabAction): string {
  return setUpWords(item) ?? faultWords(item);
}

function setUpWords(item: LabAction): string | null {
  if ('run' in item) return `the command on ${item.on}`;
  if ('lone' in item) return 'new members to start';
  if ('set' in item || 'options' in item) return 'the members to restart with other options';
  if ('measure' in item) return `the measurement “${item.as}”`;
  if ('clusters' in item) return 'members to leave and join';
  if ('undo' in item) return 'tasks and handlers to be taken back';
  if ('latency' in item || 'loss' in item) return 'links to change';
  return null;
}

function faultWords(item: LabAction): string {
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

function stepState({ step, phase }: ScenarioMachine, index: number): ScenarioRun['steps'][number]['state'] {
  if (index < step) return 'past';
  if (index > step) return 'ahead';
  return phase;
}

function awaitedText({ items, item: index, phase, names }: ScenarioMachine): string | null {
  const item = items[index];
  if (item === undefined || (phase !== 'acting' && phase !== 'waiting')) return null;

  return fillNames('says' in item ? item.says : actionWords(item), names);
}
