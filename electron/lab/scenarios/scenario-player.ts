/**
 * Plays a scenario on a lab. Feeds events to the state machine, runs the resulting actions, and publishes progress in
 * the lab's state.
 */
import fs from 'node:fs';
import { join } from 'node:path';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { readTextFile } from '../../../member/base/text-file.ts';
import type { ScenarioSummary } from '../../contract/state.ts';
import type { Lab } from '../lab.ts';
import { failure, type LabError } from '../lab-error.ts';
import { keepOwnScenario, readOwnScenarios } from './own-scenarios.ts';
import { ScenarioDeeds } from './scenario-deeds.ts';
import { readScenario, summary, type Scenario } from './scenario-file.ts';
import {
  beginScenario,
  isFinished,
  playScenario,
  refusal,
  scenarioEnd,
  scenarioRun,
  type Moment,
  type Played,
  type ScenarioInput,
  type ScenarioMachine,
} from './scenario-machine.ts';

const lookEveryMs = 100;
/** If two looks are this far apart, the computer has slept. */
const sleptMs = 2_000;

/** A scenario that is being played. */
interface Playing {
  machine: ScenarioMachine;
  readonly deeds: ScenarioDeeds;
  readonly timer: NodeJS.Timeout;
  readonly startedAt: number;
  lookedAt: number;
  /** True until the first step has set the lab up for an audience. */
  isInboxDue: boolean;
}

export class ScenarioPlayer {
  private readonly lab: Lab;
  private readonly scenarios: readonly Scenario[];
  /** The scenarios that the user has opened from files, by name. A copy that can't be read any more has the reason. */
  private own = new Map<string, Result<Scenario, string>>();
  private ownDir = '';
  private playing: Playing | null = null;
  private shown = '';

  constructor(lab: Lab, scenarios: readonly Scenario[]) {
    this.lab = lab;
    this.scenarios = scenarios;
    this.listOwn();
    lab.beforeStop = () => this.playing && this.leaveBeforeStop(this.playing);
    lab.store.watch(({ lab: { status, plan } }) => {
      if (status !== 'running' && this.playing !== null) this.end();
      if (plan.dir !== this.ownDir) this.listOwn();
    });
  }

  find(name: string): Result<Scenario, LabError> {
    const bundled = this.scenarios.find((scenario) => scenario.name === name);
    const found = this.own.get(name) ?? (bundled === undefined ? undefined : ok(bundled));
    if (found === undefined) return failure('not-found', `there is no scenario ${name}`);
    return found.ok ? found : failure('invalid-input', found.error);
  }

  /** The scenario's file, even if it has an error. */
  textOf(name: string): Result<string, LabError> {
    const own = readOwnScenarios(this.ownDir).get(name);
    if (own !== undefined) return own.ok ? own : failure('refused', own.error);
    if (!this.scenarios.some((bundled) => bundled.name === name))
      return failure('not-found', `there is no scenario ${name}`);
    return ok(readTextFile(fs, join(this.lab.programs.resources, 'scenarios', `${name}.yml`)).text);
  }

  /** Adds a scenario to the lab, in place of one that was opened from a file with the same name. Returns its name. */
  async open(file: string, text: string): Promise<Result<string, LabError>> {
    const stem = file.replace(/\.ya?ml$/i, '');
    const name = this.scenarios.some((bundled) => bundled.name === stem) ? `my-${stem}` : stem;
    const scenario = readScenario(name, text);
    if (!scenario.ok) return failure('invalid-input', scenario.error);
    const kept = await this.keep(name, text);
    return kept.ok ? ok(name) : kept;
  }

  /** Deletes the lab's copy of one of the user's scenarios. */
  async forget(name: string): Promise<Result<void, LabError>> {
    return this.own.has(name) ? this.keep(name, null) : failure('not-found', `you have no scenario ${name}`);
  }

  private async keep(name: string, text: string | null): Promise<Result<void, LabError>> {
    const kept = await keepOwnScenario(this.ownDir, name, text);
    this.listOwn();
    return kept.ok ? kept : failure('refused', kept.error);
  }

  private listOwn(): void {
    const { lab, scenarios } = this.lab.store.state;
    this.ownDir = lab.plan.dir;
    const texts = [...readOwnScenarios(this.ownDir)];
    this.own = new Map(texts.map(([name, text]) => [name, text.ok ? readScenario(name, text.value) : text]));
    const own = [...this.own].map(([name, read]): ScenarioSummary => ({
      ...(read.ok
        ? summary(read.value)
        : { name, title: name, description: read.error, steps: 0, aboutMs: 0, last: null }),
      isOwn: true,
    }));
    const bundled = this.scenarios.filter(({ name }) => !this.own.has(name)).map(summary);
    const value = [...own, ...bundled].map((one) => ({
      ...one,
      last: scenarios.find(({ name }) => name === one.name)?.last ?? null,
    }));
    this.lab.store.change({ part: 'scenarios', value });
  }

  /** An audience should see only the scenario's alerts, so it starts with an empty inbox, unless it `isUnattended`. */
  start(scenario: Scenario, isUnattended = false): Result<void, LabError> {
    const running = this.playing?.machine;
    if (running !== undefined && !isFinished(running)) {
      // A double click must start the scenario only once.
      if (running.scenario === scenario) return ok(undefined);
      return failure('wrong-state', `${running.scenario.title} is running; leave it first`);
    }
    const refused = refusal(scenario, this.lab.store.state);
    if (refused !== null) return failure('wrong-state', refused);
    const deeds = new ScenarioDeeds(this.lab);
    if (this.playing !== null) deeds.alerts.takeOverSilences(this.playing.deeds.alerts);
    this.end();
    const played = beginScenario(scenario, this.moment());
    this.playing = {
      machine: played.machine,
      deeds,
      timer: setInterval(() => this.look(), lookEveryMs),
      startedAt: Date.now(),
      lookedAt: Date.now(),
      isInboxDue: !isUnattended,
    };
    if (!isUnattended) this.emptyInbox();
    this.take(this.playing, played);
    return ok(undefined);
  }

  give(input: Exclude<ScenarioInput, { kind: 'look' | 'acted' | 'slept' }>): Result<void, LabError> {
    if (this.playing === null) return failure('wrong-state', 'no scenario is running');
    this.play(input);
    return ok(undefined);
  }

  /**
   * Ends the scenario. If `heal` is true, also clears all faults and reverts the scenario's changes. Does nothing if
   * the user has already left the scenario.
   */
  async leave(heal: boolean): Promise<Result<void, LabError>> {
    const { playing } = this;
    if (playing === null) return ok(undefined);
    this.end();
    const healed = heal ? await playing.deeds.putBack() : ok(undefined);
    // The user's silences come back in any case.
    const silenced = await playing.deeds.alerts.restoreSilences();
    return healed.ok ? silenced : healed;
  }

  /** Faults end with the lab, but silences are stored. */
  private async leaveBeforeStop({ deeds: { alerts } }: Playing): Promise<void> {
    this.end();

    for (const done of [await alerts.restoreSilences(), await alerts.endOwnSilences()]) {
      if (done.ok) continue;
      const message = `the silences are not as they were before the scenario: ${done.error.message}`;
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
    const started = this.start(scenario, true);
    if (!started.ok) return err(started.error.message);
    const outcome = await this.untilDone(onStep);
    const left = await this.leave(true);
    if (!outcome.ok) return outcome;
    return left.ok ? ok(undefined) : err(left.error.message);
  }

  private untilDone(onStep: (title: string, index: number) => void): Promise<Result<void, string>> {
    let told = -1;
    return new Promise((resolve) => {
      const finish = (result: Result<void, string>): void => {
        undo();
        resolve(result);
      };
      const look = (): void => {
        const run = this.lab.store.state.scenario;
        if (run === null) return finish(err('the scenario was left'));
        const step = run.steps[run.current];
        if (told !== run.current) {
          told = run.current;
          onStep(step?.title ?? '', run.current);
        }
        if (run.finished) return finish(ok(undefined));
        if (step?.state === 'failed') return finish(err(`step ${run.current + 1}, ${step.title}: ${run.error ?? ''}`));
        if (step?.state === 'fulfilled') this.give({ kind: 'next' });
      };
      // Defer the state check, so that it also sees changes made while listeners are still being notified.
      const undo = this.lab.store.watch((_state, changes) => {
        if (changes.some(({ part }) => part === 'scenario')) setImmediate(look);
      });
      look();
    });
  }

  private look(): void {
    const { playing } = this;
    if (playing === null) return;
    const ms = Date.now() - playing.lookedAt;
    playing.lookedAt += ms;
    this.play(ms > sleptMs ? { kind: 'slept', ms } : { kind: 'look' });
  }

  private emptyInbox(): void {
    if (this.lab.store.state.lab.deliveries > 0) this.lab.running?.emptyInbox(true);
  }

  private play(input: ScenarioInput): void {
    const { playing } = this;
    if (playing !== null) this.take(playing, playScenario(playing.machine, input, this.moment()));
  }

  private take(playing: Playing, { machine, action }: Played): void {
    playing.machine = machine;
    if (playing.isInboxDue && machine.phase === 'fulfilled') {
      playing.isInboxDue = false;
      // Healing the lab sends recoveries. They are not the scenario's, unless its first step raises alerts too.
      if (machine.step === 0 && !machine.items.some((item) => 'incident' in item)) this.emptyInbox();
    }
    this.show();
    if (action === null) return;
    void playing.deeds.perform(action).then((result) => {
      // The user may have left or switched scenarios in the meantime.
      if (this.playing !== playing) return;
      const told = 'explain' in action && result.ok ? { explanation: String(result.value) } : {};
      this.play({ kind: 'acted', error: result.ok ? null : result.error.message, ...told });
    });
  }

  private end(): void {
    const { playing } = this;
    if (playing === null) return;
    clearInterval(playing.timer);
    this.playing = null;
    this.show();
    const { machine, startedAt } = playing;
    this.lab.activity.scenarioEnded(machine.scenario.name, {
      at: Date.now(),
      ...scenarioEnd(machine),
      tookMs: Date.now() - startedAt,
    });
  }

  private show(): void {
    const value = this.playing === null ? null : scenarioRun(this.playing.machine, this.lab.store.state);
    const text = JSON.stringify(value);
    if (text === this.shown || (value === null && this.lab.store.state.scenario === null)) return;
    this.shown = text;
    this.lab.store.change({ part: 'scenario', value });
  }

  private moment(): Moment {
    return { now: Date.now(), state: this.lab.store.state };
  }
}
