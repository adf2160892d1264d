/**
 * A lab can be planned, started, stopped and restarted. Its parts, such as `faults`, change it while it runs. It owns
 * the state that pages and command-line programs subscribe to. Every modifying action is recorded along with its
 * equivalent command line.
 */
import { isErrorOf } from '../../member/base/errors/error-words.ts';
import { ok, type Result } from '../../member/base/errors/result.ts';
import { readExercise, type SavedExercise } from './exercise/exercise-file.ts';
import { LabExercise } from './exercise/lab-exercise.ts';
import { planShown, updateLab } from './lab-context.ts';
import { dataShown } from './data/lab-data.ts';
import { failure, type LabError } from './lab-error.ts';
import { readPlan, rememberLab } from './storage/lab-files.ts';
import { restoring } from './storage/past.ts';
import { withoutPorts, type Plan, type PlanOptions } from './provisioning/plan.ts';
import { makeValidPlan } from './provisioning/valid-plan.ts';
import type { Programs } from '../system/programs.ts';
import { RunningLab } from './running-lab.ts';
import { StateStore } from '../watch/state-store.ts';
import type { LabSetup, Release } from './lab-setup.ts';
import { LabInbox } from './inbox/lab-inbox.ts';
import { LabFaults } from './faults/lab-faults.ts';
import { LabConfig } from './lab-config.ts';
import type { LabCore } from './lab-core.ts';
import { LabActivity } from './lab-activity.ts';
import { LabMembers } from './lab-members.ts';
import { LabStir } from './chaos-test/lab-stir.ts';
import { LabProject } from './project/lab-project.ts';

const portRetries = 3;

export class Lab implements LabCore {
  readonly store: StateStore;
  readonly programs: Programs;
  readonly members = new LabMembers(this);
  readonly faults = new LabFaults(this);
  readonly stir = new LabStir(this);
  readonly config = new LabConfig(this);
  readonly inbox = new LabInbox(this);
  readonly activity = new LabActivity(this);
  readonly project: LabProject;
  readonly exercise: LabExercise | null;
  /** Undoes what must not outlast the run, while the members still answer. Returns null if there is nothing to undo. */
  beforeStop: () => Promise<void> | null = () => null;
  private readonly setup: LabSetup;
  private options: PlanOptions;
  /** The plan for the next start. A running lab has its plan in its context. */
  private nextPlan: Plan;
  private currentRun: RunningLab | null = null;
  private starting: Promise<Result<void, LabError>> | null = null;
  private isCancelled = false;
  private ending: Promise<void> | null = null;
  private unlockFolder: Release = () => Promise.resolve();
  private lastCommandAt = 0;

  private constructor(setup: LabSetup, plan: Plan, exercise: SavedExercise | null) {
    this.setup = setup;
    this.options = setup.options;
    this.programs = setup.programs;
    this.nextPlan = plan;

    this.store = new StateStore({
      host: setup.host,
      version: setup.programs.version,
      connection: null,
      lab: {
        status: 'planned',
        plan: planShown(plan),
        steps: [],
        error: null,
        inbox: null,
        deliveries: 0,
      },
      members: [],
      processes: [],
      topics: [],
      links: [],
      faults: [],
      alerts: [],
      data: dataShown(plan),
      scenarios: setup.scenarios,
      scenario: null,
      commands: [],
    });

    this.project = new LabProject(this, setup.programs);
    this.exercise = exercise && new LabExercise(this, exercise);
  }

  static async open(setup: LabSetup): Promise<Result<Lab, string>> {
    const saved = await readPlan(setup.options.dir);
    if (!saved.ok) return saved;

    const exercise = readExercise(setup.options.dir);
    if (!exercise.ok) return exercise;

    const plan = await makeValidPlan(setup.options, saved.value);
    return plan.ok ? ok(new Lab(setup, plan.value, exercise.value)) : plan;
  }

  get plan(): Plan {
    return this.currentRun?.context.plan ?? this.nextPlan;
  }

  get running(): RunningLab | null {
    return this.currentRun;
  }

  get isUp(): boolean {
    return this.store.state.lab.status === 'running';
  }

  /** Recomputes the plan while the lab is not running. If `freshPorts` is true, previously chosen ports are ignored. */
  async replan(options: Partial<PlanOptions>, freshPorts = false): Promise<Result<void, LabError>> {
    if (this.currentRun !== null || this.starting !== null) {
      return failure('wrong-state', 'the lab is running; stop it before you plan it again');
    }

    const dir = options.dir ?? this.options.dir;
    const saved = await readPlan(dir);
    if (!saved.ok) return failure('invalid-input', saved.error);

    const before = freshPorts && saved.value !== null ? withoutPorts(saved.value) : saved.value;
    return this.updatePlan(before, { ...this.options, ...options });
  }

  /** Resolves once the lab is running. If startup fails, the error says which step failed. */
  async start(): Promise<Result<void, LabError>> {
    if (this.currentRun !== null || this.starting !== null) {
      const status = this.starting === null ? this.store.state.lab.status : 'starting';
      return failure('wrong-state', `the lab is already ${status}`);
    }

    this.isCancelled = false;
    this.starting = this.lockAndStart().finally(() => (this.starting = null));
    return this.starting;
  }

  cancel(): Result<void, LabError> {
    if (this.starting === null) return failure('wrong-state', 'the lab is not starting');
    this.isCancelled = true;
    this.currentRun?.cancel();
    return ok(undefined);
  }

  /** Stops everything that the lab has started. Does nothing if it is not running. */
  async stop(): Promise<void> {
    if (this.starting !== null) {
      this.cancel();
      await this.starting;
      return;
    }

    const running = this.currentRun;
    if (running === null) return;

    this.ending ??= this.endRunning(running);
    await this.ending;
  }

  private async lockAndStart(): Promise<Result<void, LabError>> {
    const release = await this.lockFolder(this.nextPlan.dir);
    if (!release.ok) return release;
    this.unlockFolder = release.value;

    if (this.setup.home !== null) await rememberLab(this.setup.home, this.nextPlan.dir);
    this.store.change(...restoring(await this.activity.past(), this.store.state));

    const result = await this.startWithRetries();
    if (!result.ok) {
      await this.unlockFolder();
      return result;
    }

    // The saved plan has the settings now, and follows later changes to the members' files.
    this.options = { ...this.options, settings: undefined };
    return result;
  }

  /** Another program may take a port between its check and its use. The next attempt's plan then avoids that port. */
  private async startWithRetries(): Promise<Result<void, LabError>> {
    for (let retries = 0; ; retries++) {
      const result = await this.startOnce();
      const isPortTaken = !result.ok && result.error.code === 'port-taken';
      if (!isPortTaken || retries === portRetries) return result;
    }
  }

  private async startOnce(): Promise<Result<void, LabError>> {
    const planned = await this.updatePlan(this.nextPlan, this.options);
    if (!planned.ok) return planned;
    if (this.isCancelled) return failure('wrong-state', 'the start was cancelled');

    const running = new RunningLab({
      plan: this.nextPlan,
      store: this.store,
      programs: this.programs,
      home: this.setup.home,
      onNoticed: (noticed) => this.activity.noticed(noticed),
      onDelivery: (delivery) => this.activity.delivered(delivery),
      onLog: (name, line) => this.activity.logged(name, line),
      onJournal: (line) => this.activity.journaled(line),
    });

    this.currentRun = running;
    const hasStarted = await running.bringUp();
    if (hasStarted) return ok(undefined);

    this.currentRun = null;
    const message = this.store.state.lab.error?.message;
    if (message === undefined) return failure('wrong-state', 'the start was cancelled');
    return failure(isErrorOf('port-taken', message) ? 'port-taken' : 'member-failed', message);
  }

  private async endRunning(running: RunningLab): Promise<void> {
    const undoing = this.beforeStop();
    if (undoing !== null) await undoing;

    updateLab(this, { status: 'stopping' });
    await running.end();
    running.hideMembers();
    this.nextPlan = running.context.plan;
    // The plan now holds the options, and what has changed since. Applied again, they would bring removed members back.
    this.options = { name: this.options.name, dir: this.options.dir };
    this.currentRun = null;
    this.ending = null;
    updateLab(this, { status: 'stopped', steps: [], plan: planShown(this.nextPlan) });
    await this.unlockFolder();
  }

  private async lockFolder(dir: string): Promise<Result<Release, LabError>> {
    if (this.setup.lockFolder === null) return ok(() => Promise.resolve());
    const claimed = await this.setup.lockFolder(dir);
    if (claimed.ok) return claimed;
    updateLab(this, { status: 'failed', error: { step: 'ports', message: claimed.error, log: [] } });
    return failure('wrong-state', claimed.error);
  }

  private async updatePlan(saved: Plan | null, options: PlanOptions): Promise<Result<void, LabError>> {
    const plan = await makeValidPlan(options, saved);
    if (!plan.ok) return failure('invalid-input', plan.error);

    this.options = options;
    this.show(plan.value);
    updateLab(this, { status: 'planned', steps: [], error: null });
    return ok(undefined);
  }

  /** Runs `work` on the running lab, and records it as the command `line`. `errorIn` finds a failure in its value. */
  async act<T>(
    line: string,
    work: (running: RunningLab) => Promise<Result<T, LabError>>,
    errorIn: (value: T) => string | null = () => null,
  ): Promise<Result<T, LabError>> {
    const running = this.currentRun;
    if (running === null || !this.isUp)
      return failure('wrong-state', `the lab is ${this.store.state.lab.status}, not running`);

    // Commands are identified by timestamp, so bump the timestamp if two commands start in the same millisecond.
    const at = Math.max(Date.now(), this.lastCommandAt + 1);
    this.lastCommandAt = at;
    this.store.change({ part: 'command', value: { at, line, outcome: 'running', error: null } });
    const result = await work(running);
    const error = result.ok ? errorIn(result.value) : result.error.message;
    this.store.change({ part: 'command', value: { at, line, outcome: error === null ? 'done' : 'failed', error } });
    running.context.journal.write({ kind: 'command', line, error });
    return result;
  }

  private show(plan: Plan): void {
    this.nextPlan = plan;
    // Clears the previous plan's members from the state. The new plan's members are added when they start, and until
    // then appear only in the plan.
    const removals = this.store.state.members.map(({ name }) => ({ part: 'member-gone' as const, name }));
    this.store.change(...removals, { part: 'data', value: dataShown(plan) });
    updateLab(this, { plan: planShown(plan) });
  }
}
