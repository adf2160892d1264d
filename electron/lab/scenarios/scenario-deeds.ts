/** Carries out a scenario's actions, and remembers what to restore when the user leaves the scenario. */
import { healthyLink } from '../../../member/api/link-settings.ts';
import { ok, type Result } from '../../../member/base/result.ts';
import { inboxFaultOf } from '../../contract/inbox-faults.ts';
import type { MemberChange } from '../../contract/member-faults.ts';
import { shareTasksPath, withSharing } from '../../contract/script-sharing.ts';
import type { ActiveFault } from '../../contract/state.ts';
import { isIncidentRule, rulesTopic } from '../../contract/shipped-rules.ts';
import { isPaused } from '../../contract/stoppage.ts';
import type { Lab } from '../lab.ts';
import { failure, type LabError } from '../lab-error.ts';
import { AlertDeeds, inOrder, type Done } from './alert-deeds.ts';
import type { Deed } from './scenario-machine.ts';
import type { Direction } from '../../contract/link-faults.ts';

const nothing = Promise.resolve(ok(undefined));

export class ScenarioDeeds {
  private readonly lab: Lab;
  private readonly added = new Set<string>();
  /** The names of the series that the scenario has started. The user's own go on. */
  private readonly series = new Set<string>();
  readonly alerts: AlertDeeds;
  private redundancy: number | null = null;
  /** What `share-script-handlers` was on each member whose value the scenario has changed. */
  private readonly sharedBefore = new Map<string, boolean>();

  constructor(lab: Lab) {
    this.lab = lab;
    this.alerts = new AlertDeeds(lab);
  }

  perform(deed: Deed): Done {
    const { lab } = this;
    if ('heal' in deed) return this.heal(deed.heal);
    if ('inbox' in deed) return lab.faults.inboxFault(deed.for ?? null, inboxFaultOf(deed.inbox, deed.delay));
    if ('incident' in deed) {
      const { host, kind } = deed.incident;
      const raise = (): Done => lab.faults.incident(host, kind === 'none' ? null : kind);
      // The lab would add the task and a handler too, but then they would stay after the scenario.
      const readied = isIncidentRule(kind)
        ? [() => this.alerts.define(kind), () => this.alerts.notify(rulesTopic)]
        : [];
      return inOrder([() => this.resumeData(), ...readied, raise]);
    }
    if ('series' in deed) return this.write(deed.series.name, deed.series.text);
    if ('crash' in deed) return lab.faults.crash(deed.crash);
    if ('freeze' in deed) return lab.faults.freeze(deed.freeze);
    if ('thaw' in deed) return lab.faults.thaw(deed.thaw);
    if ('stop' in deed) return lab.faults.stopMember(deed.stop);
    if ('start' in deed) return lab.faults.startMember(deed.start);
    if ('no-data' in deed) return lab.faults.memberFault(deed['no-data'], { isDataCut: true });
    if ('clock' in deed) {
      const { member, ahead = 0, behind = 0 } = deed.clock;
      return lab.faults.memberFault(member, { clockAheadMs: ahead - behind });
    }
    if ('cut' in deed) return this.cut([deed.cut]);
    if ('isolate' in deed) return this.split([deed.isolate]);
    if ('split' in deed) return this.split(deed.split);
    if ('links' in deed) return this.setLinks(deed.links);
    if ('resume' in deed) return this.resumeData();
    if ('add' in deed) return this.add();
    if ('remove' in deed) return lab.members.remove(deed.remove);
    if ('redundancy' in deed) {
      this.redundancy ??= lab.plan.redundancy;
      return lab.config.setOwners({ redundancy: deed.redundancy });
    }
    if ('share-script-handlers' in deed) return this.shareHandlers(deed['share-script-handlers']);
    const { alerts } = this;
    if ('define' in deed) return alerts.define(deed.define);
    if ('silence' in deed) return alerts.silence(deed.silence);
    if ('notify' in deed) return alerts.notify(deed.notify);
    if ('group' in deed) return alerts.group(deed.group);
    if ('explain' in deed) return alerts.explain(deed.explain);
    return 'enable' in deed ? alerts.switchTask(deed.enable, true) : alerts.switchTask(deed.disable, false);
  }

  /** Restores the lab to how it was before the scenario, and heals all faults. */
  async putBack(): Promise<Result<void, LabError>> {
    const there = (name: string): boolean => this.lab.store.state.members.some((member) => member.name === name);
    const steps: (() => Done)[] = [
      () => this.healAll(),
      ...[...this.added].filter(there).map((name) => () => this.lab.members.remove(name)),
      () => (this.redundancy === null ? nothing : this.lab.config.setOwners({ redundancy: this.redundancy })),
      () => this.share((name) => this.sharedBefore.get(name)),
      () => this.alerts.putBack(),
    ];
    return inOrder(steps);
  }

  private async shareHandlers(isOn: boolean): Done {
    for (const { name } of isOn ? [] : this.lab.store.state.members) {
      const read = await this.lab.config.read(name);
      if (read.ok && read.value.values[shareTasksPath]?.text === 'true')
        return failure(
          'wrong-state',
          `${name} has share-tasks, which also shares the handlers in scripts; switch it off in Configuration first`,
        );
    }
    return this.share(() => isOn);
  }

  /** Leaves a member alone if `wantedOn` gives undefined for it. */
  private async share(wantedOn: (member: string) => boolean | undefined): Done {
    for (const { name } of this.lab.store.state.members) {
      const isOn = wantedOn(name);
      if (isOn === undefined) continue;
      const read = await this.lab.config.read(name);
      if (!read.ok) return read;
      const text = withSharing(read.value, isOn);
      if (text === null) continue;
      if (!this.sharedBefore.has(name)) this.sharedBefore.set(name, !isOn);
      const applied = await this.lab.config.apply(name, text);
      if (!applied.ok) return applied;
    }
    return nothing;
  }

  private heal(what: Extract<Deed, { heal: unknown }>['heal']): Done {
    switch (what) {
      case 'all':
        return inOrder([() => this.healAll(), () => this.alerts.endSilences()]);
      case 'faults':
        return this.healAll();
      case 'links':
        return this.healLinks();
      case 'inbox':
        return this.lab.faults.inboxFault(null, null);
      case 'clocks':
        return this.healMembers('clock', { clockAheadMs: 0 });
      case 'data':
        return this.healMembers('no-data', { isDataCut: false });
      case 'silences':
        return this.alerts.endSilences();
    }
  }

  private async healAll(): Promise<Result<void, LabError>> {
    const { data, faults, members } = this.lab.store.state;
    const hot = data.hosts.filter(({ incident }) => incident !== null);
    const isWhole = faults.length === 0 && members.every(({ process }) => process === 'running');
    return inOrder([
      () => this.resumeData(),
      ...hot.map(
        ({ host }) =>
          () =>
            this.lab.faults.incident(host, null),
      ),
      ...[...this.series].map((name) => () => this.write(name, undefined)),
      () => (isWhole ? nothing : this.lab.faults.heal()),
    ]);
  }

  private write(name: string, text: string | undefined): Done {
    if (text !== undefined) this.series.add(name);
    else if (this.lab.store.state.series?.some((one) => one.name === name) !== true) return nothing;
    return this.lab.faults.series({ name, text: text ?? null });
  }

  private resumeData(): Done {
    return isPaused(this.lab.store.state.data) ? this.lab.faults.pauseData(false) : nothing;
  }

  private healMembers(kind: ActiveFault['kind'], change: MemberChange): Done {
    const names = this.lab.store.state.faults.flatMap((fault) => (fault.kind === kind ? fault.members : []));
    return inOrder(names.map((name) => () => this.lab.faults.memberFault(name, change)));
  }

  private healLinks(): Done {
    const { links } = this.lab.store.state;
    return links.length === 0 ? nothing : this.lab.faults.linkFault(links, null);
  }

  private split(side: readonly string[]): Done {
    const rest = this.lab.store.state.members.map(({ name }) => name).filter((name) => !side.includes(name));
    return this.cut(side.flatMap((name) => rest.map((other) => [name, other])));
  }

  private cut(pairs: readonly (readonly string[])[]): Done {
    const links = pairs.flatMap(([a = '', b = '']): Direction[] => [
      { from: a, to: b },
      { from: b, to: a },
    ]);
    return this.lab.faults.linkFault(links, { ...healthyLink, cut: true });
  }

  private setLinks(links: Extract<Deed, { links: unknown }>['links']): Done {
    const { faults, store } = this.lab;
    const others = store.state.links.filter((one) => !links.some(({ from, to }) => from === one.from && to === one.to));
    return inOrder([
      () => (others.length === 0 ? nothing : faults.linkFault(others, null)),
      ...links.map(
        ({ from, to, ...settings }) =>
          () =>
            faults.linkFault([{ from, to }], settings),
      ),
    ]);
  }

  private async add(): Done {
    const added = await this.lab.members.add();
    if (added.ok) this.added.add(added.value);
    return added;
  }
}
