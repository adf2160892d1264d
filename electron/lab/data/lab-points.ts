/**
 * Creates and connects the parts that carry a running lab's points: the process that stores them, the intake that
 * forwards them, and the HTTP address at which applications write and query.
 */
import { Agent } from 'node:http';
import { setTimeout as pause } from 'node:timers/promises';
import type { TimedLines } from '../../../member/api/lab-store.ts';
import { err } from '../../../member/base/errors/result.ts';
import { comesBack, usualSections } from '../../contract/influx-sections.ts';
import type { RequestInput, RequestOutput } from '../../contract/requests.ts';
import { httpCall } from '../../watch/http-call.ts';
import { memberState } from '../../watch/member-state.ts';
import { isOwnCall } from '../access/own-call.ts';
import { apiOf, type LabContext } from '../lab-context.ts';
import { influxUrl } from '../provisioning/member-config.ts';
import { Intake, isTaken, type Receiver } from './intake.ts';
import { LabInflux } from './lab-influx.ts';
import { PointRate } from './point-rate.ts';
import { StoreProcess, type AskStore } from './store-process.ts';
import { WriteAddress } from './write-address.ts';
import type { Sent } from './write-queue.ts';

const typedLinesTimeoutMs = 5_000;
/** A frozen member still reads a write that has timed out here, so a timeout would leave it open whether it has the points. */
const longestFreezeMs = 24 * 3_600_000;

export class LabPoints {
  readonly ask: AskStore;
  readonly intake: Intake;
  readonly address: WriteAddress;
  readonly rate: PointRate;
  /** True from the first point of production's data until the lab stops. */
  holdsProduction = false;
  readonly #context: LabContext;
  readonly #store: StoreProcess;
  // With a timeout, an idle connection is closed here before the receiver closes it under a write.
  readonly #agent = new Agent({ keepAlive: true, timeout: 4_000 });
  #influx: LabInflux | null = null;
  #isClosed = false;

  constructor(context: LabContext) {
    const { store: state, journal, programs, plan } = context;
    const onTrouble = (message: string): void => {
      // A write that the stop cuts short is no loss, because the store's points end with the lab.
      if (!this.#isClosed) journal.write({ kind: 'trouble', message });
    };

    this.#context = context;
    this.#store = new StoreProcess(programs.labStore, onTrouble);
    this.ask = this.#store.ask;

    // `own` is the rate of the user's own points. The state has it only while such points come.
    this.rate = new PointRate((own) => {
      const { own: _before, ...data } = state.state.data;
      state.changeRoutinely({ part: 'data', value: own === undefined ? data : { ...data, own } });
    });

    const shared = { store: this.ask, influx: () => this.#labInflux() };
    this.intake = new Intake({
      ...shared,
      members: () => this.#members(),
      onWritten: (counts) => this.rate.add(counts),
      onTrouble,
    });

    this.address = new WriteAddress({
      ...shared,
      intake: this.intake,
      secret: plan.secret,
      isOwnCall,
      // In a copy of production, a task's output reaches the members only if it would do so there.
      comesBack: (cluster, place) =>
        !context.plan.isSandboxed || comesBack(context.plan.productionInflux ?? usualSections, cluster, place),
      holdsProduction: () => this.holdsProduction,
    });
  }

  /** Sends lines that the user has typed. Returns each member's error, which is null if it has accepted them. */
  async write({ members, db, rp, lines }: RequestInput<'data.write'>): Promise<RequestOutput<'data.write'>> {
    const receivers = this.#members().map(({ name }) => name);
    const taken = await this.intake.take(
      { db, rp, body: Buffer.from(lines), precision: 'n', allowsPartial: true },
      { only: members },
    );

    const timeout = pause(typedLinesTimeoutMs, err(`no response within ${typedLinesTimeoutMs / 1_000} s`), {
      ref: false,
    });

    const awaitError = async (name: string): Promise<string | null> => {
      if (!this.#context.plan.members.some((one) => one.name === name)) return `there is no ${name} in this lab`;
      if (!taken.ok) return taken.error;

      const { outcomes, error } = taken.value;
      // If the lab has an InfluxDB, that takes the write for all members.
      const outcome = outcomes.get(name) ?? outcomes.get('influxd');
      if (outcome === undefined || !receivers.includes(name)) return `${name} is not running`;

      const sent = await Promise.race([outcome, timeout]);
      if (!sent.ok) return sent.error;
      return isTaken(sent) ? error : sent.value.body.trim();
    };
    return Promise.all(members.map(async (member) => ({ member, error: await awaitError(member) })));
  }

  /** Call this after the members have stopped, because they write until then. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#store.close();
    this.intake.close();
    this.rate.close();
    this.#agent.destroy();
  }

  #members(): readonly Receiver[] {
    return this.#context.plan.members
      .filter(({ name }) => /^(running|frozen)$/.test(memberState(this.#context, name)?.process ?? ''))
      .map((member) => ({ name: member.name, send: (write) => this.#post(apiOf(member), write) }));
  }

  #labInflux(): LabInflux | null {
    const url = this.#context.plan.data.kind === 'spawn' ? influxUrl(this.#context.plan) : null;
    if (url === null) return null;

    this.#influx ??= new LabInflux(url, this.#context, (write) => this.#post(url, write));
    return this.#influx;
  }

  #post(url: string, { db, rp, lines }: TimedLines): Promise<Sent> {
    const call = { method: 'POST', body: lines, agent: this.#agent, timeoutMs: longestFreezeMs } as const;
    return httpCall(`${url}/write?${new URLSearchParams({ db, rp }).toString()}`, call);
  }
}
