/**
 * Shows a shell for each member, either as one large pane with smaller panes beside it, or as a single pane. With more
 * than four members, tabs are used.
 */
import '@xterm/xterm/css/xterm.css';
import { Keyboard, LayoutPanelLeft, Square, SquareTerminal } from 'lucide-react';
import { useEffect, type ReactElement } from 'react';
import { useMemberNames } from '../../shared/app/lab-context.tsx';
import { session, useSession } from '../../shared/app/session.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { EmptyPanel } from '../../ui/panels.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import { TerminalPane } from './terminal-pane.tsx';
import { useTerminals, useTerminalState } from './terminal-store.ts';

/** With more panes than this, each would be too small to read. */
const mostPanes = 4;

/** The member whose shell was used last, or else the first one. */
function useFrontMember(): string | null {
  const members = useMemberNames();
  const active = useTerminalState((state) => state.active);
  return members.find((member) => member === active) ?? members[0] ?? null;
}

export function TerminalsTools(): ReactElement {
  const terminals = useTerminals();
  const layout = useTerminalState((state) => state.layout);
  const isTypingToAll = useTerminalState((state) => state.isTypingToAll);
  const { isNarrow } = useFrame();
  const front = useFrontMember();

  const switchTyping = (): void => {
    terminals.set({ isTypingToAll: !isTypingToAll });
    // Otherwise the command's first space would press this button again.
    if (!isTypingToAll && front !== null) terminals.store.getState().shells[front]?.[0]?.terminal.focus();
  };

  return (
    <>
      <Segmented<'one' | 'all'>
        label="Layout"
        value={layout}
        onChange={(next) => terminals.set({ layout: next })}
        className="h-[26px]"
        segments={[
          {
            value: 'one',
            name: 'One',
            label: (
              <>
                <Icon of={Square} size={12} />
                One
              </>
            ),
          },
          {
            value: 'all',
            name: 'All',
            label: (
              <>
                <Icon of={LayoutPanelLeft} size={13} />
                All
              </>
            ),
          },
        ]}
      />
      <Button
        look={isTypingToAll ? 'fault' : 'ghost'}
        icon={Keyboard}
        bare={isNarrow}
        aria-label="Type to all"
        aria-pressed={isTypingToAll}
        className="h-[26px]"
        onClick={switchTyping}
      >
        {isNarrow ? null : 'Type to all'}
      </Button>
    </>
  );
}

export function TerminalsPane(): ReactElement {
  const terminals = useTerminals();
  const members = useMemberNames();
  const layout = useTerminalState((state) => state.layout);
  const wanted = useSession((state) => state.wantedTerminal);
  const isTabbed = layout === 'one' || members.length > mostPanes;
  const front = useFrontMember();
  const shown = isTabbed ? (front === null ? [] : [front]) : members;

  useEffect(() => terminals.dropShellsExcept(members), [terminals, members]);
  useEffect(() => {
    for (const member of shown) terminals.ensureShell(member);
  });
  useEffect(() => {
    if (wanted === null) return;
    // Beside the other shells, it would be too small to use.
    terminals.set({ active: wanted, layout: 'one' });
    const timer = setTimeout(() => {
      terminals.store.getState().shells[wanted]?.[0]?.terminal.focus();
      session.setState({ wantedTerminal: null });
    }, 60);
    return () => clearTimeout(timer);
  }, [terminals, wanted]);
  useEffect(() => {
    // Theme and text size are document attributes, set by the user or by the system.
    const observer = new MutationObserver(() => terminals.restyle());
    observer.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme', 'style'] });
    return () => observer.disconnect();
  }, [terminals]);

  if (members.length === 0) {
    return (
      <EmptyPanel icon={SquareTerminal} title="No terminals">
        A shell opens for each member once it is running.
      </EmptyPanel>
    );
  }
  return (
    <div className="flex h-full flex-col">
      {isTabbed && members.length > 1 && <MemberTabs members={members} front={front} />}
      <div className={classes('grid min-h-0 flex-1 gap-px bg-line-1', grids[shown.length] ?? 'grid-cols-1')}>
        {shown.map((member, index) => (
          <div
            key={member}
            className={classes('flex min-h-0 min-w-0', shown.length === 3 && index === 0 && 'row-span-2')}
          >
            <TerminalPane member={member} canWiden={members.length > 1 && members.length <= mostPanes} />
          </div>
        ))}
      </div>
    </div>
  );
}

/** The grid layout for each number of panes. The first pane is wide enough to print a member list. */
const grids: Readonly<Record<number, string>> = {
  1: 'grid-cols-1',
  2: 'grid-cols-2',
  3: 'grid-cols-[minmax(0,2.05fr)_minmax(0,1fr)] grid-rows-2',
  4: 'grid-cols-2 grid-rows-2',
};

function MemberTabs({
  members,
  front,
}: {
  readonly members: readonly string[];
  readonly front: string | null;
}): ReactElement {
  const terminals = useTerminals();
  return (
    <div
      role="tablist"
      aria-label="Terminals by member"
      className="flex h-8 shrink-0 items-center gap-0.5 overflow-x-auto border-b border-line-1 px-3"
    >
      {members.map((member) => (
        <button
          key={member}
          type="button"
          role="tab"
          aria-selected={member === front}
          onClick={() => terminals.set({ active: member })}
          className={classes(
            'h-6 rounded-sm px-2 text-xs',
            member === front ? 'bg-press text-ink-1' : 'text-ink-2 hover:bg-hover',
          )}
        >
          {member}
        </button>
      ))}
    </div>
  );
}
