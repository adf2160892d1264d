/** The command palette. It searches all of the app's actions and can copy each as a command line. */
import { Command } from 'cmdk';
import { Search } from 'lucide-react';
import { Dialog } from 'radix-ui';
import { useState, type KeyboardEvent, type ReactElement } from 'react';
import { useTabs } from '../../shared/app/cluster-tabs.ts';
import { hasMod, keyText } from '../../shared/app/keys.ts';
import { useLab } from '../../shared/app/lab-context.tsx';
import { session, useSession } from '../../shared/app/session.ts';
import { Kbd } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { copyText } from '../../ui/clipboard.ts';
import { FocusReturn } from '../../ui/focus-return.tsx';
import { Icon } from '../../ui/icon.tsx';
import { paletteEntries } from './palette-entries.ts';
import { groupOrder, paletteSources, type PaletteEntry, type PaletteGroup } from './palette-entry.ts';
import { matchEntries } from './search.ts';
import { useTaskEntries } from './use-task-entries.ts';

/** A cluster may have thousands of tasks and topics, and hundreds of faults. Drawing them all would slow down typing. */
const rowLimit = 50;
const largeGroups: readonly PaletteGroup[] = ['Tasks', 'Topics', 'Faults'];

export function Palette(): ReactElement {
  const isOpen = useSession((state) => state.isPaletteOpen);
  return (
    <Dialog.Root open={isOpen} onOpenChange={(open) => session.setState({ isPaletteOpen: open })}>
      <Dialog.Portal>
        <Dialog.Overlay className="fixed inset-0 z-40 bg-scrim" />
        <Dialog.Content
          aria-modal="true"
          aria-describedby={undefined}
          className={classes(
            'appear fixed top-[16.6vh] left-1/2 z-50 w-[620px] max-w-[94vw] -translate-x-1/2',
            'overflow-hidden rounded-lg bg-overlay shadow-dialog outline-none',
          )}
        >
          <FocusReturn />
          <Dialog.Title className="sr-only">Command palette</Dialog.Title>
          <PaletteBody />
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}

function PaletteBody(): ReactElement {
  const lab = useLab();
  const [query, setQuery] = useState('');
  const [chosenId, setChosenId] = useState('');
  const tabs = useTabs();

  // Compute these entries once, when the palette opens, so that rows can't shift just as the user clicks one.
  const [fixedEntries] = useState(() => paletteEntries(paletteSources(lab, tabs)));
  const entries = [...fixedEntries, ...useTaskEntries()];
  const matches = matchEntries(entries, query);
  const chosen = matches.find(({ id }) => id === chosenId) ?? matches[0];

  const copyOnCtrlC = (event: KeyboardEvent): void => {
    const isCopy = hasMod(event) && event.key.toLowerCase() === 'c';
    const hasSelectedText = (window.getSelection()?.toString() ?? '') !== '';
    if (!isCopy || hasSelectedText || chosen?.command === undefined) return;

    event.preventDefault();
    void copyText(chosen.command);
  };

  return (
    <Command
      label="Command palette"
      shouldFilter={false}
      loop
      value={chosen?.id ?? ''}
      onValueChange={setChosenId}
      onKeyDown={copyOnCtrlC}
    >
      <div className="flex h-[52px] items-center gap-3 border-b border-line-2 px-[18px]">
        <Icon of={Search} size={17} className="text-ink-3" />
        <Command.Input
          value={query}
          onValueChange={setQuery}
          autoFocus
          placeholder="Find or run a command"
          className="min-w-0 flex-1 bg-transparent text-[16px] outline-none placeholder:text-ink-3"
        />
        <span className="num text-xs text-ink-3">
          {matches.length} of {entries.length}
        </span>
      </div>
      <Command.List className="max-h-[min(400px,52vh)] overflow-y-auto pt-1.5 pb-2">
        <Command.Empty className="px-[18px] py-6 text-center text-ink-2">
          No matches. Try searching for a member, task, topic or action.
        </Command.Empty>
        {groupOrder.map((group) => (
          <EntryGroup key={group} group={group} matches={matches} query={query} chosen={chosen} />
        ))}
      </Command.List>
      <div className="flex h-10 items-center gap-2 border-t border-line-2 px-[18px] text-xs text-ink-3">
        <span className="flex items-center gap-[5px]">
          <Kbd>Up</Kbd> <Kbd>Down</Kbd> to select <Kbd>Enter</Kbd> to run <Kbd>Esc</Kbd> to close
        </span>
        {chosen?.command !== undefined && (
          <span className="ml-auto flex shrink-0 items-center gap-[5px]">
            <Kbd>{keyText('Ctrl')}</Kbd> <Kbd>C</Kbd> to copy as a command
          </span>
        )}
      </div>
    </Command>
  );
}

interface EntryGroupProps {
  readonly group: PaletteGroup;
  /** The matching entries of all groups. */
  readonly matches: readonly PaletteEntry[];
  readonly query: string;
  readonly chosen: PaletteEntry | undefined;
}

function EntryGroup({ group, matches, query, chosen }: EntryGroupProps): ReactElement | null {
  const entries = matches.filter((entry) => entry.group === group);
  if (entries.length === 0) return null;

  const rows = largeGroups.includes(group) ? entries.slice(0, rowLimit) : entries;

  return (
    <Command.Group
      heading={group}
      className={classes(
        '[&_[cmdk-group-heading]]:px-[18px] [&_[cmdk-group-heading]]:pt-2',
        '[&_[cmdk-group-heading]]:pb-1 [&_[cmdk-group-heading]]:text-2xs',
        '[&_[cmdk-group-heading]]:font-[550] [&_[cmdk-group-heading]]:text-ink-3',
      )}
    >
      {rows.map((entry) => (
        <PaletteRow key={entry.id} entry={entry} query={query} isChosen={entry.id === chosen?.id} />
      ))}
    </Command.Group>
  );
}

interface PaletteRowProps {
  readonly entry: PaletteEntry;
  readonly query: string;
  readonly isChosen: boolean;
}

function PaletteRow({ entry, query, isChosen }: PaletteRowProps): ReactElement {
  const run = (): void => {
    session.setState({ isPaletteOpen: false });
    entry.run();
  };

  return (
    <Command.Item
      value={entry.id}
      onSelect={run}
      className={classes('mx-1.5 flex h-[38px] items-center gap-[11px] rounded-[6px] px-3', isChosen && 'bg-press')}
    >
      <Icon of={entry.icon} size={16} className={entry.isFault === true ? 'text-fault' : 'text-ink-2'} />
      <span className="whitespace-nowrap">
        <Highlighted text={entry.title} query={query} />
      </span>
      {entry.detail !== undefined && (
        <span
          className={classes(
            'overflow-hidden text-xs text-ellipsis whitespace-nowrap',
            isChosen ? 'text-ink-2' : 'text-ink-3',
          )}
        >
          {entry.detail}
        </span>
      )}
      {(isChosen || entry.keys !== undefined) && (
        <span className="ml-auto shrink-0">
          <Kbd>{isChosen ? 'Enter' : keyText(entry.keys ?? '')}</Kbd>
        </span>
      )}
    </Command.Item>
  );
}

/** Makes the matching letters bold. */
function Highlighted({ text, query }: { readonly text: string; readonly query: string }): ReactElement {
  const word = query.trim().split(/\s+/)[0]?.toLowerCase() ?? '';
  const at = word === '' ? -1 : text.toLowerCase().indexOf(word);
  if (at < 0) return <>{text}</>;

  return (
    <>
      {text.slice(0, at)}
      <b className="font-semibold">{text.slice(at, at + word.length)}</b>
      {text.slice(at + word.length)}
    </>
  );
}
