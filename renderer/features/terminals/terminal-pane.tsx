import { Columns2, Eraser, FoldHorizontal, RotateCcw, UnfoldHorizontal, X } from 'lucide-react';
import { useEffect, useRef, useState, useSyncExternalStore, type ReactElement } from 'react';
import { keyText } from '../../shared/app/keys.ts';
import { useHost, useWorld } from '../../shared/app/lab-context.tsx';
import { withoutSecret } from '../../state/selectors/commands.ts';
import { memberFacts, shownStatus } from '../../state/selectors/members.ts';
import { memberOf } from '../../state/selectors/names.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { CopyButton } from '../../ui/copy-button.tsx';
import { StatusGlyph } from '../../ui/glyphs.tsx';
import { ErrorPanel } from '../../ui/panels.tsx';
import type { TerminalSession } from './terminal-session.ts';
import { useArrangement, useTerminals, useTerminalState } from './terminal-store.ts';

const whileInUse = 'opacity-0 group-focus-within/terminal:opacity-100 group-hover/terminal:opacity-100';

/** Shows a member's shells below its name, status and address. The shells stay open even if the member is dead. */
export function TerminalPane({
  member,
  canWiden,
}: {
  readonly member: string;
  readonly canWiden: boolean;
}): ReactElement {
  const terminals = useTerminals();
  const isWide = useArrangement() === 'tabs';
  const widthWords = isWide ? 'Show all terminals' : `Widen terminal ${member}`;
  const shells = useTerminalState((state) => state.shells[member]) ?? [];
  const isTypingToAll = useTerminalState((state) => state.isTypingToAll);
  const [hasFocus, setFocus] = useState(false);
  const api = useHost((host) => memberOf(host.members, member)?.api ?? '');
  const status = useWorld((world) => {
    const found = world.host === null ? undefined : memberOf(world.host.members, member);
    return world.host === null || found === undefined ? 'unknown' : shownStatus(memberFacts(world.host, found));
  });
  return (
    <div
      role="group"
      aria-label={`Terminal ${member}`}
      // The shell captures the Tab key, so Tab can't move the focus out of a terminal. Making each terminal a region
      // lets F6 move to the next one.
      data-region="terminal"
      onFocus={() => {
        setFocus(true);
        terminals.set({ active: member });
      }}
      onBlur={() => setFocus(false)}
      onKeyDownCapture={(event) => {
        if (!canWiden || !event.altKey || event.key !== 'Enter') return;
        event.preventDefault();
        event.stopPropagation();
        terminals.set({ active: member, layout: isWide ? 'all' : 'one' });
      }}
      className={classes(
        'group/terminal relative flex min-h-0 min-w-0 flex-1 flex-col bg-sunken',
        isTypingToAll && 'shadow-[inset_0_0_0_2px_var(--kl-fault)]',
      )}
    >
      <div
        className={classes(
          'flex h-[30px] shrink-0 items-center gap-2 border-b border-line-1 bg-canvas pr-1.5 pl-3.5 text-xs',
          hasFocus && !isTypingToAll && 'shadow-[inset_0_2px_0_var(--kl-focus)]',
          isTypingToAll && 'm-0.5 mb-0',
        )}
      >
        <StatusGlyph of={status} size={9} />
        <span className="font-[550] whitespace-nowrap">{member}</span>
        <span className="mono overflow-hidden text-ellipsis whitespace-nowrap text-ink-3">
          {withoutSecret(api).replace(/^https?:\/\//, '')}
        </span>
        <CopyButton
          label={`Copy address of ${member}`}
          text={api}
          size={12}
          className={classes('size-[22px]', whileInUse)}
        />
        <span className={classes('ml-auto flex', whileInUse)}>
          <Button
            look="ghost"
            bare
            icon={Columns2}
            iconSize={14}
            aria-label={`Split terminal ${member}`}
            className="h-6"
            onClick={() => terminals.addShell(member)}
          />
          <Button
            look="ghost"
            bare
            icon={Eraser}
            iconSize={14}
            aria-label={`Clear terminal ${member}`}
            className="h-6"
            onClick={() => shells.forEach((shell) => shell.terminal.clear())}
          />
        </span>
        {canWiden && (
          <Button
            look="ghost"
            bare
            icon={isWide ? FoldHorizontal : UnfoldHorizontal}
            iconSize={14}
            aria-label={widthWords}
            title={`${widthWords} (${keyText('Alt Enter')})`}
            className="-ml-2 h-6"
            onClick={() => {
              terminals.set({ active: member, layout: isWide ? 'all' : 'one' });
              shells[0]?.terminal.focus();
            }}
          />
        )}
      </div>
      <div className="flex min-h-0 flex-1 divide-x divide-line-1">
        {shells.map((shell, index) => (
          <Shell key={index} shell={shell} canClose={shells.length > 1} />
        ))}
      </div>
    </div>
  );
}

function Shell({ shell, canClose }: { readonly shell: TerminalSession; readonly canClose: boolean }): ReactElement {
  const terminals = useTerminals();
  const place = useRef<HTMLDivElement>(null);
  const state = useSyncExternalStore(
    (listener) => shell.watch(listener),
    () => shell.state,
  );
  useEffect(() => {
    const element = place.current;
    if (element === null) return undefined;
    shell.showIn(element);
    const observer = new ResizeObserver(() => shell.fit());
    observer.observe(element);
    return () => observer.disconnect();
  }, [shell]);
  return (
    <div className="relative min-h-0 min-w-0 flex-1">
      <div ref={place} className="absolute inset-0" />
      {canClose && (
        <Button
          look="ghost"
          bare
          icon={X}
          iconSize={13}
          aria-label="Close this shell"
          className="absolute top-1 right-1 h-6"
          onClick={() => terminals.closeShell(shell)}
        />
      )}
      {state.kind === 'opening' && (
        <div className="absolute bottom-2 left-3.5 text-2xs text-ink-3">Starting the shell…</div>
      )}
      {state.kind === 'ended' && (
        <div className="absolute inset-x-0 bottom-0 flex items-center gap-3 border-t border-line-1 bg-canvas px-3.5 py-1.5 text-xs">
          <span className="num text-ink-2">The shell exited with code {state.code}.</span>
          <Button icon={RotateCcw} onClick={() => shell.open()}>
            Restart
          </Button>
        </div>
      )}
      {state.kind === 'failed' && (
        <div className="absolute inset-0 overflow-auto bg-sunken">
          <ErrorPanel
            title={`The shell for ${shell.member} did not start.`}
            original={state.error.message}
            next="Fix the problem, then try again."
            actions={<Button onClick={() => shell.open()}>Try again</Button>}
          />
        </div>
      )}
    </div>
  );
}
