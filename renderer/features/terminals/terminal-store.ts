import { createStore, type StoreApi } from 'zustand/vanilla';
import { useStore } from 'zustand';
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import type { HostState } from '../../../electron/contract/state.ts';
import { confirmation } from '../../shared/api/confirm-change.ts';
import { useLab, useMemberNames } from '../../shared/app/lab-context.tsx';
import { arrangementOf, type Arrangement, type LayoutFacts } from './terminal-layout.ts';
import { TerminalSession, type Question } from './terminal-session.ts';

export interface TerminalState extends Omit<LayoutFacts, 'memberCount'> {
  /** Shells by member. Splitting a terminal adds another shell for the same member. */
  readonly shells: Readonly<Record<string, readonly TerminalSession[]>>;
  /** The member to show when there is room for only one. */
  readonly active: string | null;
}

/** The terminals of one lab or connection. They keep running while another tab is shown. */
export class Terminals {
  readonly store: StoreApi<TerminalState> = createStore<TerminalState>(() => ({
    layout: null,
    isLow: false,
    isTypingToAll: false,
    shells: {},
    active: null,
  }));
  private readonly bridge: LabBridge;
  private readonly host: () => HostState | null;

  constructor(bridge: LabBridge, host: () => HostState | null) {
    this.host = host;
    this.bridge = bridge;
  }

  set(part: Partial<Omit<TerminalState, 'shells'>>): void {
    this.store.setState(part);
  }

  ensureShell(member: string): void {
    if ((this.shells[member]?.length ?? 0) === 0) this.addShell(member);
  }

  addShell(member: string): void {
    const session = new TerminalSession(this.bridge, member);
    session.onTyped = (data) => this.typed(session, data);
    session.onQuestion = (question) => void this.confirm(question);
    this.store.setState({ shells: { ...this.shells, [member]: [...(this.shells[member] ?? []), session] } });
  }

  closeShell(session: TerminalSession): void {
    session.close();
    const left = (this.shells[session.member] ?? []).filter((each) => each !== session);
    this.store.setState({ shells: { ...this.shells, [session.member]: left } });
  }

  /** Closes the shells of members that have left the lab. */
  dropShellsExcept(members: readonly string[]): void {
    const gone = Object.entries(this.shells).filter(([member]) => !members.includes(member));
    if (gone.length === 0) return;
    for (const [, shells] of gone) for (const session of shells) session.close();
    const left = Object.entries(this.shells).filter(([member]) => members.includes(member));
    this.store.setState({ shells: Object.fromEntries(left) });
  }

  /** Opens the shells again that have ended with their lab. */
  reopen(): void {
    for (const session of this.sessions)
      if (session.state.kind === 'ended' || session.state.kind === 'failed') void session.open();
  }

  restyle(): void {
    for (const session of this.sessions) session.restyle();
  }

  private get shells(): TerminalState['shells'] {
    return this.store.getState().shells;
  }

  private get sessions(): readonly TerminalSession[] {
    return Object.values(this.shells).flat();
  }

  private async confirm({ question, members, command }: Question): Promise<void> {
    const answer = await confirmation(
      this.host(),
      members.map((member) => ({ member, command })),
    );
    await this.bridge.request('connection.confirm', { question, ...answer });
  }

  /** Sends input to the shell it was typed in, or to every shell if *Type to all* is on. */
  private typed(session: TerminalSession, data: string): void {
    if (this.store.getState().isTypingToAll) for (const each of this.sessions) each.write(data);
    else session.write(data);
  }
}

const ofLabs = new WeakMap<LabBridge, Terminals>();

export function useTerminals(): Terminals {
  const { bridge, feed } = useLab();
  const known = ofLabs.get(bridge);
  if (known !== undefined) return known;

  const terminals = new Terminals(bridge, () => feed.live.getState().host);
  ofLabs.set(bridge, terminals);
  feed.live.subscribe(({ host }, before) => {
    if (host?.lab.status === 'running' && before.host?.lab.status !== 'running') terminals.reopen();
  });
  return terminals;
}

export function useTerminalState<T>(select: (state: TerminalState) => T): T {
  return useStore(useTerminals().store, select);
}

export function useArrangement(): Arrangement {
  const memberCount = useMemberNames().length;
  return useTerminalState((state) => arrangementOf({ ...state, memberCount }));
}
