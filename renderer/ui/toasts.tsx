/**
 * Toasts (called notes in the code), shown at the top or bottom of the app. A toast either confirms an action and
 * offers Undo, or reports what failed and why.
 */
import { X } from 'lucide-react';
import type { LucideIcon } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { Toaster, toast } from 'sonner';
import { Button } from './button.tsx';
import { classes } from './class-names.ts';
import { Icon } from './icon.tsx';

export interface Note {
  readonly title: string;
  readonly text?: string | undefined;
  /** The original error text, in a monospace font. */
  readonly original?: string | undefined;
  readonly icon?: LucideIcon;
  readonly tone?: 'plain' | 'fault' | 'bad';
  readonly actions?: readonly {
    readonly label: string;
    readonly hint?: ReactNode;
    readonly look?: 'ghost' | 'fault' | 'plain';
    readonly run: () => void;
  }[];
  /** How long the toast is shown. Infinity keeps it open until the user dismisses it. */
  readonly durationMs?: number;
}

const inks = { plain: 'text-ink-2', fault: 'text-fault', bad: 'text-dead' } as const;

/** The ID of the current temporary toast, which the next toast will replace. */
let passing: string | number | null = null;

/**
 * A temporary toast replaces the previous one, so they never pile up. Errors and toasts that ask the user to act are
 * not replaced. A repeated error is shown only once.
 */
export function showNote(note: Note): void {
  const stays = note.tone === 'bad' || note.durationMs === Infinity;
  if (!stays && passing !== null) toast.dismiss(passing);
  const id = toast.custom((shown) => <NoteCard note={note} onClose={() => toast.dismiss(shown)} />, {
    duration: note.durationMs ?? 10_000,
    ...(stays ? { id: note.title } : {}),
  });
  if (!stays) passing = id;
}

export function clearNotes(): void {
  toast.dismiss();
}

/**
 * Positions toasts in the gap in the middle of the status bar. If the gap is too narrow, a toast extends to the left
 * over the status text, because wrapping would make it cover the dock's tabs. In browsers without CSS anchor
 * positioning, toasts use the full width.
 */
const inStatusGap = {
  left: 'min(anchor(--status-gap left), anchor(--status-gap right) - 510px)',
  right: 'anchor(--status-gap right)',
};

/** A toast keeps this far from the window's edge, so that its border and its shadow are whole. */
const edgeOffset = { top: 8, bottom: 6, left: 0, right: 0 };

/**
 * Shows toasts at the given edge of the surrounding element. At the bottom, they appear in the gap in the middle of the
 * status bar, so they normally cover no status text or buttons. They are right-aligned in that gap, so that Undo
 * doesn't move when the status text changes.
 */
export function Notes({ edge }: { readonly edge: 'top' | 'bottom' }): ReactElement {
  return (
    <div
      className={classes('absolute inset-x-0 z-30 h-0', edge === 'top' ? 'top-0' : 'bottom-0')}
      style={edge === 'top' ? undefined : inStatusGap}
    >
      <Toaster
        position={`${edge}-center`}
        visibleToasts={2}
        offset={edgeOffset}
        mobileOffset={edgeOffset}
        gap={4}
        expand
        toastOptions={{
          unstyled: true,
          // Clicks outside the toast still reach the status bar behind it.
          style: {
            width: 'auto',
            left: 0,
            right: 0,
            display: 'flex',
            justifyContent: edge === 'top' ? 'center' : 'end',
            pointerEvents: 'none',
          },
        }}
        style={{ position: 'absolute', width: edge === 'top' ? 'min(860px, 100% - 24px)' : '100%' }}
      />
    </div>
  );
}

function NoteCard({ note, onClose }: { readonly note: Note; readonly onClose: () => void }): ReactElement {
  const { title, text, original, icon, tone = 'plain', actions = [] } = note;
  return (
    <div
      role={tone === 'bad' ? 'alert' : 'status'}
      data-region="note"
      style={{ pointerEvents: 'auto' }}
      className={classes(
        'flex min-h-[30px] max-w-full items-center gap-2 rounded-md bg-overlay pr-1 pl-3',
        'font-sans text-xs text-ink-1 shadow-menu',
      )}
    >
      {icon !== undefined && <Icon of={icon} size={14} className={inks[tone]} />}
      <div className="min-w-0 py-1.5">
        <span>
          <b className="font-semibold">{title}</b> {text !== undefined && <span className="text-ink-2">{text}</span>}
        </span>
        {original !== undefined && (
          <div className="max-h-24 overflow-auto font-mono text-2xs break-words text-ink-2">{original}</div>
        )}
      </div>
      <span className="ml-auto flex items-center gap-1.5 pl-3 [&>button]:h-6">
        {actions.map((action) => (
          <Button
            key={action.label}
            look={action.look ?? 'ghost'}
            onClick={() => {
              onClose();
              action.run();
            }}
          >
            {action.label}
            {action.hint}
          </Button>
        ))}
        <Button look="ghost" bare icon={X} aria-label="Close notification" onClick={onClose} />
      </span>
    </div>
  );
}
