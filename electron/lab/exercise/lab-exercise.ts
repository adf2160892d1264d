/** Gives a student hints, and checks the repair by raising real incidents. */
import { ok, type Result } from '../../../member/base/errors/result.ts';
import { msOf, type ExerciseState } from '../../contract/exercise.ts';
import { nameOf } from '../../contract/member-names.ts';
import { hosts } from '../../contract/sample-data.ts';
import type { LabCore } from '../lab-core.ts';
import { failure, type LabError } from '../lab-error.ts';
import { inboxUrl } from '../provisioning/member-config.ts';
import type { RunningLab } from '../running-lab.ts';
import type { SavedExercise } from './exercise-file.ts';
import { type Message } from './judge-pages.ts';
import { TestIncident, type IncidentResult } from './test-incident.ts';

export class LabExercise {
  private readonly lab: LabCore;
  private readonly exercise: SavedExercise;
  private hintsShown = 0;
  private lastCheck: ExerciseState['check'] = null;
  /** Each incident takes the next host, so that the late messages of one don't count for another. */
  private incidentCount = 0;

  constructor(lab: LabCore, exercise: SavedExercise) {
    this.lab = lab;
    this.exercise = exercise;
    this.show();
  }

  hint(): void {
    this.hintsShown = Math.min(this.hintsShown + 1, this.exercise.hints.length);
    this.show();
  }

  async check(): Promise<Result<void, LabError>> {
    const { running, isUp, store } = this.lab;
    if (running === null || !isUp) return failure('wrong-state', 'start the lab first');
    if (this.lastCheck?.state === 'running') return ok(undefined);

    const down = store.state.members.find(({ process }) => process !== 'running');
    this.showCheck('running', 'Starting the check.');

    let complaint: string | null = 'The check was interrupted';
    try {
      const outcome = down === undefined ? await this.testRepair(running) : `${down.name} is not running`;
      if (this.isStillRunning(running)) complaint = outcome;
    } finally {
      this.showVerdict(complaint);
    }
    return ok(undefined);
  }

  /** Raises an incident, and a second one after a crash if the exercise asks for that. Returns the first complaint. */
  private async testRepair(running: RunningLab): Promise<string | null> {
    const { supervisor } = running.context;

    const { complaint, page } = await this.raiseIncident(running, 'With all members running');
    if (complaint !== null || page === undefined || !this.exercise.check.crash) return complaint;

    const victim = this.memberToCrash(page);
    const crashed = await supervisor.crash(victim);
    if (!crashed.ok) return `${victim} could not be crashed: ${crashed.error}`;

    const afterCrash = await this.raiseIncident(running, `After a crash of ${victim}`);
    if (supervisor.info(victim)?.state !== 'crashed' || !this.isStillRunning(running))
      return `${victim} was started during the check`;

    const started = await running.startMember(victim);
    return started.ok ? afterCrash.complaint : started.error.message;
  }

  /** The only member that has raised the page, or else the one that has sent it. */
  private memberToCrash(page: Message): string {
    const { alerts, members } = this.lab.store.state;
    const records = alerts.filter(({ event, at }) => event === page.event && at >= page.eventAt);
    const publications = records.flatMap(({ steps }) => steps).filter(({ did }) => did === 'published');

    const publishers = [...new Set(publications.map(({ member }) => member))];
    const onlyPublisher = publishers.length === 1 ? publishers[0] : undefined;
    return nameOf(members, onlyPublisher ?? page.member ?? '');
  }

  private async raiseIncident(running: RunningLab, situation: string): Promise<IncidentResult> {
    const host = this.takeNextHost();
    if (host === undefined) return { complaint: 'Every host has an incident already; end one' };

    const { check, countsTogether } = this.exercise;
    const isInboxPath = check.receiver?.startsWith('/') === true;
    const receiver = isInboxPath ? inboxUrl(running.context.plan) + check.receiver : check.receiver;

    const incident = new TestIncident({
      running,
      situation,
      round: { host, receiver, countsTogether, raisedAt: Date.now(), withinMs: msOf(check.within) },
      isLabRunning: () => this.isStillRunning(running),
      onProgress: (text) => this.showCheck('running', text),
    });
    return incident.run(check.incident);
  }

  private takeNextHost(): string | undefined {
    const shown = this.lab.store.state.data.hosts;
    const healthy = hosts.filter((name) => shown.some(({ host, incident }) => host === name && incident === null));
    return healthy[this.incidentCount++ % healthy.length];
  }

  private showVerdict(complaint: string | null): void {
    if (complaint !== null) return this.showCheck('failed', `${complaint}.`);

    const { check, explanation = '' } = this.exercise;
    const afterCrash = check.crash ? ', also after a crash' : '';
    this.showCheck('passed', `One page and its OK arrived in time${afterCrash}. ${explanation}`.trim());
  }

  private isStillRunning(running: RunningLab): boolean {
    return this.lab.running === running && this.lab.isUp;
  }

  private showCheck(state: NonNullable<ExerciseState['check']>['state'], text: string): void {
    this.lastCheck = { state, text, at: Date.now() };
    this.show();
  }

  private show(): void {
    const { title, assignment, hints } = this.exercise;
    const shown = { hints: hints.slice(0, this.hintsShown), hintsLeft: hints.length - this.hintsShown };
    this.lab.store.change({ part: 'exercise', value: { title, assignment, ...shown, check: this.lastCheck } });
  }
}
