/** Reads a lab's inbox, and decides which alerts are redirected to it. */
import { ok, type Result } from '../../../member/base/errors/result.ts';
import { shellWord } from '../../contract/shell-word.ts';
import type { InboxPage } from '../../contract/inbox.ts';
import type { InfluxSections } from '../../contract/influx-sections.ts';
import type { ImportTarget } from '../../contract/requests.ts';
import { ownerUrl } from '../lab-context.ts';
import { failure, type LabError } from '../lab-error.ts';
import { foreignEngineCatchesNothing, foreignEngineSends } from '../provisioning/plan.ts';
import type { LabCore } from '../lab-core.ts';

export class LabInbox {
  private readonly lab: LabCore;

  constructor(lab: LabCore) {
    this.lab = lab;
  }

  /**
   * Call this before copying definitions from another Kapacitor into this lab. From then on, the lab sends all its
   * alerts to its own inbox, so that nobody is alerted by both that Kapacitor and the lab. Every member must be
   * running, because each one receives the tasks. `from` is the source's URL, without credentials.
   */
  async prepareImport(from: string, productionInflux?: InfluxSections): Promise<Result<ImportTarget, LabError>> {
    return this.lab.act(`kapacitor-lab import --from ${shellWord(from)}`, async (running) => {
      const { plan } = running.context;
      if (plan.engine.kind === 'path') return failure('refused', foreignEngineSends(plan.dir));

      const away = this.lab.store.state.members.find(({ process }) => process !== 'running');
      if (away !== undefined)
        return failure('wrong-state', `${away.name} is ${away.process}; kapacitor-lab fault heal brings it back`);

      const redirected = await running.redirectAlerts({
        isSandboxed: true,
        isSandboxLiftable: false,
        ...(productionInflux && { productionInflux }),
      });
      if (!redirected.ok) return redirected;
      return ok({ members: plan.members.map((member) => ({ name: member.name, api: ownerUrl(plan, member.api) })) });
    });
  }

  /**
   * If `isOn` is true, alerts that would leave this computer go to the inbox instead. If false, they go to their real
   * targets again.
   */
  async redirectOutsideAlerts(isOn: boolean): Promise<Result<void, LabError>> {
    return this.lab.act(`kapacitor-lab inbox ${isOn ? 'on' : 'off'}`, async (running) => {
      const { engine, isSandboxed, isSandboxLiftable } = running.context.plan;
      if (engine.kind === 'path') return failure('refused', foreignEngineCatchesNothing);

      // A sandboxed lab may send only to its inbox. That can be lifted only if it is due to an untrusted folder.
      const hasUntrustedFolder = isSandboxLiftable === true;
      if (!isOn && hasUntrustedFolder)
        return failure(
          'refused',
          'the open folder is not trusted yet, so none of its alerts may reach the real targets',
        );
      if (!isOn && isSandboxed)
        return failure('refused', 'this lab holds copied tasks, so none of its alerts may reach the real targets');

      return running.redirectAlerts({ redirectsOutsideAlerts: isOn });
    });
  }

  /** Inbox deliveries after this sequence number, oldest first. */
  after(seq: number): InboxPage {
    return this.lab.running?.inboxAfter(seq) ?? { first: 0, deliveries: [] };
  }

  showAll(): void {
    this.lab.running?.showWholeInbox();
  }

  /** Empties the inbox by hiding all deliveries so far. If `isEmpty` is false, shows them again. */
  async empty(isEmpty: boolean): Promise<Result<void, LabError>> {
    return this.lab.act(`kapacitor-lab inbox ${isEmpty ? 'empty' : 'restore'}`, (running) => {
      running.setInbox({ isEmpty });
      return Promise.resolve(ok(undefined));
    });
  }
}
