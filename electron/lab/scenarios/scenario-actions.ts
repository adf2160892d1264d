/** Carries out a scenario's actions, and remembers what to restore when the user leaves the scenario. */
import { healthyLink, type LinkSettings } from '../../../member/api/link-settings.ts';
import { ok, type Result } from '../../../member/base/errors/result.ts';
import { inboxFaultOf } from '../../contract/inbox-faults.ts';
import type { MemberChange } from '../../contract/member-faults.ts';
import { shareTasksPath, withSharing } from '../../contract/script-sharing.ts';
import type { ActiveFault } from '../../contract/state.ts';
import { isIncidentRule, rulesTopic } from '../../contract/shipped-rules.ts';
import { isPaused } from '../../contract/stoppage.ts';
import type { Lab } from '../lab.ts';
import { failure, type LabError } from '../lab-error.ts';
import { AlertActions } from './alert-actions.ts';
import type { LessonFiles } from './allowed-commands.ts';
import { CommandActions } from './command-actions.ts';
import { measureFigure } from './figures.ts';
import { inOrder, type Done } from './in-order.ts';
import { MemberActions } from './member-actions.ts';
import { endOpenAlerts, type Departing } from './open-alerts.ts';
import { OptionActions } from './option-actions.ts';
import type { LabAction, ScenarioInput } from './scenario-machine.ts';
import type { Direction } from '../../contract/link-faults.ts';

const nothingToDo = Promise.resolve(ok(undefined));

type Having<Key extends string> = Key extends unknown ? Record<Key, unknown> : never;
type PlainAction = Exclude<
  LabAction,
  Having<'run' | 'undo' | 'set' | 'options' | 'lone' | 'clusters' | 'latency' | 'loss' | 'measure'>
>;

export class ScenarioActions {
  private readonly lab: Lab;
  private readonly startedAt = Date.now();
  private readonly members: MemberActions;
  private readonly options: OptionActions;
  readonly commands: CommandActions;
  /** The names of the series that the scenario has started. The user's own go on. */
  private readonly series = new Set<string>();
  readonly alerts: AlertActions;
  /** Null until the scenario changes the redundancy. */
  private redundancyBefore: number | null = null;
  /** What `share-script-handlers` was on each member whose value the scenario has changed. */
  private readonly sharedBefore = new Map<string, boolean>();

  constructor(lab: Lab, files: LessonFiles) {
    this.lab = lab;
    this.members = new MemberActions(lab);
    this.options = new OptionActions(lab);
    this.commands = new CommandActions(lab, this.members, files);
    this.alerts = new AlertActions(lab);
  }

  /** Whether the scenario has changed settings or clusters, which a lab keeps when it stops. */
  get hasLastingChanges(): boolean {
    const { members, options, commands, redundancyBefore, lab } = this;
    const hasOtherRedundancy = redundancyBefore !== null && redundancyBefore !== lab.plan.redundancy;
    return hasOtherRedundancy || members.hasChanged || options.hasChanged || commands.hasChanged;
  }

  /** `report` gets what the action has printed or measured. */
  async perform(action: LabAction, report: (input: ScenarioInput) => void): Done {
    if ('run' in action) return this.commands.run(action, (command) => report({ kind: 'printed', command }));
    if ('undo' in action)
      return inOrder([() => this.endAlerts([this.commands.departing]), () => this.commands.putBack()]);
    if ('set' in action) return this.options.set(action);
    if ('options' in action) return this.options.setOnly(action.options);
    if ('lone' in action) return this.members.startLone(action.lone);
    if ('clusters' in action) return this.members.regroup(action.clusters);
    if ('latency' in action) {
      const { between, delay, jitter = 0 } = action.latency;
      return this.disturb([between], { delayMs: delay, jitterMs: jitter });
    }
    if ('loss' in action) return this.disturb([action.loss.between], { loss: action.loss.percent / 100 });
    if (!('measure' in action)) return this.change(action);

    const values = await measureFigure(this.lab, this.members, action.measure);
    if (values.ok)
      report({ kind: 'measured', figure: { of: action.measure.of, label: action.as, values: values.value } });
    return values;
  }

  private change(action: PlainAction): Done {
    const { lab } = this;
    if ('heal' in action) return this.heal(action.heal);
    if ('inbox' in action) return lab.faults.inboxFault(action.for ?? null, inboxFaultOf(action.inbox, action.delay));
    if ('incident' in action) return this.setIncident(action.incident);
    if ('series' in action) {
      const { name, text } = action.series;
      return text === undefined ? this.stopSeries(name) : this.startSeries(name, text);
    }

    if ('crash' in action) return lab.faults.crash(action.crash);
    if ('freeze' in action) return lab.faults.freeze(action.freeze);
    if ('thaw' in action) return lab.faults.thaw(action.thaw);
    if ('stop' in action) return lab.faults.stopMember(action.stop);
    if ('start' in action) return lab.faults.startMember(action.start);
    if ('no-data' in action) return lab.faults.memberFault(action['no-data'], { isDataCut: true });
    if ('clock' in action) {
      const { member, ahead = 0, behind = 0 } = action.clock;
      return lab.faults.memberFault(member, { clockAheadMs: ahead - behind });
    }

    if ('cut' in action) return this.disturb([action.cut], { cut: true });
    if ('isolate' in action) return this.split([action.isolate]);
    if ('split' in action) return this.split(action.split);
    if ('links' in action) return this.setLinks(action.links);

    if ('resume' in action) return this.resumeData();
    if ('add' in action) return this.members.add();
    if ('remove' in action) return lab.members.remove(action.remove);
    if ('redundancy' in action) {
      this.redundancyBefore ??= lab.plan.redundancy;
      return lab.config.setOwners({ redundancy: action.redundancy });
    }
    if ('share-script-handlers' in action) return this.shareHandlers(action['share-script-handlers']);

    const { alerts } = this;
    if ('define' in action) return alerts.define(action.define);
    if ('silence' in action) return alerts.silence(action.silence);
    if ('notify' in action) return alerts.notify(action.notify);
    if ('group' in action) return alerts.group(action.group);
    if ('explain' in action) return alerts.explain(action.explain);
    if ('enable' in action) return alerts.switchTask(action.enable, { isEnabled: true });
    return alerts.switchTask(action.disable, { isEnabled: false });
  }

  /** Restores the lab to how it was before the scenario, and heals all faults. */
  async putBack(): Promise<Result<void, LabError>> {
    const steps: (() => Done)[] = [
      () => this.healAll(),
      () => this.endAlerts([this.commands.departing, this.alerts.departing]),
      () => this.commands.putBack(),
      () => this.members.putBack(),
      () => this.putBackSettings(),
      () => this.setSharing((name) => this.sharedBefore.get(name)),
      () => this.alerts.putBack(),
    ];
    return inOrder(steps);
  }

  putBackSettings(): Done {
    return inOrder([() => this.restoreRedundancy(), () => this.options.setOnly([])]);
  }

  private endAlerts(parts: readonly Departing[]): Done {
    const all = { tasks: parts.flatMap(({ tasks }) => tasks), topics: parts.flatMap(({ topics }) => topics) };
    return endOpenAlerts(this.lab, all, this.startedAt);
  }

  private restoreRedundancy(): Done {
    const redundancy = this.redundancyBefore;
    return redundancy === null ? nothingToDo : this.lab.config.setOwners({ redundancy });
  }

  private setIncident({ host, kind }: Extract<LabAction, { incident: unknown }>['incident']): Done {
    const steps: (() => Done)[] = [() => this.resumeData()];
    if (isIncidentRule(kind)) {
      // The lab would add the task and a handler too, but then they would stay after the scenario.
      steps.push(() => this.alerts.define(kind));
      steps.push(() => this.alerts.notify(rulesTopic));
    }
    steps.push(() => this.lab.faults.incident(host, kind === 'none' ? null : kind));

    return inOrder(steps);
  }

  private async shareHandlers(isOn: boolean): Done {
    if (isOn) return this.setSharing(() => true);

    for (const { name } of this.lab.store.state.members) {
      const read = await this.lab.config.read(name);
      const sharesTasks = read.ok && read.value.values[shareTasksPath]?.text === 'true';
      if (!sharesTasks) continue;

      const advice = 'switch it off in Configuration first';
      return failure('wrong-state', `${name} has share-tasks, which also shares the handlers in scripts; ${advice}`);
    }

    return this.setSharing(() => false);
  }

  /** Leaves a member alone if `wantedOn` gives undefined for it. */
  private async setSharing(wantedOn: (member: string) => boolean | undefined): Done {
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
    return nothingToDo;
  }

  private heal(what: Extract<LabAction, { heal: unknown }>['heal']): Done {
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
    const isHealthy = faults.length === 0 && members.every(({ process }) => process === 'running');

    const steps: (() => Done)[] = [() => this.resumeData()];
    for (const { host, incident } of data.hosts) {
      if (incident !== null) steps.push(() => this.lab.faults.incident(host, null));
    }
    for (const name of this.series) steps.push(() => this.stopSeries(name));
    if (!isHealthy) steps.push(() => this.lab.faults.heal());

    return inOrder(steps);
  }

  private startSeries(name: string, text: string): Done {
    this.series.add(name);
    return this.lab.faults.series({ name, text });
  }

  private stopSeries(name: string): Done {
    const { series = [] } = this.lab.store.state;
    const isPlaying = series.some((playing) => playing.name === name);
    return isPlaying ? this.lab.faults.series({ name, text: null }) : nothingToDo;
  }

  private resumeData(): Done {
    return isPaused(this.lab.store.state.data) ? this.lab.faults.pauseData({ isPaused: false }) : nothingToDo;
  }

  private healMembers(kind: ActiveFault['kind'], change: MemberChange): Done {
    const names = this.lab.store.state.faults.flatMap((fault) => (fault.kind === kind ? fault.members : []));
    return inOrder(names.map((name) => () => this.lab.faults.memberFault(name, change)));
  }

  private healLinks(): Done {
    const { links } = this.lab.store.state;
    return links.length === 0 ? nothingToDo : this.lab.faults.linkFault(links, null);
  }

  /** Cuts the links between these members and all others. */
  private split(side: readonly string[]): Done {
    const rest = this.lab.store.state.members.map(({ name }) => name).filter((name) => !side.includes(name));
    return this.disturb(
      side.flatMap((name) => rest.map((other) => [name, other])),
      { cut: true },
    );
  }

  private disturb(pairs: readonly (readonly string[])[], fault: Partial<LinkSettings>): Done {
    const links = pairs.flatMap(([a = '', b = '']): Direction[] => [
      { from: a, to: b },
      { from: b, to: a },
    ]);
    return this.lab.faults.linkFault(links, { ...healthyLink, ...fault });
  }

  /** Gives exactly these links their faults, and heals the others. */
  private setLinks(links: Extract<LabAction, { links: unknown }>['links']): Done {
    const { faults, store } = this.lab;
    const others = store.state.links.filter((one) => !links.some(({ from, to }) => from === one.from && to === one.to));

    const steps: (() => Done)[] = [];
    if (others.length > 0) steps.push(() => faults.linkFault(others, null));
    for (const { from, to, ...settings } of links) steps.push(() => faults.linkFault([{ from, to }], settings));

    return inOrder(steps);
  }
}
