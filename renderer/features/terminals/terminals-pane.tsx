/** Shows a shell for each member: all at once if there is room, or else in tabs. */
import '@xterm/xterm/css/xterm.css';
import { Keyboard, LayoutPanelLeft, Square, SquareTerminal } from 'lucide-react';
import { useEffect, useLayoutEffect, useRef, type ReactElement } from 'react';
import { flushSync } from 'react-dom';
import { useMemberNames } from '../../shared/app/lab-context.tsx';
import { session, useSession } from '../../shared/app/session.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { EmptyPanel } from '../../ui/panels.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import { useSize } from '../../ui/use-size.ts';
import { mostPanes, twoRowsPx, type Arrangement } from './terminal-layout.ts';
import { TerminalPane } from './terminal-pane.tsx';
import { useArrangement, useTerminals, useTerminalState } from './terminal-store.ts';

/** The member whose shell was used last, or else the first one. */
function useFrontMember(): string | null {
  const members = useMemberNames();
  const active = useTerminalState((state) => state.active);
  return members.find((member) => member === active) ?? members[0] ?? null;
}

export function TerminalsTools(): ReactElement {
  const terminals = useTerminals();
  const arrangement = useArrangement();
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
        value={arrangement === 'tabs' ? 'one' : 'all'}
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
  const isTypingToAll = useTerminalState((state) => state.isTypingToAll);
  const arrangement = useArrangement();
  const isTabbed = arrangement === 'tabs';
  const front = useFrontMember();
  const shown = isTabbed ? members.filter((member) => member === front) : members;
  // Shells behind tabs must be ready for what is typed to all.
  const needed = isTypingToAll || (layout === null && members.length <= mostPanes) ? members : shown;

  const box = useRef<HTMLDivElement>(null);
  const height = useSize(box)?.height ?? 0;
  useLayoutEffect(() => terminals.set({ isLow: height > 0 && height < twoRowsPx }), [terminals, height]);

  useEffect(() => terminals.dropShellsExcept(members), [terminals, members]);
  useEffect(() => {
    for (const member of needed) terminals.ensureShell(member);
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

  return (
    <div ref={box} className="flex h-full flex-col">
      {members.length === 0 && (
        <EmptyPanel icon={SquareTerminal} title="No terminals">
          A shell opens for each member once it is running.
        </EmptyPanel>
      )}
      {isTabbed && members.length > 1 && <MemberTabs members={members} front={front} />}
      <div className={classes('grid min-h-0 flex-1 gap-px bg-line-1', gridOf(arrangement, shown.length))}>
        {shown.map((member, index) => (
          <div
            key={member}
            className={classes(
              'flex min-h-0 min-w-0',
              arrangement === 'rows' && shown.length === 3 && index === 0 && 'row-span-2',
            )}
          >
            <TerminalPane member={member} canWiden={members.length > 1 && members.length <= mostPanes} />
          </div>
        ))}
      </div>
    </div>
  );
}

function gridOf(arrangement: Arrangement, panes: number): string {
  if (arrangement !== 'rows') return 'auto-cols-fr grid-flow-col';
  // Of three, the first pane is wide enough to print a member list.
  return panes === 3 ? 'grid-cols-[minmax(0,2.05fr)_minmax(0,1fr)] grid-rows-2' : 'grid-cols-2 grid-rows-2';
}

function MemberTabs({
  members,
  front,
}: {
  readonly members: readonly string[];
  readonly front: string | null;
}): ReactElement {
  const terminals = useTerminals();
  const show = (member: string): void => {
    // A shell can take the focus only once it is on the page.
    flushSync(() => {
      terminals.ensureShell(member);
      terminals.set({ active: member });
    });
    terminals.store.getState().shells[member]?.[0]?.terminal.focus();
  };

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
          onClick={() => show(member)}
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
