/** Gives a student hints, and checks the repair by raising real incidents. */
import { ok, type Result } from '../../../member/base/result.ts';
import { msOf, type ExerciseState } from '../../contract/exercise.ts';
import { nameOf } from '../../contract/member-names.ts';
import { hosts } from '../../contract/sample-data.ts';
import type { LabCore } from '../lab-core.ts';
import { failure, type LabError } from '../lab-error.ts';
import { inboxUrl } from '../provisioning/member-config.ts';
import type { RunningLab } from '../running-lab.ts';
import type { KeptExercise } from './exercise-file.ts';
import { complaintOf, messagesOf, type Message, type Round } from './judge-pages.ts';

/** How long a second page is waited for, on top of the other owners' delay. */
const echoMs = 2_000;

export class LabExercise {
  private readonly lab: LabCore;
  private readonly exercise: KeptExercise;
  private hintsShown = 0;
  private last: ExerciseState['check'] = null;
  /** Each incident takes the next host, so that the late messages of one don't count for another. */
  private incidents = 0;

  constructor(lab: LabCore, exercise: KeptExercise) {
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
    if (this.last?.state === 'running') return ok(undefined);
    const down = store.state.members.find(({ process }) => process !== 'running');
    this.tell('running', 'Starting the check.');
    let complaint: string | null = 'The check was interrupted';
    try {
      const found = down === undefined ? await this.complaint(running) : `${down.name} is not running`;
      if (this.runs(running)) complaint = found;
    } finally {
      const passed = `One page and its OK arrived in time${this.exercise.check.crash ? ', also after a crash' : ''}`;
      this.tell(
        complaint === null ? 'passed' : 'failed',
        complaint === null ? `${passed}. ${this.exercise.explanation ?? ''}`.trim() : `${complaint}.`,
      );
    }
    return ok(undefined);
  }

  private async complaint(running: RunningLab): Promise<string | null> {
    const { complaint, page } = await this.incident(running, 'With all members running');
    if (complaint !== null || page === undefined || !this.exercise.check.crash) return complaint;
    const victim = this.mostNeeded(page);
    const crashed = await running.context.supervisor.crash(victim);
    if (!crashed.ok) return `${victim} could not be crashed: ${crashed.error}`;
    const after = await this.incident(running, `After a crash of ${victim}`);
    if (running.context.supervisor.info(victim)?.state !== 'crashed' || !this.runs(running))
      return `${victim} was started during the check`;
    const started = await running.startMember(victim);
    return started.ok ? after.complaint : started.error.message;
  }

  /** The only member that has raised the page, or else the one that has sent it. */
  private mostNeeded(page: Message): string {
    const { alerts, members } = this.lab.store.state;
    const steps = alerts
      .filter(({ event, at }) => event === page.event && at >= page.eventAt)
      .flatMap((one) => one.steps);
    const [raiser, other] = new Set(steps.filter(({ did }) => did === 'published').map(({ member }) => member));
    return nameOf(members, (other === undefined ? raiser : undefined) ?? page.member ?? '');
  }

  private async incident(running: RunningLab, when: string) {
    const { store } = this.lab;
    const { incident, within, receiver: named } = this.exercise.check;
    const calm = hosts.filter((host) =>
      store.state.data.hosts.some((one) => one.host === host && one.incident === null),
    );
    const host = calm[this.incidents++ % calm.length];
    if (host === undefined) return { complaint: 'Every host has an incident already; end one' };
    const receiver = named?.startsWith('/') === true ? inboxUrl(running.context.plan) + named : named;
    const { countsTogether } = this.exercise;
    const round: Round = { host, receiver, countsTogether, raisedAt: Date.now(), withinMs: msOf(within) };
    const inbox: Message[] = [];
    let seq = 0;
    const messages = (): readonly Message[] => {
      for (let read = running.inboxAfter(seq).deliveries; read.length > 0; read = running.inboxAfter(seq).deliveries) {
        inbox.push(...read);
        seq = read.at(-1)?.seq ?? seq;
      }
      return messagesOf(round, inbox);
    };
    const waitFor = async (what: 'page' | 'OK'): Promise<boolean> => {
      this.tell(
        'running',
        `${when}, ${host} ${what === 'OK' ? 'recovers' : 'has an incident'}. Waiting for the ${what}.`,
      );
      const isThere = (): boolean => messages().some(({ level }) => (level === 'OK') === (what === 'OK'));
      if (!(await store.until(() => isThere() || !this.runs(running), round.withinMs))) return isThere();
      const othersMs = what === 'OK' ? Math.min(round.withinMs, store.state.lab.plan.delayPerMemberMs) : 0;
      await store.until(() => !this.runs(running), othersMs + echoMs);
      return true;
    };
    await running.data.pause(false);
    const raised = await running.data.incident(host, incident);
    if (!raised.ok) return { complaint: `No incident could be raised: ${raised.error.message}` };
    const isPaged = await waitFor('page');
    const endedAt = Date.now();
    await running.data.incident(host, null);
    if (isPaged) await waitFor('OK');
    const complaint = complaintOf(round, endedAt, messages());
    return { complaint: complaint && `${when}, ${complaint}`, page: messages()[0] };
  }

  private runs(running: RunningLab): boolean {
    return this.lab.running === running && this.lab.isUp;
  }

  private tell(state: NonNullable<ExerciseState['check']>['state'], text: string): void {
    this.last = { state, text, at: Date.now() };
    this.show();
  }

  private show(): void {
    const { title, assignment, hints } = this.exercise;
    const shown = { hints: hints.slice(0, this.hintsShown), hintsLeft: hints.length - this.hintsShown };
    this.lab.store.change({ part: 'exercise', value: { title, assignment, ...shown, check: this.last } });
  }
}
