import { ChevronRight, CircleX } from 'lucide-react';
import type { ReactElement } from 'react';
import type { CommandLine } from '../../../electron/contract/state.ts';
import { useHost } from '../../shared/app/lab-context.tsx';
import { Time } from '../../shared/text/time.tsx';
import { useCommandOffers } from '../../ui/command-offer.tsx';
import { CopyButton } from '../../ui/copy-button.tsx';
import { StatusGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { EmptyPanel } from '../../ui/panels.tsx';
import { actionName } from './action-names.ts';

/** The commands for what the screen shows, and then every change made in the window, oldest first. */
export function CommandsPane(): ReactElement {
  const commands = useHost((host) => host.commands);
  const offers = [...useCommandOffers()].filter(([, { line }]) => line !== '');
  return (
    <div className="flex h-full flex-col">
      {offers.length > 0 && (
        <ul
          aria-label="For this screen"
          tabIndex={0}
          className="max-h-1/2 shrink-0 overflow-y-auto border-b border-line-1 bg-sunken py-1"
        >
          {offers.map(([id, { line, copied = line }]) => (
            <li key={id} className="flex min-h-7 items-center gap-3 px-5">
              <span className="shrink-0 text-2xs text-ink-3">For this screen</span>
              <span className="min-w-0 font-mono text-xs break-words whitespace-pre-wrap">{line}</span>
              <CopyButton label="Copy command" text={copied} className="ml-auto" />
            </li>
          ))}
        </ul>
      )}
      {commands.length === 0 ? (
        <EmptyPanel icon={ChevronRight} title="No commands yet">
          Each change you make appears here as a command, ready to copy.
        </EmptyPanel>
      ) : (
        <ol aria-label="Commands" className="min-h-0 flex-1 overflow-y-auto py-1" tabIndex={0}>
          {commands.map((command, index) => (
            <CommandRow key={`${command.at}-${index}`} command={command} />
          ))}
          <li key={commands.length} ref={bringIntoView} aria-hidden="true" />
        </ol>
      )}
    </div>
  );
}

/**
 * Scrolls to the end of the list. This is the ref callback of an empty last item. That item gets a new key with each
 * new command, so React calls this again.
 */
function bringIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView?.({ block: 'nearest' });
}

function CommandRow({ command }: { readonly command: CommandLine }): ReactElement {
  return (
    <li className="flex min-h-7 items-center gap-3 px-5 hover:bg-hover">
      <Time at={command.at} className="num text-2xs text-ink-3" />
      <span className="grid w-4 shrink-0 place-items-center">{mark(command.outcome)}</span>
      <span className="w-40 max-w-1/4 shrink-0 text-xs font-[550]">{actionName(command.line)}</span>
      <span className="min-w-0 font-mono text-xs break-words">
        {command.line}
        {command.error !== null && <span className="block text-dead">{command.error}</span>}
      </span>
      <CopyButton label={`Copy command ${command.line}`} text={command.line} className="ml-auto" />
    </li>
  );
}

function mark(outcome: CommandLine['outcome']): ReactElement {
  if (outcome === 'running') return <StatusGlyph of="starting" size={12} />;
  if (outcome === 'failed') return <Icon of={CircleX} size={13} className="text-dead" />;
  return <Icon of={ChevronRight} size={13} className="text-ink-3" />;
}
