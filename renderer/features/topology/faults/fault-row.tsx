/** One fault: its name, its value with the editor for it, and its switch. */
import { ChevronDown } from 'lucide-react';
import { Popover } from 'radix-ui';
import { useId, useRef, useState, type KeyboardEvent, type ReactElement } from 'react';
import { changeCommand } from '../../../../electron/contract/fault-changes.ts';
import { hasMod } from '../../../shared/app/keys.ts';
import { faultIcons } from '../../../shared/icons/fault-icons.ts';
import { flipOf } from '../../../state/selectors/fault-switches.ts';
import { SwitchTrack } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { copyText } from '../../../ui/clipboard.ts';
import { Icon } from '../../../ui/icon.tsx';
import { useOverlayPlace } from '../../../ui/overlays.tsx';
import { Spoken } from '../../../ui/spoken.tsx';
import { showNote } from '../../../ui/toasts.tsx';
import { letterOf } from './panel-keys.ts';
import type { Switchboard, SwitchRow } from './use-switchboard.ts';
import { ValueFields } from './value-fields.tsx';

interface FaultRowProps {
  readonly row: SwitchRow;
  readonly board: Switchboard;
  /** Whether the row is so narrow that it needs shorter words. */
  readonly isShort: boolean;
}

export function FaultRow({ row, board, isShort }: FaultRowProps): ReactElement {
  // `refusal` says why the switch can't be used now. `valueText` is null for a fault without a value, such as a
  // crash.
  const { name, isOn, refusal, pending, error, valueText } = row;
  const isRefused = refusal !== null;
  const isPending = pending !== null;

  const id = useId();
  const toggle = useRef<HTMLButtonElement>(null);
  const [isEditing, setEditing] = useState(false);

  const onKey = (event: KeyboardEvent): void => {
    if (event.key === 'Enter' && valueText !== null) {
      event.preventDefault();
      setEditing(!isRefused);
    } else if (hasMod(event) && event.key === 'c') {
      event.preventDefault();
      void copyCommand(row);
    }
  };

  const letter = letterOf(row.id);
  const keyHint = letter === undefined ? undefined : `Key: ${letter}`;
  const quietInk = isOn ? 'text-fault' : 'text-ink-3';
  const position = isOn ? 'on' : 'off';

  return (
    <>
      <div title={refusal ?? undefined} className={classes('flex h-7 items-center rounded-sm', rowLook(row))}>
        <label
          htmlFor={id}
          className={classes('flex h-full flex-1 items-center gap-[9px] pl-2 whitespace-nowrap', isOn && 'font-[550]')}
        >
          <Icon of={faultIcons[row.id]} className={classes(quietInk, isRefused && 'opacity-50')} />
          {isShort && row.id === 'split' ? <Spoken name={name}>Partition</Spoken> : name}
        </label>
        {valueText === null ? (
          <span className={classes('px-1.5 text-xs', quietInk)}>{pending}</span>
        ) : (
          <ValueEditor
            row={row}
            board={board}
            isShort={isShort}
            isOpen={isEditing}
            onOpenChange={setEditing}
            focusSwitch={() => toggle.current?.focus()}
          />
        )}
        <button
          ref={toggle}
          id={id}
          type="button"
          role="switch"
          aria-checked={isOn}
          aria-busy={isPending || undefined}
          aria-disabled={isRefused || isPending || undefined}
          aria-keyshortcuts={letter}
          title={refusal ?? keyHint}
          onClick={row.flip}
          onKeyDown={onKey}
          className={classes('flex h-7 shrink-0 items-center rounded-sm px-2', isRefused && 'opacity-35')}
        >
          <SwitchTrack position={isPending ? 'pending' : position} fill="bg-fault" />
        </button>
      </div>
      {error !== null && (
        <p role="alert" className="py-1 pr-2 pl-8 text-xs break-words text-dead">
          {error}
        </p>
      )}
    </>
  );
}

function rowLook({ isOn, refusal }: SwitchRow): string {
  if (isOn) return 'bg-fault-soft text-fault';
  return refusal === null ? 'hover:bg-hover' : 'text-ink-3';
}

interface ValueEditorProps extends FaultRowProps {
  readonly isOpen: boolean;
  readonly onOpenChange: (isOpen: boolean) => void;
  readonly focusSwitch: () => void;
}

/** The fault's value as a button, which opens the fields that change it. */
function ValueEditor({ row, board, isShort, isOpen, onOpenChange, focusSwitch }: ValueEditorProps): ReactElement {
  const place = useOverlayPlace();
  const { name, isOn, refusal, valueText } = row;

  const shownValue = (isShort ? row.shortValueText : undefined) ?? valueText;

  // A partition's name must contain the visible text, so that voice control finds the button.
  const spokenValue = row.id === 'split' ? shownValue : valueText;

  return (
    <Popover.Root open={isOpen} onOpenChange={onOpenChange}>
      <Popover.Trigger
        aria-label={`${name}: ${spokenValue}`}
        disabled={refusal !== null}
        className={classes(
          'flex h-6 min-w-0 items-center gap-1 rounded-sm pr-0.5 pl-1 text-xs',
          isOn ? 'text-fault' : 'text-ink-2',
        )}
      >
        <span className="num truncate">{shownValue}</span>
        <Icon of={ChevronDown} size={12} />
      </Popover.Trigger>
      <Popover.Portal container={place}>
        <Popover.Content
          aria-label={name}
          align="end"
          sideOffset={4}
          collisionPadding={8}
          // A field takes its value when it loses the focus, which it would not notice once it is gone.
          onPointerDownOutside={focusSwitch}
          onCloseAutoFocus={(event) => {
            event.preventDefault();
            if (document.activeElement === document.body) focusSwitch();
          }}
          className="rezoomed appear z-50 grid w-[290px] gap-2.5 rounded-md bg-overlay p-3 text-sm shadow-menu outline-none"
        >
          <ValueFields row={row} board={board} onDone={() => onOpenChange(false)} />
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}

/** Copies the command line that would flip this switch. */
async function copyCommand(row: SwitchRow): Promise<void> {
  const command = changeCommand(flipOf(row));
  const isCopied = await copyText(command);
  showNote({ title: isCopied ? 'Command copied.' : 'Could not copy the command.', text: command });
}
