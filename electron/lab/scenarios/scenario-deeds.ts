/** Carries out a scenario's actions, and remembers what to restore when the user leaves the scenario. */
import { healthyLink } from '../../../member/api/link-settings.ts';
import { ok, type Result } from '../../../member/base/result.ts';
import { isObject } from '../../../member/base/shape.ts';
import { jsonOf } from '../../clusters/http-call.ts';
import { inboxFaultOf } from '../../contract/inbox-faults.ts';
import { shellWord } from '../../contract/shell-word.ts';
import type { Direction } from '../faults/fault-book.ts';
import type { Lab } from '../lab.ts';
import { failure, type LabError } from '../lab-error.ts';
import type { Deed } from './scenario-machine.ts';

type Done = Promise<Result<unknown, LabError>>;
const nothing = Promise.resolve(ok(undefined));

export class ScenarioDeeds {
  private readonly lab: Lab;
  private readonly added = new Set<string>();
  /** Whether each task was enabled before the scenario toggled it. */
  private readonly tasks = new Map<string, boolean>();
  private redundancy: number | null = null;

  constructor(lab: Lab) {
    this.lab = lab;
  }

  perform(deed: Deed): Done {
    const { lab } = this;
    if ('heal' in deed && deed.heal === 'inbox') return lab.faults.inboxFault(null, null);
    if ('heal' in deed) return deed.heal === 'all' ? this.healAll() : this.healLinks();
    if ('inbox' in deed) return lab.faults.inboxFault(deed.for ?? null, inboxFaultOf(deed.inbox, deed.delay));
    if ('incident' in deed) {
      const { host, kind } = deed.incident;
      return lab.faults.incident(host, kind === 'none' ? null : kind);
    }
    if ('crash' in deed) return lab.faults.crash(deed.crash);
    if ('freeze' in deed) return lab.faults.freeze(deed.freeze);
    if ('thaw' in deed) return lab.faults.thaw(deed.thaw);
    if ('stop' in deed) return lab.faults.stopMember(deed.stop);
    if ('start' in deed) return lab.faults.startMember(deed.start);
    if ('cut' in deed) return this.cut([deed.cut]);
    if ('isolate' in deed) return this.cut(this.others(deed.isolate).map((other) => [deed.isolate, other]));
    if ('links' in deed) return this.setLinks(deed.links);
    if ('add' in deed) return this.add();
    if ('remove' in deed) return lab.members.remove(deed.remove);
    if ('redundancy' in deed) {
      this.redundancy ??= lab.plan.redundancy;
      return lab.config.setRedundancy(deed.redundancy);
    }
    return 'enable' in deed ? this.switchTask(deed.enable, true) : this.switchTask(deed.disable, false);
  }

  /** Restores the lab to how it was before the scenario, and heals all faults. */
  async putBack(): Promise<Result<void, LabError>> {
    const there = (name: string): boolean => this.lab.store.state.members.some((member) => member.name === name);
    const steps: (() => Done)[] = [
      () => this.healAll(),
      ...[...this.added].filter(there).map((name) => () => this.lab.members.remove(name)),
      () => (this.redundancy === null ? nothing : this.lab.config.setRedundancy(this.redundancy)),
      ...[...this.tasks].map(
        ([task, wasEnabled]) =>
          () =>
            this.switchTask(task, wasEnabled),
      ),
    ];
    return inOrder(steps);
  }

  private async healAll(): Promise<Result<void, LabError>> {
    const { data, faults, members } = this.lab.store.state;
    const hot = data.hosts.filter(({ incident }) => incident !== null);
    const isWhole = faults.length === 0 && members.every(({ process }) => process === 'running');
    return inOrder([
      ...hot.map(
        ({ host }) =>
          () =>
            this.lab.faults.incident(host, null),
      ),
      () => (isWhole ? nothing : this.lab.faults.heal()),
    ]);
  }

  private healLinks(): Done {
    const { links } = this.lab.store.state;
    return links.length === 0 ? nothing : this.lab.faults.linkFault(links, null);
  }

  private others(name: string): string[] {
    return this.lab.store.state.members.map((member) => member.name).filter((other) => other !== name);
  }

  private cut(pairs: readonly (readonly string[])[]): Done {
    const links = pairs.flatMap(([a = '', b = '']): Direction[] => [
      { from: a, to: b },
      { from: b, to: a },
    ]);
    return this.lab.faults.linkFault(links, { ...healthyLink, cut: true });
  }

  private setLinks(links: Extract<Deed, { links: unknown }>['links']): Done {
    return inOrder(
      links.map(
        ({ from, to, ...settings }) =>
          () =>
            this.lab.faults.linkFault([{ from, to }], settings),
      ),
    );
  }

  private async add(): Done {
    const added = await this.lab.members.add();
    if (added.ok) this.added.add(added.value);
    return added;
  }

  private async switchTask(task: string, isEnabled: boolean): Promise<Result<void, LabError>> {
    const path = `/tasks/${encodeURIComponent(task)}`;
    const status = isEnabled ? 'enabled' : 'disabled';
    for (const { name, process } of this.lab.store.state.members) {
      if (process !== 'running') continue;
      const known = await this.lab.members.readApi(name, `${path}?fields=status`);
      if (!known.ok) return known;
      const read = jsonOf(known.value);
      if (!read.ok) return failure('refused', `${name}: ${read.error}`);
      const before = isObject(read.value) ? read.value['status'] : null;
      if (!this.tasks.has(task)) this.tasks.set(task, before === 'enabled');
      if (before === status) continue;
      const command = `kapacitor ${isEnabled ? 'enable' : 'disable'} ${shellWord(task)}`;
      const call = { method: 'PATCH', body: JSON.stringify({ status }) } as const;
      const changed = await this.lab.members.changeApi(name, path, call, command);
      if (!changed.ok) return changed;
      const answer = jsonOf(changed.value);
      if (!answer.ok) return failure('refused', `${name}: ${answer.error}`);
    }
    return ok(undefined);
  }
}

/** Runs the steps one after another. Stops at the first failure. */
async function inOrder(steps: readonly (() => Done)[]): Promise<Result<void, LabError>> {
  for (const step of steps) {
    const done = await step();
    if (!done.ok) return done;
  }
  return ok(undefined);
}
