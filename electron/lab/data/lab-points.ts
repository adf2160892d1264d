/** Wires the parts that carry a running lab's points: its store, its intake and its address. */
import { Agent } from 'node:http';
import { setTimeout as pause } from 'node:timers/promises';
import type { TimedLines } from '../../../member/api/lab-store.ts';
import { err } from '../../../member/base/result.ts';
import { comesBack, usualSections } from '../../contract/influx-sections.ts';
import type { RequestInput, RequestOutput } from '../../contract/requests.ts';
import { httpCall } from '../../watch/http-call.ts';
import { memberState } from '../../watch/member-state.ts';
import { isOwnCall } from '../access/own-call.ts';
import { apiOf, type LabContext } from '../lab-context.ts';
import { influxUrl } from '../provisioning/member-config.ts';
import { Intake, isTaken, type Receiver } from './intake.ts';
import { OwnInflux } from './own-influx.ts';
import { OwnRate } from './own-rate.ts';
import { StoreProcess, type AskStore } from './store-process.ts';
import { WriteAddress } from './write-address.ts';
import type { Sent } from './write-queue.ts';

const typedWaitMs = 5_000;
/** A frozen member still reads a write that has timed out here, so a timeout would leave it open whether it has the points. */
const longestFreezeMs = 24 * 3_600_000;

export class LabPoints {
  readonly ask: AskStore;
  readonly intake: Intake;
  readonly address: WriteAddress;
  readonly rate: OwnRate;
  /** True from the first point of production's data until the lab stops. */
  holdsProduction = false;
  readonly #context: LabContext;
  readonly #store: StoreProcess;
  // With a timeout, an idle connection is closed here before the receiver closes it under a write.
  readonly #agent = new Agent({ keepAlive: true, timeout: 4_000 });
  #influx: OwnInflux | null = null;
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
    this.rate = new OwnRate((own) => {
      const { own: _before, ...data } = state.state.data;
      state.changeRoutinely({ part: 'data', value: own === undefined ? data : { ...data, own } });
    });
    const shared = { store: this.ask, influx: () => this.#ownInflux() };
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
      comesBack: (cluster, place) =>
        !context.plan.isSandboxed || comesBack(context.plan.productionInflux ?? usualSections, cluster, place),
      holdsProduction: () => this.holdsProduction,
    });
  }

  /** Sends lines that the user has typed. */
  async write({ members, db, rp, lines }: RequestInput<'data.write'>): Promise<RequestOutput<'data.write'>> {
    const takers = this.#members().map(({ name }) => name);
    const taken = await this.intake.take(
      { db, rp, body: Buffer.from(lines), precision: 'n', allowsPartial: true },
      { only: members },
    );
    const late = pause(typedWaitMs, err(`no response within ${typedWaitMs / 1_000} s`), { ref: false });
    const errorOf = async (name: string): Promise<string | null> => {
      if (!this.#context.plan.members.some((one) => one.name === name)) return `there is no ${name} in this lab`;
      if (!taken.ok) return taken.error;
      const { outcomes, error } = taken.value;
      const outcome = outcomes.get(name) ?? outcomes.get('influxd');
      if (outcome === undefined || !takers.includes(name)) return `${name} is not running`;
      const sent = await Promise.race([outcome, late]);
      return isTaken(sent) ? error : sent.ok ? sent.value.body.trim() : sent.error;
    };
    return Promise.all(members.map(async (member) => ({ member, error: await errorOf(member) })));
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

  #ownInflux(): OwnInflux | null {
    const url = this.#context.plan.data.kind === 'spawn' ? influxUrl(this.#context.plan) : null;
    return url === null
      ? null
      : (this.#influx ??= new OwnInflux(url, this.#context, (write) => this.#post(url, write)));
  }

  #post(url: string, { db, rp, lines }: TimedLines): Promise<Sent> {
    const call = { method: 'POST', body: lines, agent: this.#agent, timeoutMs: longestFreezeMs } as const;
    return httpCall(`${url}/write?${new URLSearchParams({ db, rp }).toString()}`, call);
  }
}
