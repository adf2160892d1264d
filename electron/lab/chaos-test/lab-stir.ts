/**
 * Runs a stir, which users know as a chaos test: applies the faults that a seed has drawn, heals them, waits for the
 * members to settle, and judges what the inbox has got.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { InboxDelivery } from '../../watch/alert-log.ts';
import type { Noticed } from '../../watch/cluster-watch.ts';
import { nameOf } from '../../watch/member-state.ts';
import { changeSentence, type FaultChange } from '../../contract/fault-changes.ts';
import { stirMs, stirTopic, type StirRun, type StirVerdict } from '../../contract/stir.ts';
import { membersAgree, type LabContext } from '../lab-context.ts';
import { failure, type LabError } from '../lab-error.ts';
import type { Lab } from '../lab.ts';
import { drawFaults, drawLevels } from './draw.ts';
import { judgeStir } from './verdict.ts';
import { StirWorkload } from './workload.ts';

const pointEveryMs = 500;
const agreeLimitMs = 30_000;
const checkIntervalMs = 1_000;
/** A good verdict must hold for this many looks in a row, because a sync can still lead to a correction (rule D31). */
const goodChecksNeeded = 3;
/** Long enough for two of the longest waits between retries (rule D18), and for the members to find each other. */
const settleLimitMs = 90_000;

export class LabStir {
  private readonly lab: Lab;
  private current: { readonly stop: AbortController; readonly over: Promise<unknown> } | null = null;

  constructor(lab: Lab) {
    this.lab = lab;
  }

  run(seed: number): Promise<Result<StirRun, LabError>> {
    const firstProblem = ({ error, verdict }: StirRun): string | null => error ?? verdict?.violations[0]?.text ?? null;
    return this.lab.act(
      `kapacitor-lab chaos --seed ${seed}`,
      async ({ context }) => {
        const refusal = this.refusal();
        if (refusal !== null) return failure('wrong-state', refusal);

        const stop = new AbortController();
        const unwatch = this.lab.store.watch(() => {
          if (!this.lab.isUp) stop.abort();
        });

        const over = new ChaosRun(this.lab, context, seed, stop.signal).run().finally(() => {
          unwatch();
          this.current = null;
        });

        this.current = { stop, over };
        return ok(await over);
      },
      firstProblem,
    );
  }

  /** Cuts a running stir short, and waits until the lab is healed. Otherwise removes the last one from the state. */
  async stop(): Promise<void> {
    if (this.current === null) return this.lab.store.change({ part: 'stir', value: null });
    this.current.stop.abort();
    await this.current.over;
  }

  private refusal(): string | null {
    const { members, faults, scenario } = this.lab.store.state;
    if (this.current !== null) return 'a chaos test is already running';
    if (scenario !== null) return `the scenario ${scenario.title} is running; leave it first`;
    if (this.lab.plan.engine.kind === 'path')
      return 'a chaos test needs link faults, which work only with the bundled member';
    if (members.length < 2) return 'a chaos test needs at least two members; add one first';
    if (faults.length > 0 || members.some(({ process }) => process !== 'running'))
      return 'the lab has faults; heal them first with kapacitor-lab fault heal';
    return null;
  }
}

/** One stir, from its first point to its verdict. */
class ChaosRun {
  private readonly lab: Lab;
  private readonly context: LabContext;
  private readonly stopped: AbortSignal;
  private readonly workload: StirWorkload;
  private readonly noticed: Noticed[] = [];
  private readonly deliveries: InboxDelivery[] = [];
  private shown: StirRun;

  constructor(lab: Lab, context: LabContext, seed: number, stopped: AbortSignal) {
    this.lab = lab;
    this.context = context;
    this.stopped = stopped;
    this.workload = new StirWorkload(context);
    this.shown = { seed, startedAt: Date.now(), phase: 'stirring', steps: [], verdict: null, error: null };
  }

  async run(): Promise<StirRun> {
    this.publish();

    const haveAgreed = await this.untilAgreed();
    const defined = haveAgreed ? await this.workload.define() : err('the members do not agree on who is alive');
    const judged = defined.ok ? await this.stirAndJudge() : defined;
    const cleanedUp = this.lab.isUp ? await this.putBack() : ok(undefined);

    const errors = [judged, cleanedUp].flatMap((result) => (result.ok ? [] : result.error));
    this.update({ phase: 'over', verdict: judged.ok ? judged.value : null, error: errors.join('; ') || null });
    return this.shown;
  }

  private async stirAndJudge(): Promise<Result<StirVerdict, string>> {
    this.update({ startedAt: Date.now() });

    const { seed, startedAt } = this.shown;
    const levels = drawLevels(seed);
    const timer = setInterval(() => this.workload.write(levels, startedAt, Date.now()), pointEveryMs);

    const cleanups = [
      () => clearInterval(timer),
      this.lab.activity.followObservations((noticed) => this.noticed.push(...noticed.filter(isJudged))),
      this.lab.activity.followDeliveries((delivery) => {
        const member = delivery.member === null ? null : nameOf(this.context)(delivery.member);
        if (delivery.topic === stirTopic) this.deliveries.push({ ...delivery, member });
      }),
    ];

    try {
      const stirred = await this.stir();
      if (!stirred.ok) return stirred;

      const { noticed, deliveries, context } = this;
      return await this.settle(() =>
        judgeStir({
          startedAt,
          levels,
          noticed,
          deliveries,
          faults: context.faults.spans,
          alerts: context.store.state.alerts,
        }),
      );
    } finally {
      for (const cleanup of cleanups) cleanup();
    }
  }

  private async stir(): Promise<Result<void, string>> {
    const { seed, startedAt } = this.shown;
    const members = this.context.plan.members.map(({ name }) => name);

    for (const { afterMs, change } of drawFaults(seed, members)) {
      const waited = await this.wait(startedAt + afterMs - Date.now());
      if (!waited.ok) return waited;
      const done = await this.apply(change);
      if (!done.ok) return err(done.error.message);
      this.update({ steps: [...this.shown.steps, { afterMs, text: changeSentence(change) }] });
    }

    const waited = await this.wait(startedAt + stirMs - Date.now());
    return waited.ok ? this.heal() : waited;
  }

  private apply(change: FaultChange): Promise<Result<void, LabError>> {
    const { faults } = this.lab;
    switch (change.name) {
      case 'link.fault':
        return faults.linkFault(change.input.links, change.input.fault);
      case 'faults.inbox':
        return faults.inboxFault(change.input.member, change.input.fault);
      case 'faults.member':
        return faults.memberFault(change.input.member, change.input.change);
      case 'member.crash':
        return faults.crash(change.input.name);
      case 'member.freeze':
        return faults.freeze(change.input.name);
      case 'member.thaw':
        return faults.thaw(change.input.name);
      case 'member.stop':
        return faults.stopMember(change.input.name);
      case 'member.start':
        return faults.startMember(change.input.name);
    }
  }

  private async settle(judge: () => StirVerdict): Promise<Result<StirVerdict, string>> {
    this.update({ phase: 'settling' });
    const limit = Date.now() + settleLimitMs;
    let goodChecks = 0;

    for (;;) {
      const waited = await this.wait(checkIntervalMs);
      if (!waited.ok) return waited;

      const unsettled = await this.workload.unsettled();
      const verdict = judge();
      const violations = [...unsettled, ...verdict.violations];
      goodChecks = violations.length === 0 ? goodChecks + 1 : 0;
      if (goodChecks === goodChecksNeeded || Date.now() > limit) return ok({ ...verdict, violations });
    }
  }

  private async putBack(): Promise<Result<void, string>> {
    const healed = await this.heal();
    // The handler can be deleted only while its topic's owners see each other (rule D24).
    if (healed.ok) await this.untilAgreed();
    return healed.ok ? this.workload.remove() : healed;
  }

  private async heal(): Promise<Result<void, string>> {
    if (this.lab.store.state.faults.length === 0) return ok(undefined);

    const healed = await this.lab.faults.heal();
    return healed.ok ? ok(undefined) : err(healed.error.message);
  }

  private untilAgreed(): Promise<boolean> {
    return this.lab.store.until(() => membersAgree(this.context), agreeLimitMs);
  }

  private wait(ms: number): Promise<Result<void, string>> {
    return delay(Math.max(0, ms), ok(undefined), { signal: this.stopped }).catch(() => err('it was stopped'));
  }

  private update(part: Partial<StirRun>): void {
    this.shown = { ...this.shown, ...part };
    this.publish();
  }

  private publish(): void {
    this.lab.store.change({ part: 'stir', value: this.shown });
  }
}

function isJudged({ observation }: Noticed): boolean {
  return observation.kind === 'cluster-state' || ('eventTime' in observation && observation.topic === stirTopic);
}
