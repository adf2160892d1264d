/** The command palette. It searches all of the app's actions and can copy each as a command line. */
import { Command } from 'cmdk';
import { Search } from 'lucide-react';
import { Dialog } from 'radix-ui';
import { useState, type KeyboardEvent, type ReactElement } from 'react';
import { Kbd } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { copyText } from '../../ui/clipboard.ts';
import { FocusReturn } from '../../ui/focus-return.tsx';
import { Icon } from '../../ui/icon.tsx';
import { useTabs } from '../../shared/app/cluster-tabs.ts';
import { hasMod, keyText } from '../../shared/app/keys.ts';
import { useLab } from '../../shared/app/lab-context.tsx';
import { session, useSession } from '../../shared/app/session.ts';
import { groupOrder, matchEntries, paletteEntries, paletteSources, type PaletteEntry } from './palette-entries.ts';
import { useTaskEntries } from './use-task-entries.ts';

/** A cluster may have thousands of tasks and topics, and hundreds of faults. Drawing them all would slow down typing. */
const rowLimit = 50;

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
  const [chosen, setChosen] = useState('');
  const tabs = useTabs();
  // Compute these entries once, when the palette opens, so that rows can't shift just as the user clicks one.
  const [fixed] = useState(() => paletteEntries(paletteSources(lab, tabs)));
  const all = [...fixed, ...useTaskEntries()];
  const found = matchEntries(all, query);
  const entry = found.find((each) => each.id === chosen) ?? found[0];
  const run = (each: PaletteEntry): void => {
    session.setState({ isPaletteOpen: false });
    each.run();
  };
  const onKey = (event: KeyboardEvent): void => {
    if (!hasMod(event) || event.key.toLowerCase() !== 'c' || entry?.command === undefined) return;
    if ((window.getSelection()?.toString() ?? '') !== '') return;
    event.preventDefault();
    void copyText(entry.command);
  };
  return (
    <Command
      label="Command palette"
      shouldFilter={false}
      loop
      value={entry?.id ?? ''}
      onValueChange={setChosen}
      onKeyDown={onKey}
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
          {found.length} of {all.length}
        </span>
      </div>
      <Command.List className="max-h-[min(400px,52vh)] overflow-y-auto pt-1.5 pb-2">
        <Command.Empty className="px-[18px] py-6 text-center text-ink-2">
          No matches. Try searching for a member, task, topic or action.
        </Command.Empty>
        {groupOrder.map((group) => {
          const rows = found
            .filter((each) => each.group === group)
            .slice(0, ['Tasks', 'Topics', 'Faults'].includes(group) ? rowLimit : undefined);
          return (
            rows.length > 0 && (
              <Command.Group
                key={group}
                heading={group}
                className={classes(
                  '[&_[cmdk-group-heading]]:px-[18px] [&_[cmdk-group-heading]]:pt-2',
                  '[&_[cmdk-group-heading]]:pb-1 [&_[cmdk-group-heading]]:text-2xs',
                  '[&_[cmdk-group-heading]]:font-[550] [&_[cmdk-group-heading]]:text-ink-3',
                )}
              >
                {rows.map((each) => (
                  <PaletteRow
                    key={each.id}
                    entry={each}
                    query={query}
                    isChosen={each.id === entry?.id}
                    onRun={() => run(each)}
                  />
                ))}
              </Command.Group>
            )
          );
        })}
      </Command.List>
      <div className="flex h-10 items-center gap-2 border-t border-line-2 px-[18px] text-xs text-ink-3">
        <span className="flex items-center gap-[5px]">
          <Kbd>Up</Kbd> <Kbd>Down</Kbd> to select <Kbd>Enter</Kbd> to run <Kbd>Esc</Kbd> to close
        </span>
        {entry?.command !== undefined && (
          <span className="ml-auto flex shrink-0 items-center gap-[5px]">
            <Kbd>{keyText('Ctrl')}</Kbd> <Kbd>C</Kbd> to copy as a command
          </span>
        )}
      </div>
    </Command>
  );
}

function PaletteRow({
  entry,
  query,
  isChosen,
  onRun,
}: {
  readonly entry: PaletteEntry;
  readonly query: string;
  readonly isChosen: boolean;
  readonly onRun: () => void;
}): ReactElement {
  return (
    <Command.Item
      value={entry.id}
      onSelect={onRun}
      className={classes('mx-1.5 flex h-[38px] items-center gap-[11px] rounded-[6px] px-3', isChosen && 'bg-press')}
    >
      <Icon of={entry.icon} size={16} className={entry.isFault === true ? 'text-fault' : 'text-ink-2'} />
      <span className="whitespace-nowrap">
        <Marked text={entry.title} query={query} />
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
function Marked({ text, query }: { readonly text: string; readonly query: string }): ReactElement {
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
