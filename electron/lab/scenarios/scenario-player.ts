/**
 * Plays a scenario on a lab. Feeds events to the state machine, runs the resulting actions, and publishes progress in
 * the lab's state.
 *
 * A scenario ends the user's silences, which would hold its alerts back. They are made again when it is left.
 */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { Lab } from '../lab.ts';
import { failure, type LabError } from '../lab-error.ts';
import { handout, handoutPage } from './handout.ts';
import { ScenarioActions } from './scenario-actions.ts';
import { type Scenario } from './scenario-file.ts';
import { ScenarioLibrary } from './scenario-library.ts';
import {
  beginScenario,
  isFinished,
  playScenario,
  refusal,
  scenarioEnd,
  type Moment,
  type Played,
  type ScenarioInput,
  type ScenarioMachine,
} from './scenario-machine.ts';
import { scenarioRun } from './scenario-run.ts';

const tickMs = 100;
/** If two ticks are this far apart, the computer has slept. */
const sleepGapMs = 2_000;

/** A scenario that is being played. */
interface Playing {
  machine: ScenarioMachine;
  readonly actions: ScenarioActions;
  readonly timer: NodeJS.Timeout;
  readonly startedAt: number;
  tickedAt: number;
  /** The handout's page for each step that has ended. */
  readonly pages: string[];
  /** The latest action. What it changes can only be taken back once it has ended. */
  acting: Promise<void>;
  /** For an audience, the inbox is emptied at the start, and may be emptied once more when the first step is done. */
  mayEmptyInboxAgain: boolean;
}

export class ScenarioPlayer {
  readonly library: ScenarioLibrary;
  private readonly lab: Lab;
  private playing: Playing | null = null;
  /** The progress that was last published, as JSON. */
  private shown = '';
  /** Each scenario's latest run. */
  private readonly played = new Map<string, Playing>();

  constructor(lab: Lab, scenarios: readonly Scenario[]) {
    this.lab = lab;
    this.library = new ScenarioLibrary(lab, scenarios);

    lab.beforeStop = () => (this.playing === null ? null : this.leaveBeforeStop(this.playing));
    lab.store.watch(({ lab: { status, plan } }) => {
      if (status !== 'running' && this.playing !== null) this.end();
      this.library.followFolder(plan.dir);
    });
  }

  start(scenario: Scenario, { hasAudience } = { hasAudience: true }): Result<void, LabError> {
    const previous = this.playing;
    if (previous !== null && !isFinished(previous.machine)) {
      // A double click must start the scenario only once.
      if (previous.machine.scenario === scenario) return ok(undefined);
      return failure('wrong-state', `${previous.machine.scenario.title} is running; leave it first`);
    }

    if (previous?.actions.hasLastingChanges === true)
      return failure(
        'wrong-state',
        `finish ${previous.machine.scenario.title} first, so that it takes back its changes`,
      );

    const refused = refusal(scenario, this.lab.store.state);
    if (refused !== null) return failure('wrong-state', refused);

    // A finished scenario that was never left has not restored the user's silences yet, so the new one will.
    const actions = new ScenarioActions(this.lab, scenario.files);
    if (previous !== null) actions.alerts.takeOverSilences(previous.actions.alerts);
    this.end();

    const played = beginScenario(scenario, this.moment());

    this.playing = {
      machine: played.machine,
      actions,
      timer: setInterval(() => this.tick(), tickMs),
      startedAt: Date.now(),
      tickedAt: Date.now(),
      pages: [],
      acting: Promise.resolve(),
      mayEmptyInboxAgain: hasAudience,
    };

    this.played.set(scenario.name, this.playing);

    // An audience should see only the scenario's alerts.
    if (hasAudience) this.emptyInbox();
    this.advance(this.playing, played);
    return ok(undefined);
  }

  /** Passes on what the presenter has asked for, such as the next step. */
  give(
    input: Exclude<ScenarioInput, { kind: 'look' | 'acted' | 'slept' | 'printed' | 'measured' }>,
  ): Result<void, LabError> {
    if (this.playing === null) return failure('wrong-state', 'no scenario is running');
    this.play(input);
    return ok(undefined);
  }

  /**
   * Ends the scenario, and its settings. If `heal` is true, also clears all faults and reverts its other changes. Does nothing if
   * the user has already left the scenario.
   */
  async leave({ heal }: { readonly heal: boolean }): Promise<Result<void, LabError>> {
    const { playing } = this;
    if (playing === null) return ok(undefined);

    this.end();
    await playing.acting;
    const healed = heal ? await playing.actions.putBack() : await playing.actions.putBackSettings();

    // The user's silences come back in any case.
    const silenced = await playing.actions.alerts.restoreSilences();
    return healed.ok ? silenced : healed;
  }

  /** The HTML of the steps that the scenario's latest run has played. */
  handout(name: string): Result<string, LabError> {
    const run = this.played.get(name);
    if (run === undefined || run.pages.length === 0)
      return failure('wrong-state', `a handout shows what the lab has done, so play ${name} first`);
    return ok(handout(run.machine.scenario, run.pages));
  }

  /** Faults end with the lab, but settings, clusters and silences are stored. */
  private async leaveBeforeStop({ actions, acting }: Playing): Promise<void> {
    const { alerts } = actions;
    this.end();
    await acting;
    const restored = actions.hasLastingChanges ? await actions.putBack() : ok(undefined);

    for (const done of [restored, await alerts.restoreSilences(), await alerts.endOwnSilences()]) {
      if (done.ok) continue;
      const message = `the lab is not as it was before the scenario: ${done.error.message}`;
      this.lab.running?.context.journal.write({ kind: 'trouble', message });
    }
  }

  /**
   * Plays the scenario to completion without a presenter, then restores the lab. On failure, the error says which step
   * failed and why.
   */
  async runUnattended(
    scenario: Scenario,
    onStep: (title: string, index: number) => void,
  ): Promise<Result<void, string>> {
    const started = this.start(scenario, { hasAudience: false });
    if (!started.ok) return err(started.error.message);

    const outcome = await this.untilDone(onStep);
    const left = await this.leave({ heal: true });
    if (!outcome.ok) return outcome;
    return left.ok ? ok(undefined) : err(left.error.message);
  }

  private untilDone(onStep: (title: string, index: number) => void): Promise<Result<void, string>> {
    let reportedStep = -1;
    return new Promise((resolve) => {
      const finish = (result: Result<void, string>): void => {
        unwatch();
        resolve(result);
      };

      const checkProgress = (): void => {
        const run = this.lab.store.state.scenario;
        if (run === null) return finish(err('the scenario was left'));

        const step = run.steps[run.current];
        if (reportedStep !== run.current) {
          reportedStep = run.current;
          onStep(step?.title ?? '', run.current);
        }

        if (run.finished) return finish(ok(undefined));
        if (step?.state === 'failed') return finish(err(`step ${run.current + 1}, ${step.title}: ${run.error ?? ''}`));
        if (step?.state === 'fulfilled') this.give({ kind: 'next' });
      };

      // Defer the state check, so that it also sees changes made while listeners are still being notified.
      const unwatch = this.lab.store.watch((_state, changes) => {
        if (changes.some(({ part }) => part === 'scenario')) setImmediate(checkProgress);
      });
      checkProgress();
    });
  }

  private tick(): void {
    const { playing } = this;
    if (playing === null) return;
    const ms = Date.now() - playing.tickedAt;
    playing.tickedAt += ms;
    this.play(ms > sleepGapMs ? { kind: 'slept', ms } : { kind: 'look' });
  }

  private play(input: ScenarioInput): void {
    const { playing } = this;
    if (playing !== null) this.advance(playing, playScenario(playing.machine, input, this.moment()));
  }

  private advance(playing: Playing, { machine, action }: Played): void {
    const isOver = machine.phase === 'fulfilled' || machine.phase === 'failed';
    const hasJustEnded = isOver && (machine.since !== playing.machine.since || machine.phase !== playing.machine.phase);
    playing.machine = machine;
    this.emptyInboxAfterSetUp(playing);

    const { state } = this.lab.store;
    if (hasJustEnded || (isOver && playing.pages[machine.step] === undefined))
      playing.pages[machine.step] = handoutPage(scenarioRun(machine, state), state, playing.startedAt);
    this.show();
    if (action !== null) playing.acting = this.perform(playing, action);
  }

  /** The first step heals the lab, which sends recoveries. They are removed, unless that step raises alerts too. */
  private emptyInboxAfterSetUp(playing: Playing): void {
    const { phase, step, items } = playing.machine;
    if (!playing.mayEmptyInboxAgain || phase !== 'fulfilled') return;
    playing.mayEmptyInboxAgain = false;

    const isFirstStepDone = step === 0;
    const raisesAlerts = items.some((item) => 'incident' in item);
    if (isFirstStepDone && !raisesAlerts) this.emptyInbox();
  }

  private emptyInbox(): void {
    if (this.lab.store.state.lab.deliveries > 0) this.lab.running?.setInbox({ isEmpty: true });
  }

  private async perform(playing: Playing, action: NonNullable<Played['action']>): Promise<void> {
    const result = await playing.actions.perform(action, (input) => {
      if (this.playing === playing) this.play(input);
    });
    const hasLeftMeanwhile = this.playing !== playing;
    if (hasLeftMeanwhile) return;

    if (!result.ok) this.play({ kind: 'acted', error: result.error.message });
    else if ('explain' in action) this.play({ kind: 'acted', error: null, explanation: String(result.value) });
    else this.play({ kind: 'acted', error: null });
  }

  private end(): void {
    const { playing } = this;
    if (playing === null) return;

    clearInterval(playing.timer);
    playing.actions.commands.isLeft = true;
    this.playing = null;
    this.show();
    const { machine, startedAt } = playing;

    this.lab.activity.scenarioEnded(machine.scenario.name, {
      at: Date.now(),
      ...scenarioEnd(machine),
      tookMs: Date.now() - startedAt,
    });
  }

  /** Publishes the progress, or null after the scenario's end, unless the lab's state says so already. */
  private show(): void {
    const value = this.playing === null ? null : scenarioRun(this.playing.machine, this.lab.store.state);
    const text = JSON.stringify(value);
    const isUnchanged = text === this.shown;
    const hasNothingToClear = value === null && this.lab.store.state.scenario === null;
    if (isUnchanged || hasNothingToClear) return;

    this.shown = text;
    this.lab.store.change({ part: 'scenario', value });
  }

  private moment(): Moment {
    return { now: Date.now(), state: this.lab.store.state };
  }
}
