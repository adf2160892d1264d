import { NotebookText } from 'lucide-react';
import type { ReactElement } from 'react';
import { Button } from '../../ui/button.tsx';
import { session } from '../app/session.ts';

/** The URL parameter that tells the speaker's notes window which lab to show. */
export const notesKey = 'notes';

/** Opens the speaker's notes in a separate window, which the presenter can move to a second monitor. */
export function showNotes(): void {
  const address = `?${notesKey}=${encodeURIComponent(session.getState().cluster)}`;
  window.open(address, 'kapacitor-lab-notes', 'popup,width=900,height=700');
}

export function NotesButton({
  isLarge = false,
  className,
}: {
  readonly isLarge?: boolean;
  readonly className?: string;
}): ReactElement {
  return (
    <Button
      look="ghost"
      bare
      large={isLarge}
      icon={NotebookText}
      iconSize={isLarge ? 19 : 14}
      aria-label="Open speaker notes"
      title="Open speaker notes in a separate window"
      {...(className === undefined ? {} : { className })}
      onClick={showNotes}
    />
  );
}
