/** The faults that the lab has injected, in undo order. Bookkeeping only: the callers inject and undo the faults. */
import { linkSettings, type LinkSettings } from '../../../member/api/link-settings.ts';
import { type MemberFaults } from '../../../member/api/member-faults.ts';
import { recordFaults, type FaultSpan } from '../../contract/fault-spans.ts';
import type { InboxFault } from '../../contract/inbox-faults.ts';
import { linkFaultKind, type Direction } from '../../contract/link-faults.ts';
import { memberFaultsOf, type MemberChange } from '../../contract/member-faults.ts';
import type { ActiveFault, LinkFaultState } from '../../contract/state.ts';
import { trueTime, type ClockSetting } from './true-time.ts';

export type ProcessFault = 'crash' | 'freeze' | 'stop';

/** The inbox's faults by member name. The key null stands for all members. */
type InboxFaults = ReadonlyMap<string | null, InboxFault & { readonly since: number }>;

/** What must be done to undo a fault. */
export type Undo =
  | { readonly kind: 'process'; readonly name: string; readonly fault: ProcessFault }
  | { readonly kind: 'member'; readonly name: string; readonly previous: MemberChange }
  | { readonly kind: 'inbox'; readonly previous: InboxFaults }
  | { readonly kind: 'links'; readonly links: readonly { from: string; to: string; previous: LinkSettings | null }[] };

export class FaultRegistry {
  private readonly links = new Map<string, { settings: LinkSettings; since: number }>();
  private readonly processes = new Map<string, { fault: ProcessFault; since: number }>();
  /** Wrong clocks and missing data, by their ID. */
  private readonly clockAndDataFaults = new Map<string, ActiveFault>();
  /** Every setting that each member's clock has had, oldest first. */
  private readonly clocks = new Map<string, readonly ClockSetting[]>();
  private inbox: InboxFaults = new Map();
  private undoHistory: Undo[] = [];
  private recorded: readonly FaultSpan[] = [];

  /** The recent faults, including those that have ended, as of the last call to `record`. */
  get spans(): readonly FaultSpan[] {
    return this.recorded;
  }

  record(at: number): void {
    this.recorded = recordFaults(this.recorded, this.active(), at);
  }

  memberFaults(name: string): MemberFaults {
    return memberFaultsOf([...this.clockAndDataFaults.values()], name);
  }

  /** Does nothing if the member is already in that state. */
  setMember(name: string, change: MemberChange, at: number): void {
    const { clockAheadMs, isDataCut } = this.memberFaults(name);
    const previous = 'isDataCut' in change ? { isDataCut } : { clockAheadMs };
    if (JSON.stringify(previous) === JSON.stringify(change)) return;
    this.undoHistory.push({ kind: 'member', name, previous });
    this.restoreMember(name, change, at);
  }

  /** Like `setMember`, but adds nothing to the undo history. */
  restoreMember(name: string, change: MemberChange, at: number): void {
    if ('isDataCut' in change) this.setDataCut(name, change, at);
    else this.setClock(name, change.clockAheadMs, at);
  }

  private setDataCut(name: string, { isDataCut }: { readonly isDataCut: boolean }, at: number): void {
    const id = `no-data:${name}`;
    if (isDataCut) this.clockAndDataFaults.set(id, { id, kind: 'no-data', members: [name], since: at });
    else this.clockAndDataFaults.delete(id);
  }

  private setClock(name: string, aheadMs: number, at: number): void {
    const id = `clock:${name}`;
    if (aheadMs === 0) this.clockAndDataFaults.delete(id);
    else this.clockAndDataFaults.set(id, { id, kind: 'clock', members: [name], since: at, aheadMs });

    this.clocks.set(name, [...(this.clocks.get(name) ?? []), { from: at, aheadMs }]);
  }

  /** The true time at which this member's clock showed `at`. */
  trueTime(name: string, at: number, now: number): number {
    const settings = this.clocks.get(name);
    return settings === undefined ? at : trueTime(settings, at, now);
  }

  /** A change for all members (`member` is null) replaces the faults for single ones. */
  setInbox(member: string | null, fault: InboxFault | null, at: number): void {
    const next = new Map(member === null ? [] : this.inbox);
    if (fault === null) next.delete(member);
    else next.set(member, { ...fault, since: at });
    this.undoHistory.push({ kind: 'inbox', previous: this.inbox });
    this.inbox = next;
  }

  /** Records that an undo has restored these faults. Adds nothing to the undo history. */
  restoreInbox(previous: InboxFaults, at: number): void {
    this.inbox = new Map(
      Array.from(previous, ([member, fault]) => [
        member,
        this.inbox.get(member) === fault ? fault : { ...fault, since: at },
      ]),
    );
  }

  /** The fault that this member's requests meet. Its own takes precedence over that for all members. */
  inboxFault(member: string | null): InboxFault | null {
    return this.inbox.get(member) ?? this.inbox.get(null) ?? null;
  }

  /** Records the same fault settings for each of the given one-way links. A single undo reverts them all. */
  setLinks(directions: readonly Direction[], settings: LinkSettings | null, at: number): void {
    const links = [];

    for (const { from, to } of directions) {
      const key = linkKey(from, to);
      const current = this.links.get(key);
      links.push({ from, to, previous: current?.settings ?? null });

      const kind = linkFaultKind(settings);
      if (settings === null || kind === null) {
        this.links.delete(key);
        continue;
      }

      // Another value for the same kind of fault continues that fault.
      const continues = current !== undefined && linkFaultKind(current.settings) === kind;
      this.links.set(key, { settings, since: continues ? current.since : at });
    }

    this.undoHistory.push({ kind: 'links', links });
  }

  /** Records that an undo has restored these links' previous settings. Adds nothing to the undo history. */
  restoreLinks(links: readonly { from: string; to: string; previous: LinkSettings | null }[], at: number): void {
    for (const { from, to, previous } of links) {
      if (previous === null) this.links.delete(linkKey(from, to));
      else this.links.set(linkKey(from, to), { settings: previous, since: at });
    }
  }

  /** Records a process fault. Reporting the same fault again has no effect. */
  processFault(name: string, fault: ProcessFault, at: number): void {
    if (this.processes.get(name)?.fault === fault) return;
    this.processes.set(name, { fault, since: at });
    this.undoHistory.push({ kind: 'process', name, fault });
  }

  /** Call this when the member is running again, however it was restarted. */
  processHealed(name: string): void {
    this.processes.delete(name);
    this.undoHistory = this.undoHistory.filter((undo) => undo.kind !== 'process' || undo.name !== name);
  }

  memberGone(name: string): void {
    this.processHealed(name);
    for (const [id, { members }] of this.clockAndDataFaults)
      if (members.includes(name)) this.clockAndDataFaults.delete(id);
    this.clocks.delete(name);
    this.undoHistory = this.undoHistory.filter((undo) => undo.kind !== 'member' || undo.name !== name);
    this.inbox = new Map([...this.inbox].filter(([member]) => member !== name));
    for (const key of this.links.keys()) if (key.split(' ').includes(name)) this.links.delete(key);
  }

  /** Removes and returns the last fault that is still active, or null. */
  takeLast(): Undo | null {
    let undo = this.undoHistory.pop();
    while (undo !== undefined && !this.hasEffect(undo)) undo = this.undoHistory.pop();
    return undo ?? null;
  }

  private hasEffect(undo: Undo): boolean {
    switch (undo.kind) {
      case 'process':
        return this.processes.has(undo.name);
      case 'member':
        return true;
      case 'inbox':
        return this.inbox.size > 0 || undo.previous.size > 0;
      case 'links':
        return undo.links.some(({ from, to, previous }) => !sameSettings(this.settings(from, to), previous));
    }
  }

  /** Ends all faults but those of processes, which end when the process runs again. */
  clear(at: number): void {
    for (const name of this.clocks.keys()) this.restoreMember(name, { clockAheadMs: 0 }, at);
    this.clockAndDataFaults.clear();
    this.links.clear();
    this.inbox = new Map();
    this.undoHistory = this.undoHistory.filter((undo) => undo.kind === 'process');
  }

  settings(from: string, to: string): LinkSettings | null {
    return this.links.get(linkKey(from, to))?.settings ?? null;
  }

  linkFaults(): LinkFaultState[] {
    return Array.from(this.links, ([key, { settings }]) => {
      const [from = '', to = ''] = key.split(' ');
      return { from, to, ...settings };
    });
  }

  /** The active faults, oldest first. A fault in both directions of a link counts once. */
  active(): ActiveFault[] {
    const faults = [...this.clockAndDataFaults.values()];
    for (const [name, { fault, since }] of this.processes)
      faults.push({ id: `${fault}:${name}`, kind: fault, members: [name], since });

    for (const [key, { settings, since }] of this.links) {
      const [from = '', to = ''] = key.split(' ');
      const kind = linkFaultKind(settings) ?? 'delay';
      const isReverseListed = faults.some(({ id }) => id === `${kind}:${to}:${from}`);
      if (isReverseListed && sameSettings(this.settings(to, from), settings)) continue;

      faults.push({ id: `${kind}:${from}:${to}`, kind, members: [from, to], since });
    }

    for (const [member, fault] of this.inbox)
      faults.push({ ...fault, id: `${fault.kind}:${member ?? ''}`, members: member === null ? [] : [member] });
    return faults.sort((a, b) => a.since - b.since);
  }
}

function sameSettings(a: LinkSettings | null, b: LinkSettings | null): boolean {
  return JSON.stringify(linkSettings.nullable().parse(a)) === JSON.stringify(linkSettings.nullable().parse(b));
}

function linkKey(from: string, to: string): string {
  return `${from} ${to}`;
}

/** The state that each fault leaves a process in. */
export const processAfter = { crash: 'crashed', freeze: 'frozen', stop: 'stopped' } as const;

const undoneWords = { cut: 'cut again', loss: 'dropping packets again', delay: 'delayed again' } as const;

/** Says what an undo has done to these links. Undoing a repair brings the fault back. */
export function undoneText(links: Extract<Undo, { kind: 'links' }>['links']): string {
  const pairs = new Set(links.map(({ from, to }) => [from, to].toSorted().join(' and ')));
  const [first = ''] = pairs;
  const [kind, ...otherKinds] = new Set(links.flatMap(({ previous }) => linkFaultKind(previous) ?? []));

  const faulty = otherKinds.length === 0 && kind !== undefined ? undoneWords[kind] : 'faulty again';
  const isFaulty = ({ previous }: (typeof links)[number]): boolean => previous !== null;
  if (pairs.size === 1) return `The link between ${first} is ${kind === undefined ? 'restored' : faulty}.`;
  if (kind === undefined) return `${pairs.size} links are restored.`;
  return links.every(isFaulty) ? `${pairs.size} links are ${faulty}.` : `Of ${pairs.size} links, some are ${faulty}.`;
}
