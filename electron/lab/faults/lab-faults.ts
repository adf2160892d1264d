/** Causes and heals faults in a lab's processes, links, clocks, inbox and data. */
import { ok, type Result } from '../../../member/base/errors/result.ts';
import { inboxCommand, type InboxFault } from '../../contract/inbox-faults.ts';
import { samplePlace } from '../../contract/lab-series.ts';
import { memberCommand, memberSentence, type MemberChange } from '../../contract/member-faults.ts';
import type { RequestInput, RequestOutput } from '../../contract/requests.ts';
import { commandLine, shellWord } from '../../contract/shell-word.ts';
import type { LabMember } from '../../contract/state.ts';
import type { Incident } from '../../contract/sample-data.ts';
import type { LinkSettings } from '../../../member/api/link-settings.ts';
import { findMember } from '../provisioning/plan.ts';
import { processAfter, undoneText, type ProcessFault } from './fault-registry.ts';
import { causeFault } from './process-faults.ts';
import { endpointOf, showFaults } from '../lab-context.ts';
import { failure, noSuchMember, type LabError } from '../lab-error.ts';
import { memberState } from '../../watch/member-state.ts';
import { sendTestAlert } from '../test-alert.ts';
import type { LabCore } from '../lab-core.ts';
import { linkCommands, type Direction } from '../../contract/link-faults.ts';

export class LabFaults {
  private readonly lab: LabCore;

  constructor(lab: LabCore) {
    this.lab = lab;
  }

  startMember(name: string): Promise<Result<void, LabError>> {
    return this.lab.act(`kapacitor-lab fault start ${name}`, (running) => running.startMember(name));
  }

  crash(name: string): Promise<Result<void, LabError>> {
    return this.fault('crash', name);
  }

  freeze(name: string): Promise<Result<void, LabError>> {
    return this.fault('freeze', name);
  }

  stopMember(name: string): Promise<Result<void, LabError>> {
    return this.fault('stop', name);
  }

  async thaw(name: string): Promise<Result<void, LabError>> {
    if (this.isAlready(name, 'running')) return ok(undefined);

    return this.lab.act(`kapacitor-lab fault thaw ${name}`, async ({ context }) => {
      const thawed = context.supervisor.thaw(name);
      return thawed.ok ? thawed : failure(this.errorCodeFor(name), thawed.error);
    });
  }

  /** Null `settings` heal the links. */
  linkFault(links: readonly Direction[], settings: LinkSettings | null): Promise<Result<void, LabError>> {
    return this.lab.act(linkCommands(links, settings), async (running) => {
      const names = links.flatMap(({ from, to }) => [from, to]);
      const unknown = names.find((name) => memberState(this.lab, name) === undefined);
      if (unknown !== undefined) return noSuchMember(unknown);

      const loop = links.find(({ from, to }) => from === to);
      if (loop !== undefined) return failure('invalid-input', `${loop.from} has no link to itself`);
      if (this.lab.plan.engine.kind === 'path')
        return failure('refused', 'link faults work only with the bundled member');

      running.context.faults.setLinks(links, settings, Date.now());
      running.faultsChanged();
      return ok(undefined);
    });
  }

  /** Sets a member's clock wrong or right, or cuts or restores its data. */
  memberFault(name: string, change: MemberChange): Promise<Result<void, LabError>> {
    return this.lab.act(memberCommand(name, change), async (running) => {
      if (memberState(this.lab, name) === undefined) return noSuchMember(name);
      if (this.lab.plan.engine.kind === 'path')
        return failure('refused', 'faults of the clock and of the data work only with the bundled member');

      running.context.faults.setMember(name, change, Date.now());
      running.faultsChanged();
      return ok(undefined);
    });
  }

  /** A null `member` stands for all members. A null `fault` heals the inbox. */
  inboxFault(member: string | null, fault: InboxFault | null): Promise<Result<void, LabError>> {
    return this.lab.act(inboxCommand(fault, member), async ({ context }) => {
      if (member !== null && memberState(this.lab, member) === undefined) return noSuchMember(member);
      if (member !== null && this.lab.plan.engine.kind === 'path')
        return failure(
          'refused',
          "only the bundled member tells the inbox who is calling, so it can't fail for just one",
        );
      if (member !== null && fault === null && context.faults.inboxFault(null) !== null)
        return failure('wrong-state', 'the inbox fails for all members; heal it with kapacitor-lab fault inbox ok');

      context.faults.setInbox(member, fault, Date.now());
      showFaults(context);
      return ok(undefined);
    });
  }

  /** Undoes the most recent active fault. Returns a description of what was undone, or null if no fault is active. */
  async undo(): Promise<Result<string | null, LabError>> {
    const { running } = this.lab;
    if (running === null) return ok(null);

    const undo = running.context.faults.takeLast();
    if (undo === null) return ok(null);

    if (undo.kind === 'links') {
      running.context.faults.restoreLinks(undo.links, Date.now());
      running.faultsChanged();
      return ok(undoneText(undo.links));
    }

    if (undo.kind === 'member') {
      running.context.faults.restoreMember(undo.name, undo.previous, Date.now());
      running.faultsChanged();
      return ok(memberSentence(undo.name, undo.previous));
    }

    if (undo.kind === 'inbox') {
      running.context.faults.restoreInbox(undo.previous, Date.now());
      showFaults(running.context);
      return ok(undo.previous.size === 0 ? 'The inbox works again.' : 'The inbox has its earlier fault again.');
    }

    const healed = await this.healMember(undo.name);
    return healed.ok
      ? ok(`${undo.name} ${undo.fault === 'freeze' ? 'has been thawed' : 'has been restarted'}.`)
      : healed;
  }

  /** Ends all faults, and thaws or starts members that are down. Returns the number of faults healed. */
  async heal(): Promise<Result<number, LabError>> {
    return this.lab.act('kapacitor-lab fault heal', async (running) => {
      const healed = this.lab.store.state.faults.length;
      running.context.faults.clear(Date.now());
      running.faultsChanged();

      const { supervisor } = running.context;
      const names = [...this.lab.store.state.members.map(({ name }) => name), 'influxd'];
      const down = names.filter((name) => /^(frozen|crashed|stopped|failed)$/.test(supervisor.info(name)?.state ?? ''));
      const results = await Promise.all(down.map((name) => this.healMember(name)));

      for (const result of results) if (!result.ok) return result;
      return ok(healed);
    });
  }

  incident(host: string, incident: Incident | null): Promise<Result<RequestOutput<'data.incident'>, LabError>> {
    return this.lab.act(`kapacitor-lab fault incident ${shellWord(host)} ${incident ?? 'none'}`, (running) =>
      running.data.incident(host, incident),
    );
  }

  /** Starts a described series, or stops it if `text` is null. */
  series({ name, text, seconds, ...place }: RequestInput<'data.series'>): Promise<Result<void, LabError>> {
    if (text === null)
      return this.lab.act(`kapacitor-lab data stop ${name}`, async ({ data }) => data.stopSeries(name));

    const { db = samplePlace.db, rp = samplePlace.rp } = place;
    const flags = db === samplePlace.db && rp === samplePlace.rp ? [] : ['--dbrp', `${db}.${rp}`];
    return this.lab.act(commandLine('kapacitor-lab', 'data', 'write', `${name}.series`, ...flags), async ({ data }) =>
      data.startSeries({ name, text, db, rp }, seconds),
    );
  }

  pauseData({ isPaused }: { readonly isPaused: boolean }): Promise<Result<void, LabError>> {
    return this.lab.act(`kapacitor-lab data ${isPaused ? 'pause' : 'resume'}`, ({ data }) =>
      data.setPaused({ isPaused }),
    );
  }

  testAlert(topic: string, name: string): Promise<Result<void, LabError>> {
    return this.lab.act(`kapacitor-lab fault alert ${shellWord(topic)} ${name}`, async (running) => {
      const member = findMember(running.context.plan, name);
      if (member === undefined) return noSuchMember(name);

      const sent = await sendTestAlert(
        endpointOf(running.context.plan, member),
        topic,
        BigInt(Date.now()) * 1_000_000n,
      );
      return sent.ok ? sent : failure('refused', sent.error);
    });
  }

  private healMember(name: string): Promise<Result<void, LabError>> {
    const state = this.lab.running?.context.supervisor.info(name)?.state;
    return state === 'frozen' ? this.thaw(name) : this.startMember(name);
  }

  /** Asking for the state that a process has is no error. The user may have double-clicked a button. */
  private isAlready(name: string, process: LabMember['process']): boolean {
    return this.lab.isUp && memberState(this.lab, name)?.process === process;
  }

  private async fault(fault: ProcessFault, name: string): Promise<Result<void, LabError>> {
    if (this.isAlready(name, processAfter[fault])) return ok(undefined);

    return this.lab.act(`kapacitor-lab fault ${fault} ${name}`, async ({ context }) => {
      const done = await causeFault(context, name, fault);
      return done.ok ? done : failure(this.errorCodeFor(name), done.error);
    });
  }

  private errorCodeFor(name: string): LabError['code'] {
    return memberState(this.lab, name) === undefined ? 'not-found' : 'wrong-state';
  }
}
